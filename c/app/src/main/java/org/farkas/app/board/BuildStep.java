package org.farkas.app.board;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/** Runs a build command that the user can interrupt, and explains its failure. */
@NullMarked
public final class BuildStep {
  private static final long TIMEOUT_MILLIS = 600_000;
  private static final int KEPT_LINES = 20_000;
  private static final int SHOWN_LINES = 3;
  private static final Pattern ERROR =
      Pattern.compile(
          "(?i)(?<!collect2: )\\berror\\b ?[:\\[]|undefined (reference|symbol)|multiple definition"
              + "|will not fit|overflow(ed)? by|not within region|cannot (find|open)");

  private BuildStep() {}

  /**
   * The result has the first lines of the output, and the exit code -1 if the command was stopped.
   */
  public static ToolRun run(List<String> command, Path folder, Budget budget) {
    return run(command, folder, Map.of(), budget);
  }

  static ToolRun run(
      List<String> command, Path folder, Map<String, String> variables, Budget budget) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("LC_ALL", "C");
    List<String> output = new ArrayList<>();
    long deadline = RunningCommand.deadline(TIMEOUT_MILLIS);
    try (RunningCommand running = new RunningCommand(command, folder, environment, budget)) {
      RunningCommand.Event event = running.next(deadline);
      for (; event instanceof RunningCommand.Line line; event = running.next(deadline)) {
        if (output.size() < KEPT_LINES) {
          output.add(line.text());
        }
      }
      int exitCode = event == RunningCommand.Stop.ENDED ? running.exitCode() : -1;
      ToolRun run = new ToolRun(exitCode, String.join("\n", output));
      if (!run.succeeded()) {
        DebugLog.log("its output: %.4000s", run.output());
      }
      return run;
    }
  }

  /** The first errors, or else the last lines. Files are named without their folders. */
  public static String cause(ToolRun run) {
    if (run.exitCode() < 0) {
      return "the build did not finish";
    }
    List<String> output = run.output().lines().toList();
    List<String> errors = output.stream().filter(ERROR.asPredicate()).toList();
    List<String> shown =
        errors.isEmpty()
            ? output.subList(Math.max(0, output.size() - SHOWN_LINES), output.size())
            : errors;
    return shown.isEmpty()
        ? "the build command exited with status " + run.exitCode()
        : shown.stream()
            .map(line -> line.replaceFirst("^/[^:]*/", "").replaceFirst(":\\(\\.text[^)]*\\)", ""))
            .distinct()
            .limit(SHOWN_LINES)
            .collect(Collectors.joining("\n"));
  }
}
