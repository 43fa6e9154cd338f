package org.farkas.app.project.buildsystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.buildsystem.BuildDescription.Origin;
import org.farkas.app.project.existing.CompilerLog;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.Shell;
import org.jspecify.annotations.NullMarked;

/**
 * Runs shell commands in a copy of the project, and records their calls of the compiler.
 *
 * @param folder where they run, from the project's root
 * @param preparation what runs first; the files that it compiles only try the compiler
 */
@NullMarked
record RecordedBuild(String option, Path folder, List<String> preparation, String command)
    implements BuildSystem {
  private static final Pattern MISSING_HEADER =
      Pattern.compile("fatal error: .*(No such file|not found)");
  private static final String MAKE = "make";

  /** The user's own command. */
  static RecordedBuild ofCommand(String command) {
    return new RecordedBuild("--build " + Shell.word(command), Path.of(""), List.of(), command);
  }

  /** The build of a folder with a configure script, its sources, or a Makefile. */
  static Optional<RecordedBuild> find(Path home, Path folder) {
    Predicate<String> has = name -> Files.isRegularFile(home.resolve(folder).resolve(name));
    boolean makefile = Stream.of("GNUmakefile", "makefile", "Makefile").anyMatch(has);
    List<String> steps = new ArrayList<>();
    if (!has.test("configure") && Stream.of("configure.ac", "configure.in").anyMatch(has)) {
      steps.add(has.test("autogen.sh") ? "NOCONFIGURE=1 ./autogen.sh" : "autoreconf -fi");
    }
    // A project that the user has configured keeps its options.
    if (!steps.isEmpty() || (has.test("configure") && !(makefile && has.test("config.status")))) {
      steps.add("./configure");
    }
    String option =
        steps.isEmpty()
            ? Shell.word(
                folder.toString().isEmpty() ? MAKE : "make -C " + Shell.word(folder.toString()))
            : "autotools";
    return makefile || !steps.isEmpty()
        ? Optional.of(new RecordedBuild("--build " + option, folder, steps, MAKE))
        : Optional.empty();
  }

  @Override
  public BuildDescription describe(BuildWorkspace workspace) throws IOException {
    String start =
        folder.toString().isEmpty() ? "" : "cd " + Shell.word(folder.toString()) + " && ";
    String shown =
        Stream.concat(preparation.stream(), Stream.of(command))
            .collect(Collectors.joining(" && ", start, ""));
    workspace.announce(shown);
    workspace.copyProject();
    CompilerLog.outdateObjects(workspace.sources());
    CompilerLog log = new CompilerLog(workspace.folder().resolve("wrapper"));
    for (String step : preparation) {
      if (!run(start + step, workspace, log)) {
        return failed(BuildDescription.of(Origin.RECORDED, shown, List.of()), step, workspace);
      }
    }
    var _ = log.take();
    boolean succeeded =
        command.equals(MAKE) ? make(start, workspace, log) : run(start + command, workspace, log);
    // Files elsewhere belong to an SDK, or are those with which CMake tries the compiler.
    List<SourceFile> own =
        workspace.inProject(log.take()).stream()
            .filter(each -> each.file().startsWith(workspace.home))
            .toList();
    BuildDescription description = BuildDescription.of(Origin.RECORDED, shown, own);
    return succeeded ? description : failed(description, command, workspace);
  }

  /** Tries a quick build first. Not every project builds in parallel, or without optimisation. */
  private static boolean make(String start, BuildWorkspace workspace, CompilerLog log)
      throws IOException {
    if (run(start + CompilerLog.QUICK + "make -k " + ConfiguredBuild.jobs(), workspace, log)) {
      return true;
    } else if (MISSING_HEADER.matcher(workspace.error()).find()) {
      // Another order may generate the header, but no optimisation will.
      return run(start + CompilerLog.QUICK + "make -k", workspace, log);
    }
    CompilerLog.outdateObjects(workspace.sources());
    return !workspace.timedOut() && run(start + "make -k", workspace, log);
  }

  private static boolean run(String command, BuildWorkspace workspace, CompilerLog log)
      throws IOException {
    return workspace.run(List.of("/bin/sh", "-c", command), log.environment());
  }

  private static BuildDescription failed(
      BuildDescription description, String step, BuildWorkspace workspace) {
    return description.failing(
        "'%s' failed: %s".formatted(step, workspace.error()),
        "Install what it needs, or give a command that works with --build.");
  }
}
