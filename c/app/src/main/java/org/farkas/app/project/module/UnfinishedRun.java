package org.farkas.app.project.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a resumed {@code --deterministic} run end like an unbroken one. What a pass finds depends
 * on all passes before it, so an unfinished module starts again from the results that it first had.
 *
 * @param newFunctions those that had no stored result when the run began
 */
@NullMarked
record UnfinishedRun(List<String> newFunctions) {
  private static final String FILE_NAME = "unfinished.json";

  /** Deletes the results that an unfinished run has added, and notes the start of this one. */
  static void begin(OpenModule module) {
    RecordJson.read(module.layout.resolve(path(module)), UnfinishedRun.class).stream()
        .flatMap(each -> each.newFunctions().stream())
        .filter(module.functions::contains)
        .forEach(
            each -> module.layout.out().deleteFolder(ProjectLayout.function(module.name, each)));
    List<String> fresh =
        module.functions.stream().filter(each -> !module.hasStoredResult(each)).toList();
    if (!fresh.isEmpty()) {
      module.layout.store(path(module), RecordJson.write(new UnfinishedRun(fresh)));
    }
  }

  static void end(OpenModule module) {
    Path file = module.layout.resolve(path(module));
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw module.layout.out().notWritable(e);
    }
  }

  private static String path(OpenModule module) {
    return ProjectLayout.module(module.name) + "/" + FILE_NAME;
  }
}
