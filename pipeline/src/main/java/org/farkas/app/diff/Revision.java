package org.farkas.app.diff;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
  private static final Path NO_INPUT = Path.of("/dev/null");
  private static final Pattern SUBMODULE = Pattern.compile("(?s)160000 commit (\\w+)\t.*");

  /**
   * Empty if a folder is in no repository that has the revision. {@code NAME...} and {@code
   * NAME...HEAD} mean the merge base.
   */
  static Optional<Revision> find(String name, Path folder, Path scratch) {
    String branch = name.replaceFirst("\\.\\.\\.(HEAD)?$", "");
    Optional<String> commit =
        answer(
                folder,
                scratch,
                "rev-parse",
                "--verify",
                "--quiet",
                "--end-of-options",
                branch + "^{commit}")
            .flatMap(
                it ->
                    branch.equals(name)
                        ? Optional.of(it)
                        : answer(folder, scratch, "merge-base", it, "HEAD"));
    return answer(folder, scratch, "rev-parse", "--show-toplevel")
        .flatMap(top -> commit.map(it -> new Revision(Path.of(top), it, scratch)));
  }

  /** Whether it has commits that HEAD lacks. A shallow clone may not know. */
  boolean isOnOtherBranch() {
    return answer(top, scratch, "merge-base", commit, "HEAD")
        .filter(it -> !it.equals(commit))
        .isPresent();
  }

  static DiagnosticException unknown(String name, Path folder, Path scratch) {
    Optional<String> shallow = answer(folder, scratch, "rev-parse", "--is-shallow-repository");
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
            name.contains("..")
                ? "write NAME... for the merge base with HEAD; the new version is always the work"
                    + " tree"
                : "check the name, or fetch it first");
  }

  private static Optional<String> answer(Path folder, Path scratch, String... question) {
    return Executables.find("git")
        .map(_ -> git(folder, scratch, List.of(), NO_INPUT, Stream.of(question)))
        .filter(ToolRun::succeeded)
        .flatMap(it -> it.output().lines().reduce((_, last) -> last));
  }

  private static ToolRun git(
      Path folder, Path scratch, List<String> environment, Path input, Stream<String> arguments) {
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
    return ToolRun.run(command, folder, input, scratch.resolve("git.log"), GIT_MILLIS);
  }

  private List<String> run(List<String> environment, String... arguments) {
    return run(environment, NO_INPUT, arguments);
  }

  private List<String> run(List<String> environment, Path input, String... arguments) {
    ToolRun run = git(top, scratch, environment, input, Stream.of(arguments));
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
   * Only the files that differ are checked out, so Git fetches and filters no others.
   */
  void restoreIn(Path copy) throws IOException {
    Set<String> stale =
        new HashSet<>(
            run(
                List.of(),
                "-c",
                "core.safecrlf=false",
                "diff",
                "--name-only",
                "--no-renames",
                "--ignore-submodules",
                "-z",
                commit,
                "--"));
    run(List.of(), "ls-files", "-z", "--others", "--exclude-standard").stream()
        .filter(it -> Versions.isSource(Path.of(it)))
        .forEach(stale::add);
    // Git does not look at the files with other tags. A sparse checkout lacks some of them.
    Set<Path> absent = new HashSet<>();
    for (String each : run(List.of(), "ls-files", "-v", "-z")) {
      Path file = top.resolve(each.substring(2));
      if (each.matches("(?is)s.*") && !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        ProjectFiles.upwards(file).takeWhile(it -> !Files.exists(it)).forEach(absent::add);
      } else if (!each.startsWith("H")) {
        stale.add(each.substring(2));
      }
    }
    for (String each : stale) {
      Path file = copy.resolve(each);
      if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
          && ProjectFiles.real(file.resolveSibling("")).startsWith(copy)) {
        Files.deleteIfExists(file);
      }
    }
    List<String> missing = new ArrayList<>();
    for (String each : run(List.of(), "ls-tree", "-r", "-z", commit)) {
      String name = each.substring(each.indexOf('\t') + 1);
      Matcher module = SUBMODULE.matcher(each);
      if (module.matches() && Files.exists(top.resolve(name).resolve(".git"))) {
        new Revision(top.resolve(name), module.group(1), scratch).restoreIn(copy.resolve(name));
      } else if ((stale.contains(name)
              || !Files.exists(copy.resolve(name), LinkOption.NOFOLLOW_LINKS))
          && ProjectFiles.upwards(top.resolve(name)).noneMatch(absent::contains)) {
        missing.add(name);
      }
    }
    checkOut(missing, copy);
    shareWith(copy);
  }

  /**
   * Of the files in Git LFS, only code is fetched. The pointer of another differs like its data.
   */
  private void checkOut(List<String> names, Path copy) throws IOException {
    String index = "GIT_INDEX_FILE=" + scratch.resolve("index");
    run(List.of(index), "-c", "index.sparse=false", "read-tree", commit);
    Map<Boolean, List<String>> byKind =
        names.stream()
            .collect(
                Collectors.groupingBy(
                    it -> Versions.isSource(Path.of(it)) || it.matches(".*\\.(jar|a|so)")));
    for (Map.Entry<Boolean, List<String>> each : byKind.entrySet()) {
      run(
          List.of(index, "GIT_LFS_SKIP_SMUDGE=" + (each.getKey() ? 0 : 1)),
          Files.writeString(scratch.resolve("paths"), String.join("\0", each.getValue()) + "\0"),
          "checkout-index",
          "--force",
          "--prefix=" + copy + "/",
          "-z",
          "--stdin");
    }
  }

  /**
   * Gives a copy a repository of its own at this commit, for builds that ask Git for a version. It
   * only reads the objects of the real one.
   */
  void shareWith(Path copy) throws IOException {
    Path git = copy.resolve(".git");
    run(
        List.of(),
        "init",
        "-q",
        "--template=",
        "--object-format=" + line("rev-parse", "--show-object-format"),
        copy.toString());
    Files.createDirectories(git.resolve("objects/info"));
    Files.writeString(git.resolve("objects/info/alternates"), ownPath("objects") + "\n");
    if (Files.exists(ownPath("shallow"))) {
      Files.copy(ownPath("shallow"), git.resolve("shallow"));
    }
    Files.writeString(
        git.resolve("packed-refs"),
        String.join("", run(List.of(), "for-each-ref", "--format=%(objectname) %(refname)")));
    Optional<String> branch = answer(top, scratch, "symbolic-ref", "-q", "HEAD");
    Files.writeString(git.resolve("HEAD"), branch.map("ref: "::concat).orElse(commit) + "\n");
    Revision own = new Revision(copy, commit, scratch);
    own.run(List.of(), "update-ref", "HEAD", commit);
    own.run(List.of(), "read-tree", commit);
  }

  private String line(String... question) {
    return run(List.of(), question).getFirst().strip();
  }

  private Path ownPath(String name) {
    return top.resolve(line("rev-parse", "--git-path", name)).normalize();
  }
}
