package org.farkas.app.rerun;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.RunRecord;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.Outline;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;

/**
 * The part of an output folder that {@code farkas replay} runs.
 *
 * @param unit the name of a module or class; empty for all
 * @param function the name of one function of that module; empty for all
 */
@NullMarked
public record ReplayScope(Path out, String unit, String function) {
  /** The longest path below an output folder is {@code modules/MODULE/FUNCTION}. */
  private static final int MAX_DEPTH = 3;

  /**
   * The scope that a folder names. A fresh clone lacks the folders of modules and functions, so the
   * committed records decide what exists.
   *
   * @throws DiagnosticException if it names no stored suite
   */
  public static ReplayScope of(Path folder) {
    Path real = ProjectFiles.real(folder);
    return Stream.iterate(real, Objects::nonNull, Path::getParent)
        .limit(MAX_DEPTH + 1)
        .filter(
            it ->
                new CommittedFolder(it).exists() || Files.exists(it.resolve(ProjectJson.FILE_NAME)))
        .findFirst()
        .flatMap(
            out ->
                out.equals(real)
                    ? Optional.of(new ReplayScope(folder, "", ""))
                    : within(out, List.of(out.relativize(real).toString().split("/", -1))))
        .orElseThrow(() -> missing(folder));
  }

  /** The error for a folder in which nothing can be run. */
  public static DiagnosticException missing(Path folder) {
    return DiagnosticException.user(
        "suite-missing",
        "there is no stored suite in " + folder,
        "give the output folder of farkas generate, or the folder of a module, function or class"
            + " in it");
  }

  private static Optional<ReplayScope> within(Path out, List<String> names) {
    Map<String, SuiteRecord> modules = RecordFile.in(out);
    String last = names.getLast();
    if (names.equals(List.of(ResultFolders.MODULES))) {
      return Optional.of(new ReplayScope(out, "", ""));
    } else if (names.getFirst().equals(ResultFolders.MODULES)) {
      String function = names.size() == MAX_DEPTH ? last : "";
      return Optional.ofNullable(modules.get(names.get(1)))
          .filter(it -> function.isEmpty() || has(it, function))
          .map(_ -> new ReplayScope(out, names.get(1), function));
    } else if (names.size() > 1) {
      return Optional.empty();
    }
    return modules.entrySet().stream()
        .filter(it -> has(it.getValue(), last))
        .findFirst()
        .map(it -> new ReplayScope(out, it.getKey(), last))
        .or(
            () ->
                Optional.of(new ReplayScope(out, last, ""))
                    .filter(_ -> Files.isDirectory(out.resolve(last))));
  }

  private static boolean has(SuiteRecord module, String function) {
    return module.sections().stream().anyMatch(it -> it.function().name().equals(function));
  }

  /** The paths to check. Without stored options, the results say where the sources are. */
  public List<String> paths() {
    CommittedFolder folder = new CommittedFolder(out);
    return folder.exists()
        ? folder.paths()
        : ResultFolders.holding(out, Outline.FILE_NAME).stream()
            .map(
                it ->
                    RunRecord.resolved(
                        it, RecordJson.tree(it.resolve(Outline.FILE_NAME)).path("root").asText()))
            .distinct()
            .toList();
  }

  /** Without stored options, the criterion is that of the results. */
  public Settings defaults() {
    String criterion =
        RecordJson.tree(out.resolve(ProjectJson.FILE_NAME)).path("criterion").asText();
    return new CommittedFolder(out).exists() || criterion.isEmpty()
        ? Settings.NONE
        : new Settings(List.of(new Setting(Options.CRITERION, criterion)));
  }

  /** Whether it is the whole output folder. */
  public boolean isWhole() {
    return unit.isEmpty();
  }
}
