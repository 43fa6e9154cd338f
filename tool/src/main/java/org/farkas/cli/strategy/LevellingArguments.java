package org.farkas.cli.strategy;

import java.util.List;
import java.util.Optional;
import org.farkas.base.DiagnosticException;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.levelling.LevellingOptions;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of the levelling and control-dependence strategies. */
@NullMarked
@Command
final class LevellingArguments {
  private static final int MOST = 1_000_000;

  @Option(
      names = "--top-paths",
      paramLabel = "K",
      description =
          "With --strategy cdg or levelling-cdg: the number of candidate paths for each test"
              + " (default: 5).")
  Optional<Integer> topPaths = Optional.empty();

  @Option(
      names = "--retries",
      paramLabel = "N",
      description =
          "With --strategy levelling, cdg or levelling-cdg: stop after N attempts in a row without"
              + " new coverage (default: 10).")
  Optional<Integer> retries = Optional.empty();

  /**
   * The strategies of this family with the options applied.
   *
   * @param chosen the value of {@code --strategy}, to refuse options that do not apply to it
   */
  List<Strategy> strategies(String chosen) {
    check("--top-paths", topPaths, chosen, List.of("cdg", "levelling-cdg"));
    check("--retries", retries, chosen, List.of("levelling", "cdg", "levelling-cdg"));
    LevellingOptions defaults = LevellingOptions.DEFAULT;
    return new LevellingOptions(
            topPaths.orElse(defaults.topPaths()), retries.orElse(defaults.retries()))
        .strategies();
  }

  private static void check(
      String option, Optional<Integer> value, String chosen, List<String> strategies) {
    if (value.isEmpty()) {
      return;
    }
    if (!strategies.contains(chosen)) {
      throw DiagnosticException.user(
          "bad-option",
          "%s does not apply to --strategy %s".formatted(option, chosen),
          "remove the option, or use one of " + String.join(", ", strategies));
    }
    if (value.get() < 1 || value.get() > MOST) {
      throw DiagnosticException.user(
          "bad-option", "%s must be between 1 and %d".formatted(option, MOST), "");
    }
  }
}
