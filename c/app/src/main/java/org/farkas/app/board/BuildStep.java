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
import org.jspecify.annotations.NullMarked;

/**
 * A finished build command.
 *
 * @param exitCode -1 if it was stopped
 * @param output its first lines
 */
@NullMarked
public record BuildStep(int exitCode, List<String> output) {
  private static final long TIMEOUT_MILLIS = 600_000;
  private static final int KEPT_LINES = 20_000;
  private static final int SHOWN_LINES = 3;
  private static final Pattern ERROR =
      Pattern.compile(
          "(?i)(?<!collect2: )\\berror\\b ?[:\\[]|undefined (reference|symbol)|multiple definition"
              + "|will not fit|overflow(ed)? by|not within region|cannot (find|open)");

  public static BuildStep run(List<String> command, Path folder, Budget budget) {
    return run(command, folder, Map.of(), budget);
  }

  static BuildStep run(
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
      if (exitCode != 0) {
        DebugLog.log("its output: %.4000s", String.join("\n", output));
      }
      return new BuildStep(exitCode, output);
    }
  }

  public boolean succeeded() {
    return exitCode == 0;
  }

  /** The first errors, or else the last lines. Files are named without their folders. */
  public String cause() {
    if (exitCode < 0) {
      return "the build did not finish";
    }
    List<String> errors = output.stream().filter(ERROR.asPredicate()).toList();
    List<String> shown =
        errors.isEmpty()
            ? output.subList(Math.max(0, output.size() - SHOWN_LINES), output.size())
            : errors;
    return shown.isEmpty()
        ? "the build command exited with status " + exitCode
        : shown.stream()
            .map(line -> line.replaceFirst("^/[^:]*/", "").replaceFirst(":\\(\\.text[^)]*\\)", ""))
            .distinct()
            .limit(SHOWN_LINES)
            .collect(Collectors.joining("\n"));
  }
}
