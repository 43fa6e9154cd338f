import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.evolve.fitness.Adaptation;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.jspecify.annotations.NullMarked;

/** The experiments of Sakti (2014, chapters 6 and 7) on synthetic targets. */
@NullMarked
record SearchTables(int perShape, int seeds) {
  private static final long SMALL_BOUND = 10_000;
  private static final long LARGE_BOUND = 1L << 30;
  private static final long GENETIC_BUDGET = 30_000;

  /** What the thesis does not have. */
  private static final Set<Adaptation> ADDITIONS =
      EnumSet.of(Adaptation.EXTRA_STEPS, Adaptation.SEEDING);

  private static final List<FitnessFunction> HARDNESS_FUNCTIONS =
      List.of(
          FitnessFunction.APPROACH_LEVEL,
          FitnessFunction.SYMBOLICALLY_ENHANCED,
          FitnessFunction.SYMBOLIC_WITH_LEVELS,
          FitnessFunction.DIFFICULTY_COEFFICIENT,
          FitnessFunction.DIFFICULTY_LEVEL);

  /** Coverage against evaluations for each fitness function, under simulated annealing. */
  void hardness(StringBuilder text) throws IOException {
    try (NestSearch nests = open(text, SMALL_BOUND)) {
      text.append("`--algorithm annealing --disable extra-steps,seeding`:\n\n");
      curves(text, nests, "annealing", List.of(3_000L, 10_000L, 30_000L, 100_000L));
    }
  }

  private NestSearch open(StringBuilder text, long bound) throws IOException {
    List<SyntheticTarget> targets = SyntheticTargets.generate(perShape, bound);
    text.append("%d targets, seeds 1 to %d.%n%n".formatted(targets.size(), seeds));
    return new NestSearch(targets, seeds);
  }

  private static void curves(
      StringBuilder text, NestSearch nests, String algorithm, List<Long> marks) {
    Results.header(
        text,
        marks.stream()
            .map("%,d"::formatted)
            .collect(
                Collectors.joining(" | ", "`--fitness` | % of targets within ", " | % of runs")));
    for (FitnessFunction function : HARDNESS_FUNCTIONS) {
      SearchRuns runs = nests.run(options(algorithm, function, ADDITIONS), marks.getLast());
      List<Object> row = new ArrayList<>(List.of("`" + function.label() + "`"));
      marks.forEach(mark -> row.add(runs.percentCoveredWithin(mark)));
      row.add(runs.percentOfRuns());
      Results.row(text, row.toArray());
    }
  }

  /** DCS-ET against EGAF: table 7.2. */
  void genetic(StringBuilder text) throws IOException {
    try (NestSearch nests = open(text, LARGE_BOUND)) {
      text.append("With `--disable extra-steps,seeding`:\n\n");
      header(text, "`--algorithm` | `--fitness`");
      for (String algorithm : List.of("dcs-et", "egaf")) {
        for (FitnessFunction function :
            List.of(
                FitnessFunction.SYMBOLICALLY_ENHANCED,
                FitnessFunction.DIFFICULTY_LEVEL,
                FitnessFunction.ROYAL_ROAD)) {
          String label = "`%s` | `%s`".formatted(algorithm, function.label());
          row(text, label, nests, options(algorithm, function, ADDITIONS));
        }
      }
    }
  }

  private static EvolutionOptions options(
      String algorithm, FitnessFunction function, Set<Adaptation> disabled) {
    return new EvolutionOptions(
        Optional.of(algorithm), Optional.of(function), Optional.empty(), Set.copyOf(disabled));
  }

  private static void header(StringBuilder text, String first) {
    Results.header(text, first + " | successful runs | % of runs | mean evaluations");
  }

  private static void row(
      StringBuilder text, String label, NestSearch nests, EvolutionOptions options) {
    SearchRuns runs = nests.run(options, GENETIC_BUDGET);
    Results.row(
        text,
        label,
        "%,d of %,d".formatted(runs.successfulRuns(), runs.runs()),
        runs.percentOfRuns(),
        "%,d".formatted(runs.meanEvaluations()));
  }
}
