package org.farkas.app.committed;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.job.options.Options;
import org.jspecify.annotations.NullMarked;

/**
 * What the cached results of an output folder were made from.
 *
 * @param records a hash of the committed records after the run
 * @param given the options that steer the search, and the file of requirements
 * @param options all options in force, for readers
 * @param commit empty outside a Git repository
 */
@NullMarked
public record LastRun(
    String records, RunRecord given, List<String> options, String commit, List<String> compilers) {
  public static final String FILE_NAME = ".farkas-run.json";

  private static final long GIT_MILLIS = 20_000;

  public static Optional<LastRun> read(Path out) {
    return RecordJson.read(out.resolve(FILE_NAME), LastRun.class);
  }

  public Optional<Path> requirements(Path out) {
    return given.settings(out, _ -> true).find(Options.REQUIREMENTS);
  }

  static String commitOf(Path folder) {
    return git(folder, "rev-parse", "--verify", "--quiet", "HEAD")
        .map(
            it ->
                it
                    + (git(folder, "status", "--porcelain", "--untracked-files=no").isEmpty()
                        ? ""
                        : ", with uncommitted changes"))
        .orElse("");
  }

  /** What Git prints; empty if that is nothing, or if there is no repository. */
  static Optional<String> git(Path folder, String... arguments) {
    if (Executables.find("git").isEmpty()
        || ProjectFiles.upwards(ProjectFiles.real(folder))
            .noneMatch(it -> Files.exists(it.resolve(".git")))) {
      return Optional.empty();
    }
    List<String> command =
        Stream.concat(Stream.of("git", "--no-optional-locks"), Stream.of(arguments)).toList();
    try (ScratchFolder scratch = ScratchFolder.create()) {
      return Optional.of(
              ToolRun.run(
                  command, folder, Path.of("/dev/null"), scratch.path().resolve("log"), GIT_MILLIS))
          .filter(ToolRun::succeeded)
          .map(it -> it.output().strip())
          .filter(it -> !it.isEmpty());
    }
  }
}
