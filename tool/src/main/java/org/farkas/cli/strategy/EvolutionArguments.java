package org.farkas.cli.strategy;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.DiagnosticException;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The options of {@code --strategy evolve}. */
@NullMarked
final class EvolutionArguments {
  static final String STRATEGY = "evolve";

  @Option(
      names = "--algorithm",
      paramLabel = "NAME",
      description =
          "With --strategy evolve: annealing, ea, dcs-et, egaf or avm (default: avm and egaf in"
              + " turn).")
  Optional<String> algorithm = Optional.empty();

  @Option(
      names = "--fitness",
      paramLabel = "NAME",
      description = "With --strategy evolve: al, se, sel, dc, dl, dl-lexicographic or rr.")
  Optional<String> fitness = Optional.empty();

  @Option(
      names = "--hybrid",
      paramLabel = "cpg|ceo|both|none",
      description =
          "With --strategy evolve: a constraint solver supplies the population (cpg), mutations"
              + " (ceo) or both.")
  Optional<String> hybrid = Optional.empty();

  EvolutionOptions parse(String strategy) {
    if (!strategy.equals(STRATEGY)
        && (algorithm.isPresent() || fitness.isPresent() || hybrid.isPresent())) {
      throw DiagnosticException.user(
          "bad-option",
          "--algorithm, --fitness and --hybrid are for --strategy evolve",
          "add --strategy evolve");
    }
    return new EvolutionOptions(
        algorithm.map(
            name ->
                chosen(
                    "--algorithm",
                    name,
                    List.of("annealing", "ea", "dcs-et", "egaf", "avm"),
                    each -> each)),
        fitness.map(
            name ->
                chosen(
                    "--fitness", name, List.of(FitnessFunction.values()), FitnessFunction::label)),
        hybrid.map(name -> chosen("--hybrid", name, List.of(Hybrid.values()), Hybrid::label)));
  }

  private static <T> T chosen(String option, String name, List<T> all, Function<T, String> label) {
    return all.stream()
        .filter(each -> label.apply(each).equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "bad-option",
                    "%s has no value '%s'".formatted(option, name),
                    "take one of " + all.stream().map(label).collect(Collectors.joining(", "))));
  }
}
