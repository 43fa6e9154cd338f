package org.farkas.app.project.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.ResultFolders;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a resumed {@code --deterministic} run end like an unbroken one. What a pass finds depends
 * on all passes before it, so an unfinished module starts again from the results that it first had.
 *
 * @param functions those whose folders the run may write
 * @param files what these folders held when the run began, by path from the module's folder
 */
@NullMarked
public record UnfinishedRun(List<String> functions, Map<String, byte[]> files) {
  private static final String FILE_NAME = "unfinished.json";

  /** Puts back the results that a module had before its unfinished run, if there is such a run. */
  public static void undo(ProjectLayout layout, String module) {
    Path folder = layout.resolve(ProjectLayout.module(module));
    RecordJson.read(folder.resolve(FILE_NAME), UnfinishedRun.class)
        .ifPresent(run -> run.restore(layout, module));
    end(layout, module);
  }

  private void restore(ProjectLayout layout, String module) {
    Path folder = layout.resolve(ProjectLayout.module(module));
    ResultFolders.in(folder).stream()
        .map(each -> String.valueOf(each.getFileName()))
        .filter(functions::contains)
        .forEach(each -> layout.out().deleteFolder(ProjectLayout.function(module, each)));
    files.forEach(
        (path, content) -> {
          // The files that are still there belong to the user.
          if (folder.resolve(path).normalize().startsWith(folder)
              && !Files.exists(folder.resolve(path))) {
            layout
                .out()
                .store(new OutputFile(ProjectLayout.module(module) + "/" + path, content, false));
          }
        });
  }

  /** Saves the results that a run starts from. */
  static void begin(OpenModule module) {
    undo(module.layout, module.name);
    Path folder = module.layout.resolve(ProjectLayout.module(module.name));
    Map<String, byte[]> files = new HashMap<>();
    try {
      for (String function : module.functions) {
        for (Path file : ProjectFiles.below(folder.resolve(function), "")) {
          files.put(folder.relativize(file).toString(), Files.readAllBytes(file));
        }
      }
    } catch (IOException e) {
      throw module.layout.out().notWritable(e);
    }
    module.layout.store(
        ProjectLayout.module(module.name) + "/" + FILE_NAME,
        RecordJson.write(new UnfinishedRun(module.functions, files)));
  }

  static void end(ProjectLayout layout, String module) {
    layout.out().delete(ProjectLayout.module(module) + "/" + FILE_NAME);
  }
}
