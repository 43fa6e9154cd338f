package org.farkas.app.project.callees;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * The list of a project's files as it travels to the executors of a campaign. It is a file, because
 * it is too long for each task to carry.
 */
@NullMarked
public record SharedCode(List<Entry> files) {
  /** An executor's process runs many tasks of one campaign, and indexes its sources once. */
  private static final Map<SharedCode, DefinitionIndex> INDEXES = new ConcurrentHashMap<>();

  /** A {@link ModuleSource} as JSON can hold it. */
  record Entry(String name, String file, List<String> flags) {}

  /** Writes the list, and returns its path. Files whose flags are invalid are left out. */
  public static Path write(ProjectCode code) {
    List<Entry> entries = new ArrayList<>();
    for (ModuleSource each : code.files()) {
      try {
        entries.add(new Entry(each.name(), each.file().toString(), List.copyOf(each.flags())));
      } catch (DiagnosticException e) {
        DebugLog.failure("reading the flags of " + each.file(), e);
      }
    }
    OutputFile list =
        OutputFile.text("files.json", RecordJson.write(new SharedCode(entries)), false);
    new OutputFolder(code.scratch(), "", true).store(list);
    return code.scratch().resolve(list.path());
  }

  /** Reads a list on an executor, where the project lies in {@code root}. */
  public static ProjectCode read(Path list, Path root) {
    try {
      SharedCode shared = RecordJson.parse(Files.readString(list), SharedCode.class);
      List<ModuleSource> files =
          shared.files.stream()
              .map(each -> new ModuleSource(each.name(), Path.of(each.file()), each.flags()))
              .toList();
      return new ProjectCode(
          root,
          files,
          1,
          () -> INDEXES.computeIfAbsent(shared, _ -> new DefinitionIndex(root, files)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
