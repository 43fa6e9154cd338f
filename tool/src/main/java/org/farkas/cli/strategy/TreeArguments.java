package org.farkas.cli.strategy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.trees.TreeOptions;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of the execution-tree strategy. */
@NullMarked
@Command
final class TreeArguments {
  private static final Pattern LOOP_COUNT = Pattern.compile("([1-9]\\d{0,8})=(\\d{1,6})");
  private static final int MAX_REPEATS = 1_000;

  @Option(
      names = "--tree-solver",
      paramLabel = "milp|smt",
      description =
          "With --strategy trees: solve the execution trees by integer linear programming (milp,"
              + " the default) or with the SMT solvers (smt).")
  @Nullable String solver;

  @Option(
      names = "--tree-repeats",
      paramLabel = "K",
      description =
          "With --strategy trees: how often a path may repeat a branch that depends on the inputs"
              + " (default: 8).")
  @Nullable Integer repeats;

  @Option(
      names = "--loop-count",
      paramLabel = "LINE=N",
      description =
          "With --strategy trees: the loop whose condition starts on LINE runs N times, and its"
              + " iterations do not count as repeats (repeatable).")
  List<String> loopCounts = List.of();

  @Option(
      names = "--export-lp",
      paramLabel = "DIR",
      description =
          "With --strategy trees: write each integer program to DIR/FUNCTION, in the LP format of"
              + " CPLEX.")
  @Nullable String exportFolder;

  /**
   * The strategies of this family with the options applied.
   *
   * @param chosen the value of {@code --strategy}, to refuse options that do not apply to it
   * @param paths reads a file name that the user gave
   */
  List<Strategy> strategies(String chosen, Function<String, Path> paths) {
    Strategy trees =
        new TreeOptions(
                backend(), repeats(), loopCounts(), Optional.ofNullable(exportFolder).map(paths))
            .strategy();
    if (!chosen.equals(trees.name())) {
      refuseIf(solver != null, "--tree-solver");
      refuseIf(repeats != null, "--tree-repeats");
      refuseIf(!loopCounts.isEmpty(), "--loop-count");
      refuseIf(exportFolder != null, "--export-lp");
    }
    if (exportFolder != null && backend() == TreeOptions.Backend.SMT) {
      throw bad(
          "--tree-solver smt has no integer programs for --export-lp",
          "remove one of the two options");
    }
    return List.of(trees);
  }

  private static void refuseIf(boolean given, String option) {
    if (given) {
      throw bad(option + " needs --strategy trees", "add --strategy trees, or remove the option");
    }
  }

  private TreeOptions.Backend backend() {
    return switch (Objects.requireNonNullElse(solver, "milp")) {
      case "milp" -> TreeOptions.Backend.MILP;
      case "smt" -> TreeOptions.Backend.SMT;
      default -> throw bad("there is no tree solver '" + solver + "'", "use milp or smt");
    };
  }

  private int repeats() {
    int k = Objects.requireNonNullElse(repeats, TreeOptions.DEFAULT.maxRepeats());
    if (k < 0 || k > MAX_REPEATS) {
      throw bad(
          "--tree-repeats " + k + " is out of range", "give a number from 0 to " + MAX_REPEATS);
    }
    return k;
  }

  private Map<Integer, Integer> loopCounts() {
    Map<Integer, Integer> counts = new HashMap<>();
    for (String text : loopCounts) {
      Matcher matcher = LOOP_COUNT.matcher(text);
      if (!matcher.matches()) {
        throw bad(
            "--loop-count '" + text + "' is not LINE=N",
            "give a line number and a count below 1000000, such as --loop-count 12=5");
      }
      if (counts.put(Integer.valueOf(matcher.group(1)), Integer.valueOf(matcher.group(2)))
          != null) {
        throw bad(
            "--loop-count names line " + matcher.group(1) + " twice",
            "give one count for each loop");
      }
    }
    return counts;
  }

  private static DiagnosticException bad(String problem, String advice) {
    return DiagnosticException.user("bad-option", problem, advice);
  }
}
