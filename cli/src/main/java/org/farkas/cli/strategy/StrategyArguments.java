package org.farkas.cli.strategy;

import static org.farkas.job.options.Values.bad;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.search.Strategies;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.PublishedSystem;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.evolve.EvolveSearch;
import org.farkas.strategy.levelling.LevellingOptions;
import org.farkas.systems.ArcSystem;
import org.farkas.systems.CbFfSystem;
import org.farkas.systems.CpaStdgSystem;
import org.farkas.systems.CsbStdgSystem;
import org.farkas.systems.EgafStdgSystem;
import org.farkas.systems.TiwariSystem;
import org.jspecify.annotations.NullMarked;

/** The choice of a strategy, and the options of single strategies. */
@NullMarked
public final class StrategyArguments {
  private static final int MOST = 1_000_000;
  private static final String EVOLVE = "evolve";
  private static final String COARSENING = "coarsening";
  private static final String INVARIANTS = "invariants";

  private StrategyArguments() {}

  /** The chosen strategy for C, with its options applied. */
  public static Strategy parse(Settings settings) {
    String name = settings.get(Options.STRATEGY);
    if (settings.system().filter(each -> !each.forC()).isPresent()) {
      throw bad("the strategy '" + name + "' is for Java", "see farkas help strategies");
    }
    List<Strategy> known =
        Stream.of(
                Strategies.plain(),
                TiwariSystem.strategies(levelling(settings)),
                List.of(
                    TreeArguments.strategy(settings),
                    CpaStdgSystem.strategy(),
                    evolution(settings)))
            .flatMap(List::stream)
            .toList();
    for (Strategy each : known) {
      if (each.name().equals(name)) {
        Strategy chosen = withParts(each, settings);
        return settings.system().isPresent() && name.equals(ArcSystem.NAME)
            ? ArcSystem.published(chosen)
            : chosen;
      }
    }
    throw bad(
        "there is no strategy '" + name + "'",
        "use one of "
            + known.stream().map(Strategy::name).collect(Collectors.joining(", "))
            + "; see farkas help strategies");
  }

  private static Strategy withParts(Strategy strategy, Settings settings) {
    if (strategy.name().equals(EVOLVE)) {
      return strategy; // its parts are among its options
    }
    List<String> parts =
        strategy.name().equals(ArcSystem.NAME) ? List.of(COARSENING, INVARIANTS) : List.of();
    List<String> disabled = RunOptions.disabledParts(settings, parts, part -> part);
    Strategy chosen = disabled.contains(COARSENING) ? ArcSystem.withoutCoarsening() : strategy;
    return disabled.contains(INVARIANTS) ? ArcSystem.withoutInvariants(chosen) : chosen;
  }

  private static Strategy evolution(Settings settings) {
    EvolutionOptions options = RunOptions.evolution(settings);
    return switch (settings.system().map(PublishedSystem::name).orElse("")) {
      case "csb-stdg" -> CsbStdgSystem.strategy(options);
      case "cb-ff" -> CbFfSystem.strategy(options);
      case "egaf-stdg" -> EgafStdgSystem.strategy(options);
      default -> EvolveSearch.strategy(options);
    };
  }

  private static LevellingOptions levelling(Settings settings) {
    return new LevellingOptions(
        count(settings, Options.TOP_PATHS, List.of("cdg", "levelling-cdg"))
            .orElse(LevellingOptions.DEFAULT.topPaths()),
        count(settings, Options.RETRIES, List.of("levelling", "cdg", "levelling-cdg"))
            .orElse(LevellingOptions.DEFAULT.retries()));
  }

  private static Optional<Integer> count(
      Settings settings, Option<Integer> option, List<String> strategies) {
    String chosen = settings.get(Options.STRATEGY);
    if (settings.has(option) && !strategies.contains(chosen)) {
      throw bad(
          "%s does not apply to --strategy %s".formatted(option, chosen),
          "remove the option, or use one of " + String.join(", ", strategies));
    }
    return settings.find(option).map(value -> Values.between(option, value, 1, MOST));
  }
}
