package org.farkas.cli.strategy;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.search.Strategies;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.generate.Component;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.constraints.ConstraintSearch;
import org.farkas.strategy.evolve.EvolveSearch;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The choice of a strategy, and the options of single strategies. */
@NullMarked
public final class StrategyArguments {
  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      defaultValue = Strategies.DEFAULT,
      description =
          "The search strategy. portfolio (default) runs these in time slices: explore (symbolic"
              + " execution), bounded (bounded model checking), refine (abstraction refinement),"
              + " invariants and intervals (proofs only). Tests without proofs: levelling, cdg,"
              + " levelling-cdg, trees, evolve, constraints (also for paths). Java: portfolio"
              + " (default), jtexpert or evolve.")
  public String name = Strategies.DEFAULT;

  @Option(
      names = "--coarsening",
      paramLabel = "on|off",
      defaultValue = "on",
      description =
          "Whether --strategy refine undoes a refinement after its target is decided (default: on;"
              + " off is for comparisons).")
  String coarsening = "on";

  @Option(
      names = "--minimise",
      paramLabel = "auto|exact|greedy",
      defaultValue = "auto",
      description =
          "How to minimise the suite. exact: search for tests that cover several targets, then"
              + " choose the fewest; can take as long as --budget again. greedy: choose quickly"
              + " among the tests found. auto (default): exact, limited to one second.")
  String minimise = "auto";

  @Option(
      names = "--without",
      paramLabel = "PART",
      split = ",",
      description =
          "Parts of --strategy jtexpert to switch off, for comparisons: sequences, seeding,"
              + " seeding-rate, diversification, anonymous.")
  List<String> without = List.of();

  @Mixin LevellingArguments levelling = new LevellingArguments();

  @Mixin TreeArguments trees = new TreeArguments();
  @Mixin EvolutionArguments evolution = new EvolutionArguments();

  public Minimisation minimisation(long budgetMillis) {
    return switch (minimise) {
      case "auto" -> Minimisation.DEFAULT;
      case "exact" -> new Minimisation(Math.max(budgetMillis, Minimisation.DEFAULT.exactMillis()));
      case "greedy" -> Minimisation.GREEDY;
      default ->
          throw DiagnosticException.user(
              "bad-option",
              "there is no --minimise '" + minimise + "'",
              "use auto, exact or greedy");
    };
  }

  public JavaStrategy forJava() {
    if (!JavaStrategy.NAMES.contains(name)) {
      throw DiagnosticException.user(
          "bad-option", "Java has no strategy '" + name + "'", "use portfolio, jtexpert or evolve");
    }
    if (evolution.algorithm.isPresent()) {
      throw DiagnosticException.user(
          "bad-option",
          "--algorithm is for C; for Java, --strategy evolve always runs DynaMOSA",
          "remove --algorithm");
    }
    EvolutionOptions options = evolution.parse(name);
    Set<Component> components = EnumSet.allOf(Component.class);
    for (String part : without) {
      if (!name.equals(JavaStrategy.JTEXPERT)
          || !components.removeIf(each -> each.label().equals(part))) {
        throw DiagnosticException.user(
            "bad-option",
            "--without '%s' names no part of --strategy %s".formatted(part, name),
            "jtexpert has "
                + Stream.of(Component.values())
                    .map(Component::label)
                    .collect(Collectors.joining(", ")));
      }
    }
    return switch (name) {
      case JavaStrategy.JTEXPERT -> JavaStrategy.jtExpert(components);
      case JavaStrategy.EVOLVE ->
          JavaStrategy.evolve(
              options.fitness().orElse(FitnessFunction.DIFFICULTY_LEVEL),
              options.hybrid().orElse(Hybrid.BOTH));
      default -> JavaStrategy.portfolio(Hybrid.NONE);
    };
  }

  /**
   * The chosen strategy for C, with its options applied.
   *
   * @param paths reads a file name that the user gave
   */
  public Strategy parse(Function<String, Path> paths) {
    if (!without.isEmpty()) {
      throw DiagnosticException.user(
          "bad-option", "--without is for Java's --strategy jtexpert", "remove the option");
    }
    List<Strategy> known =
        Stream.of(
                Strategies.plain(),
                levelling.strategies(name),
                trees.strategies(name, paths),
                List.of(ConstraintSearch.STRATEGY, EvolveSearch.strategy(evolution.parse(name))))
            .flatMap(List::stream)
            .toList();
    for (Strategy each : known) {
      if (each.name().equals(name)) {
        return Strategies.withCoarsening(each, coarsening);
      }
      // The combinations are for benchmarks, so messages do not list them.
      if (name.equals(Strategies.DEFAULT + "+" + each.name())) {
        return Strategies.portfolioWith(each);
      }
    }
    throw DiagnosticException.user(
        "bad-option",
        "there is no strategy '" + name + "'",
        "use one of " + known.stream().map(Strategy::name).collect(Collectors.joining(", ")));
  }
}
