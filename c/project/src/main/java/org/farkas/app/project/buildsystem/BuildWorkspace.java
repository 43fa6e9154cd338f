package org.farkas.app.project.buildsystem;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.existing.CommandWait;
import org.farkas.app.existing.TreeCopy;
import org.farkas.app.project.existing.SupportProgram;
import org.farkas.app.project.sources.GeneratedHeaders;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.base.ChildProcess;
import org.farkas.base.FullDisk;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.console.Style;
import org.farkas.report.coverage.Printable;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * A scratch folder in which one build runs. Unless the user has asked for the build, its commands
 * have no network and can write nowhere else.
 */
@NullMarked
final class BuildWorkspace implements AutoCloseable {
  /** The output of the builds that have failed, in the output folder. */
  static final String LOG = "build.log";

  private static final long CONFINED_MILLIS = 600_000;
  private static final long ASKED_MILLIS = 3_600_000;
  private static final int TIMEOUT = -1;
  private static final int MAX_QUOTED_CHARS = 200;

  private static final Pattern ERROR =
      Pattern.compile(
          "CMake Error|ERROR:|\\berror:|\\*\\*\\* |: (command )?not found|: No such file or"
              + " directory");

  private static final Pattern DENIED =
      Pattern.compile(
          "Permission denied|could not be written|Could not open file for write|[Ff]ailed to"
              + " (open|create)");

  final Path home;
  final OutputFolder out;
  final UserInterface user;
  final boolean confined;
  private final Budget whole;
  private final ScratchFolder scratch = ScratchFolder.create();
  private final StringBuilder log = new StringBuilder();
  private final List<String> launcher = new ArrayList<>();
  private Optional<Path> copy = Optional.empty();
  private ToolRun last = new ToolRun(0, "");

  BuildWorkspace(Path home, OutputFolder out, boolean confined, UserInterface user, Budget whole) {
    this.home = home;
    this.out = out;
    this.confined = confined;
    this.user = user;
    this.whole = whole;
  }

  /** Prepares the sandbox if it is needed. Returns false if this system cannot enforce it. */
  boolean prepare() throws IOException {
    Files.createDirectory(folder().resolve("tmp"));
    if (confined) {
      Path program = SupportProgram.build(BuildWorkspace.class, "confine", List.of(), folder());
      launcher.addAll(List.of(program.toString(), folder().toString()));
    }
    return !confined || ToolRun.run(launcher, folder().resolve("log"), CONFINED_MILLIS).succeeded();
  }

  Path folder() {
    return ProjectFiles.real(scratch.path());
  }

  /** The root of the sources that commands get: the project's own, until it is copied. */
  Path sources() {
    return copy.orElse(home);
  }

  /** Copies the project, so that a build can write among its sources. */
  void copyProject() throws IOException {
    // Some builds depend on the name of their folder.
    Path target = folder().resolve("tree").resolve(String.valueOf(home.getFileName()));
    TreeCopy.copy(home, target, Set.of(ProjectFiles.real(out.path()), folder()));
    if (confined && Files.exists(home.resolve(".git"))) {
      Files.createSymbolicLink(target.resolve(".git"), home.resolve(".git")); // for its version
    }
    copy = Optional.of(target);
  }

  /** Whether the last command has failed, and might work in a copy. */
  boolean needsCopy() {
    return confined && copy.isEmpty() && !last.succeeded() && DENIED.matcher(last.output()).find();
  }

  /** Tells the user which command is about to run. */
  void announce(String command) {
    user.note(
        "running '%s'%s"
            .formatted(
                Printable.line(command), confined ? " in a sandbox (--build none skips it)" : ""));
  }

  /** Runs a command at the root of the sources; returns whether it has succeeded. */
  boolean run(List<String> command, Map<String, String> environment) throws IOException {
    Path output = folder().resolve("log");
    ProcessBuilder builder =
        ChildProcess.builder(Stream.concat(launcher.stream(), command.stream()).toList())
            .directory(sources().toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    builder.environment().put("PWD", sources().toString());
    builder.environment().keySet().removeAll(List.of("MAKEFLAGS", "MFLAGS", "MAKELEVEL"));
    if (confined) {
      String temporary = folder().resolve("tmp").toString();
      builder.environment().putAll(Map.of("TMPDIR", temporary, "XDG_CACHE_HOME", temporary));
      builder.environment().putAll(Map.of("CCACHE_DISABLE", "1", "LC_MESSAGES", "C"));
    }
    user.status("", "running the project's build");
    try (var _ = Activity.BUILD.start()) {
      int exitCode =
          CommandWait.exitCode(ChildProcess.start(builder), timeoutMillis(), whole, "the build")
              .orElse(TIMEOUT);
      last = new ToolRun(exitCode, new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
    } finally {
      user.finished("");
    }
    if (!last.succeeded() && FullDisk.isFull(folder())) {
      throw FullDisk.failure(folder(), FullDisk.SCRATCH_ADVICE);
    }
    log.append("$ ").append(String.join(" ", command)).append('\n').append(last.output());
    return last.succeeded();
  }

  /** Runs a command that generates headers. If it fails, only the files that need them fail. */
  void generateHeaders(List<String> command) throws IOException {
    if (!run(command, Map.of())) {
      user.note("the build cannot generate all of its headers: " + Printable.line(error()));
    }
  }

  private long timeoutMillis() {
    return confined ? CONFINED_MILLIS : ASKED_MILLIS;
  }

  boolean timedOut() {
    return last.exitCode() == TIMEOUT;
  }

  /** The output of all commands. */
  String log() {
    return log.toString();
  }

  /** The first error of the last command, without the paths of this run. */
  String error() {
    if (timedOut()) {
      return "it did not end within " + Style.duration(timeoutMillis());
    }
    List<String> lines =
        last.output()
            .lines()
            .dropWhile(line -> !ERROR.matcher(line).find() || line.contains(": warning: "))
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .toList();
    boolean continued = !lines.isEmpty() && lines.getFirst().endsWith(":");
    String text =
        String.join(" ", lines.subList(0, Math.min(lines.size(), continued ? 4 : 1)))
            .replace(sources() + "/", "")
            .replace(folder() + "/", "")
            .replaceFirst("\\.$", "");
    return text.isEmpty()
        ? "exit code " + last.exitCode()
        : text.substring(0, Math.min(text.length(), MAX_QUOTED_CHARS));
  }

  /**
   * Moves compilations from the copy, if there is one, to the project. Their paths are absolute.
   */
  List<SourceFile> inProject(List<SourceFile> compilations) {
    if (copy.isEmpty()) {
      return compilations;
    }
    GeneratedHeaders headers = GeneratedHeaders.ofCopy(sources(), home, out);
    List<SourceFile> moved = new ArrayList<>();
    for (SourceFile each : compilations) {
      Path file = sources().relativize(each.file());
      Path original = each.file().startsWith(folder()) ? home.resolve(file) : each.file();
      if (Files.isRegularFile(original)) {
        moved.add(each.moved(original, home, flags -> headers.inProject(file, flags, home)));
      }
    }
    return moved;
  }

  /** A source file or header of the project that the build has changed in the copy. */
  Optional<Path> changedFile() throws IOException {
    for (Path file : copy.map(each -> ProjectFiles.below(each, "")).orElse(List.of())) {
      Path name = sources().relativize(file);
      if ((FileKind.SOURCE.has(name) || FileKind.isIncluded(name.toString()))
          && Files.isRegularFile(file)
          && Files.isRegularFile(home.resolve(name))
          && Files.mismatch(file, home.resolve(name)) >= 0) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    scratch.close();
  }
}
