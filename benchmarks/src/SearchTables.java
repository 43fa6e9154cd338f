import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.evolve.algorithms.Adaptation;
import org.farkas.evolve.algorithms.Algorithm;
import org.farkas.evolve.algorithms.EvolutionaryAlgorithm;
import org.farkas.evolve.algorithms.IslandAlgorithm;
import org.farkas.evolve.algorithms.Neighbourhood;
import org.farkas.evolve.algorithms.SimulatedAnnealing;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.BranchFitness;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Optimiser;
import org.jspecify.annotations.NullMarked;

/** The experiments of Sakti (2014, chapters 6 and 7) on synthetic targets. */
@NullMarked
record SearchTables(int perShape, int seeds) {
  private static final long SMALL_BOUND = 10_000;
  private static final long LARGE_BOUND = 1L << 30;
  private static final long GENETIC_BUDGET = 30_000;

  private static final Optimiser PRINTED_EGAF =
      new IslandAlgorithm(EnumSet.complementOf(EnumSet.of(Adaptation.EXTRA_STEPS)));

  private static final List<FitnessFunction> HARDNESS_FUNCTIONS =
      List.of(
          FitnessFunction.APPROACH_LEVEL,
          FitnessFunction.SYMBOLICALLY_ENHANCED,
          FitnessFunction.SYMBOLIC_WITH_LEVELS,
          FitnessFunction.DIFFICULTY_COEFFICIENT,
          FitnessFunction.DIFFICULTY_LEVEL,
          FitnessFunction.LEXICOGRAPHIC,
          FitnessFunction.ROYAL_ROAD);

  private static final List<Variant> VARIANTS =
      List.of(
          new Variant(Bonus.NONE, false, 5_084, 8_511),
          new Variant(Bonus.NONE, true, 5_262, 8_521),
          new Variant(Bonus.BRANCHES, false, 5_048, 8_515),
          new Variant(Bonus.BRANCHES, true, 5_248, 8_528),
          new Variant(Bonus.LEVEL, false, 5_037, 8_547),
          new Variant(Bonus.LEVEL, true, 5_166, 8_556));

  private enum Bonus {
    NONE,
    BRANCHES,
    LEVEL
  }

  /** A royal-road function of table 7.2, with its printed successes in 8,800 runs. */
  private record Variant(Bonus bonus, boolean scaled, int printedDcsEt, int printedEgaf) {
    BranchFitness of(List<Branch> branches) {
      double[] levels = FitnessFunction.levels(branches, false);
      double[] scales =
          branches.stream().mapToDouble(each -> scaled ? each.difficulty() : 1).toArray();
      return (distances, i) ->
          distances[i] == 0
              ? 0
              : FitnessFunction.normalised(distances[i] * scales[i])
                  + switch (bonus) {
                    case NONE -> 0;
                    case BRANCHES -> distances.length;
                    case LEVEL -> levels[i];
                  };
    }

    String label() {
      String constant =
          switch (bonus) {
            case NONE -> "0";
            case BRANCHES -> "number of branches";
            case LEVEL -> "DL";
          };
      return constant + (scaled ? " | η(δ·DC)" : " | η(δ)");
    }
  }

  /** Coverage against evaluations for each fitness function: figures 6.2 and 6.3. */
  void hardness(StringBuilder text) {
    List<SyntheticTarget> targets = SyntheticTargets.generate(perShape, SMALL_BOUND);
    text.append(
        "%d targets, %d seeds.%n%nSimulated annealing:%n%n".formatted(targets.size(), seeds));
    curves(
        text,
        new SimulatedAnnealing(Neighbourhood.ONE_PERCENT),
        targets,
        List.of(1_000L, 3_000L, 10_000L, 30_000L, 100_000L));
    text.append("\nThe plain evolutionary algorithm:\n\n");
    curves(
        text,
        new EvolutionaryAlgorithm(Neighbourhood.ONE_PERCENT),
        targets,
        List.of(300L, 1_000L, 3_000L, 10_000L, 25_000L));
  }

  private void curves(
      StringBuilder text, Optimiser optimiser, List<SyntheticTarget> targets, List<Long> marks) {
    Results.header(
        text,
        marks.stream()
            .map("%,d"::formatted)
            .collect(Collectors.joining(" | ", "fitness | % of targets within ", " | % of runs")));
    for (FitnessFunction function : HARDNESS_FUNCTIONS) {
      SearchRuns runs = SearchRuns.of(optimiser, function::of, targets, seeds, marks.getLast());
      List<Object> row = new ArrayList<>(List.of("`" + function.label() + "`"));
      marks.forEach(mark -> row.add(runs.percentCoveredWithin(mark)));
      row.add(runs.percentOfRuns());
      Results.row(text, row.toArray());
    }
  }

  /** DCS-ET against EGAF: table 7.2 and the ablation of figure 7.3. */
  void genetic(StringBuilder text) {
    List<SyntheticTarget> targets = SyntheticTargets.generate(perShape, LARGE_BOUND);
    text.append(
        "%d targets, %d seeds. Each cell gives DCS-ET / EGAF as printed.%n%n"
            .formatted(targets.size(), seeds));
    Results.header(
        text,
        "bonus | part | % of runs | printed | mean evaluations | % of targets, by any run | by half"
            + " of the runs");
    for (Variant variant : VARIANTS) {
      List<SearchRuns> both =
          List.of(
              geneticRuns(Algorithm.DCS_ET.optimiser(), variant::of, targets),
              geneticRuns(PRINTED_EGAF, variant::of, targets));
      Results.row(
          text,
          variant.label(),
          pair(both, "%.1f", SearchRuns::percentOfRuns),
          "%.1f / %.1f".formatted(variant.printedDcsEt() / 88.0, variant.printedEgaf() / 88.0),
          pair(both, "%,d", SearchRuns::meanEvaluations),
          pair(both, "%.1f", runs -> runs.percentCoveredBy(1)),
          pair(both, "%.1f", runs -> runs.percentCoveredBy((seeds + 1) / 2)));
    }
    ablation(text, targets);
    List<SyntheticTarget> all = SyntheticTargets.generate(SyntheticTargets.PER_SHAPE, LARGE_BOUND);
    text.append("%nAll %d targets, with `rr`:%n%n".formatted(all.size()));
    Results.header(text, "algorithm | successful runs | % of runs | mean evaluations");
    summary(text, "EGAF as printed", PRINTED_EGAF, all);
    for (Algorithm algorithm : List.of(Algorithm.EGAF, Algorithm.AVM)) {
      summary(text, "`" + algorithm.label() + "`", algorithm.optimiser(), all);
    }
  }

  private void ablation(StringBuilder text, List<SyntheticTarget> targets) {
    text.append("\nThe ablation, with `rr`; each row adds one operator:\n\n");
    Results.header(text, "step | successful runs | % of runs | mean evaluations");
    Set<Adaptation> adaptations = EnumSet.noneOf(Adaptation.class);
    summary(text, "DCS-ET", new IslandAlgorithm(adaptations), targets);
    for (Adaptation adaptation : Adaptation.values()) {
      adaptations.add(adaptation);
      String step =
          switch (adaptation) {
            case PAIRWISE_SELECTION -> "pairwise selection";
            case CROSSOVER -> "adaptive crossover";
            case MUTATION_RATE -> "adaptive mutation rate";
            case MUTATION_VALUE -> "adaptive mutation value (EGAF as printed)";
            case EXTRA_STEPS -> "extra steps (`egaf`)";
          };
      summary(text, step, new IslandAlgorithm(adaptations), targets);
    }
  }

  private void summary(
      StringBuilder text, String name, Optimiser optimiser, List<SyntheticTarget> targets) {
    SearchRuns runs = geneticRuns(optimiser, FitnessFunction.ROYAL_ROAD::of, targets);
    Results.row(
        text,
        name,
        "%,d of %,d".formatted(runs.successfulRuns(), runs.runs()),
        runs.percentOfRuns(),
        "%,d".formatted(runs.meanEvaluations()));
  }

  private SearchRuns geneticRuns(
      Optimiser optimiser,
      Function<List<Branch>, BranchFitness> function,
      List<SyntheticTarget> targets) {
    return SearchRuns.of(optimiser, function, targets, seeds, GENETIC_BUDGET);
  }

  private static String pair(
      List<SearchRuns> both, String format, Function<SearchRuns, Object> cell) {
    return both.stream().map(cell).map(format::formatted).collect(Collectors.joining(" / "));
  }
}
