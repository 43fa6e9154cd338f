package org.farkas.app.diff;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/**
 * A commit of a Git repository. Nothing here writes to the repository or to its index.
 *
 * @param top the root of the work tree
 */
@NullMarked
record Revision(Path top, String commit, Path scratch) {
  private static final long GIT_MILLIS = 600_000;
  private static final Pattern SUBMODULE = Pattern.compile("(?s)160000 commit (\\w+)\t(.*)");

  /** Empty if a folder is in no repository that has the revision. */
  static Optional<Revision> find(String name, Path folder, Path scratch) {
    return answer(folder, scratch, "--show-toplevel")
        .flatMap(
            top ->
                answer(
                        folder,
                        scratch,
                        "--verify",
                        "--quiet",
                        "--end-of-options",
                        name + "^{commit}")
                    .map(commit -> new Revision(Path.of(top), commit, scratch)));
  }

  static DiagnosticException unknown(String name, Path folder, Path scratch) {
    Optional<String> shallow = answer(folder, scratch, "--is-shallow-repository");
    if (shallow.isEmpty()) {
      return DiagnosticException.user(
          "unknown-revision",
          "'%s' is no folder, and Git cannot read a repository at %s".formatted(name, folder),
          "name the folder with the old version, or see why 'git status' fails there");
    }
    return shallow.get().equals("true")
        ? DiagnosticException.user(
            "shallow-clone",
            "this shallow clone does not have the revision '%s'".formatted(name),
            "run 'git fetch --unshallow', or set fetch-depth: 0 in GitHub Actions")
        : DiagnosticException.user(
            "unknown-revision",
            "'%s' is neither a folder nor a revision of %s".formatted(name, folder),
            "check the name, or fetch it first");
  }

  private static Optional<String> answer(Path folder, Path scratch, String... question) {
    return Executables.find("git")
        .map(
            _ ->
                git(
                    folder,
                    scratch,
                    List.of(),
                    Stream.concat(Stream.of("rev-parse"), Stream.of(question))))
        .filter(ToolRun::succeeded)
        .map(it -> it.output().lines().toList().getLast());
  }

  private static ToolRun git(
      Path folder, Path scratch, List<String> environment, Stream<String> arguments) {
    // A hook gets variables that name its own repository, from its own folder.
    List<String> command =
        new ArrayList<>(
            List.of("env", "-u", "GIT_DIR", "-u", "GIT_WORK_TREE", "-u", "GIT_INDEX_FILE"));
    command.addAll(environment);
    command.addAll(
        List.of(
            "git",
            "--no-optional-locks",
            "-c",
            "core.splitIndex=false",
            "-c",
            "core.fsmonitor=false",
            "-c",
            "core.hooksPath=/dev/null"));
    arguments.forEach(command::add);
    return ToolRun.run(
        command, folder, Path.of("/dev/null"), scratch.resolve("git.log"), GIT_MILLIS);
  }

  private List<String> run(List<String> environment, String... arguments) {
    ToolRun run = git(top, scratch, environment, Stream.of(arguments));
    if (!run.succeeded()) {
      throw DiagnosticException.user(
          "unknown-revision",
          "Git cannot read %s of %s: %s"
              .formatted(commit, top, run.output().lines().findFirst().orElse("")),
          "fetch it first");
    }
    return Stream.of(run.output().split("\0")).filter(it -> !it.isEmpty()).toList();
  }

  /**
   * Turns a copy of the work tree into this revision. Ignored files stay, because builds need them.
   */
  void restoreIn(Path copy) throws IOException {
    List<String> newer = new ArrayList<>(run(List.of(), "ls-files", "-z"));
    run(List.of(), "ls-files", "-z", "--others", "--exclude-standard").stream()
        .filter(it -> Versions.isSource(Path.of(it)))
        .forEach(newer::add);
    for (String each : newer) {
      Path file = copy.resolve(each);
      if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
          && ProjectFiles.real(file.resolveSibling("")).startsWith(copy)) {
        Files.deleteIfExists(file);
      }
    }
    List<String> index = List.of("GIT_INDEX_FILE=" + scratch.resolve("index"));
    run(index, "read-tree", commit);
    run(index, "checkout-index", "--all", "--force", "--prefix=" + copy + "/");
    for (String each : run(List.of(), "ls-tree", "-r", "-z", commit)) {
      Matcher module = SUBMODULE.matcher(each);
      if (module.matches() && Files.exists(top.resolve(module.group(2)).resolve(".git"))) {
        new Revision(top.resolve(module.group(2)), module.group(1), scratch)
            .restoreIn(copy.resolve(module.group(2)));
      }
    }
  }
}
