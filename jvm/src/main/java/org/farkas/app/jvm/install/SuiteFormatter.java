package org.farkas.app.jvm.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.app.ScratchFolder;
import org.farkas.app.existing.TreeCopy;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.builds.TestCommand;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/**
 * Formats suites with the project's formatter. It runs in a copy, because it rewrites all files.
 */
@NullMarked
public final class SuiteFormatter {
  private SuiteFormatter() {}

  /** Returns whether the formatter has succeeded. */
  public static boolean format(JavaBuild build, List<Path> files, Path log) {
    List<String> goals = new ArrayList<>(build.format().fixes());
    if (goals.isEmpty() || files.isEmpty()) {
      return true;
    }
    if (build.tool() == BuildTool.GRADLE) {
      goals.add("--no-daemon");
    }
    TestCommand command = build.tests().with(goals);
    Path root = command.root();
    try (ScratchFolder scratch = ScratchFolder.create()) {
      Path copy = scratch.path().resolve(String.valueOf(root.getFileName()));
      TreeCopy.copy(root, copy, Set.of(scratch.path()));
      if (Files.exists(root.resolve(".git"))) {
        Files.createSymbolicLink(
            copy.resolve(".git"), root.resolve(".git")); // some ask what is new
      }
      ToolRun run = new TestCommand(copy, command.words(), command.environment()).run(log);
      for (Path file : files) {
        OwnedFiles.rewrite(
            file, Files.readAllBytes(copy.resolve(root.relativize(ProjectFiles.real(file)))));
      }
      return run.succeeded() && !run.output().contains("BUILD FAILURE");
    } catch (IOException | DiagnosticException e) {
      DebugLog.failure("cannot format the suites", e);
      return false;
    }
  }
}
