package org.farkas.cli.strategy;

import static org.farkas.job.options.Values.bad;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.trees.TreeOptions;
import org.farkas.systems.TaoSystem;
import org.jspecify.annotations.NullMarked;

/** The options of the execution-tree strategy. */
@NullMarked
final class TreeArguments {
  private static final Pattern LINE_AND_COUNT = Pattern.compile("([1-9]\\d{0,8})=(\\d{1,6})");
  private static final int MAX_REPEATS = 1_000;

  private TreeArguments() {}

  /** The strategy with the options applied. */
  static Strategy strategy(Settings settings) {
    TreeOptions.Backend backend = backend(settings.get(Options.TREE_SOLVER));
    Strategy trees =
        TaoSystem.strategy(
            new TreeOptions(
                backend,
                repeats(settings),
                loopCounts(settings),
                settings.find(Options.EXPORT_LP)));
    for (Option<?> option :
        List.of(Options.TREE_SOLVER, Options.TREE_REPEATS, Options.LOOP_COUNT, Options.EXPORT_LP)) {
      if (settings.has(option) && !settings.get(Options.STRATEGY).equals(trees.name())) {
        throw bad(option + " needs --strategy trees", "add --strategy trees, or remove the option");
      }
    }
    if (settings.has(Options.EXPORT_LP) && backend == TreeOptions.Backend.SMT) {
      throw bad(
          "--tree-solver smt has no integer programs for --export-lp",
          "remove one of the two options");
    }
    return trees;
  }

  private static TreeOptions.Backend backend(String solver) {
    return switch (solver) {
      case "milp" -> TreeOptions.Backend.MILP;
      case "smt" -> TreeOptions.Backend.SMT;
      default -> throw bad("there is no tree solver '" + solver + "'", "use milp or smt");
    };
  }

  private static int repeats(Settings settings) {
    int k = settings.find(Options.TREE_REPEATS).orElse(TreeOptions.DEFAULT.maxRepeats());
    if (k < 0 || k > MAX_REPEATS) {
      throw bad(
          "--tree-repeats " + k + " is out of range", "give a number from 0 to " + MAX_REPEATS);
    }
    return k;
  }

  private static Map<Integer, Integer> loopCounts(Settings settings) {
    Map<Integer, Integer> counts = new HashMap<>();
    for (String text : settings.all(Options.LOOP_COUNT)) {
      Matcher matcher = LINE_AND_COUNT.matcher(text);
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
}
