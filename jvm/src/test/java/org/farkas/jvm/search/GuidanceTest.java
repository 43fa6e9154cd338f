package org.farkas.jvm.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.evolve.Variation;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.relaxed.Parameter;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.trial.Javac;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chain fitness and the hybrid operators, on the nest of branches from the thesis. */
class GuidanceTest {
  @TempDir static Path folder;
  private static ClassPath classPath;
  private static Catalog catalog;
  private static Goals goals;

  private final Budget budget = CountedWork.budget(10_000);
  private final ModelBank models = new ModelBank(catalog, goals, budget);
  private final GuidedChoices choices = new GuidedChoices(catalog, new Random(1));
  private final int outer = goal("== arg3");
  private final int middle = goal("> 0");
  private final int inner = goal("== 10");

  @BeforeAll
  static void compile() throws IOException {
    String source =
        """
        class Nest {
          int nest(int arg1, int arg2, int arg3) {
            if (arg2 == arg3) { if (arg2 > 0) { if (arg1 == 10) return hidden(arg1); } }
            return 0;
          }
          private int hidden(int n) { return n == 99 ? 1 : 0; }
        }
        """;
    Javac.Output output = Javac.compile(Map.of("Nest.java", source), List.of(), List.of(), 8);
    Files.write(folder.resolve("Nest.class"), output.classes().get("Nest"));
    classPath = new ClassPath(List.of(folder));
    catalog = new Catalog(new ClassUnit(classPath, "Nest"));
    goals = new Goals(catalog, false);
  }

  @AfterAll
  static void close() {
    classPath.close();
  }

  private static int goal(String ending) {
    return goals.targets().stream()
        .filter(each -> goals.ofUnit(each).orElseThrow().text().endsWith(ending))
        .findFirst()
        .orElseThrow();
  }

  private Candidate call(long... values) {
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, Sequence.EMPTY, 0);
    builder.call(catalog.entryPoints().nearest(goals.method(inner)).getFirst(), true);
    Map<Parameter, Long> arguments = new HashMap<>();
    models.model(inner).parameters().forEach(each -> arguments.put(each, values[each.index()]));
    return new Candidate(
        DirectCall.last(catalog, builder.sequence(), goals.method(inner))
            .orElseThrow()
            .with(arguments),
        null);
  }

  private static List<Object> arguments(Candidate test) {
    return test.sequence().steps().getLast().arguments().stream()
        .skip(1)
        .map(each -> ((Value.Literal) each).value())
        .toList();
  }

  private double fitness(FitnessFunction function, Candidate test, Map<Integer, Double> measured) {
    ChainFitness chains = new ChainFitness(goals, models, function, budget);
    chains.aimAt(goals.targets());
    return chains.of(test.sequence(), measured).get(inner);
  }

  private boolean prefersTheHardestBranch(FitnessFunction function) {
    return fitness(function, call(10, -30, 60), Map.of(outer, 91.0))
        < fitness(function, call(30, -20, -20), Map.of(outer, 0.0, middle, 21.0));
  }

  @Test
  void hardnessPrefersATestThatSatisfiesTheHardestBranchWithoutReachingIt() {
    assertThat(prefersTheHardestBranch(FitnessFunction.APPROACH_LEVEL)).isFalse();
    assertThat(prefersTheHardestBranch(FitnessFunction.DIFFICULTY_COEFFICIENT)).isTrue();
    assertThat(prefersTheHardestBranch(FitnessFunction.DIFFICULTY_LEVEL)).isTrue();
  }

  @Test
  void theModelDoesNotSatisfyAConditionThatTheRunShouldHaveReached() {
    FitnessFunction function = FitnessFunction.DIFFICULTY_LEVEL;
    assertThat(fitness(function, call(10, 5, 5), Map.of(outer, 0.0, middle, 0.0)))
        .isGreaterThan(
            fitness(function, call(9, 5, 5), Map.of(outer, 0.0, middle, 0.0, inner, 2.0)));
  }

  @Test
  void largeDistancesStillDiffer() {
    FitnessFunction function = FitnessFunction.DIFFICULTY_LEVEL;
    assertThat(fitness(function, call(10, 5, 0), Map.of(outer, 2e9)))
        .isLessThan(fitness(function, call(10, 5, 0), Map.of(outer, 2e9 + 1)));
  }

  /** A hybrid whose own variation always gives the same test. */
  private HybridVariation hybrid(Hybrid hybrid, int patience, Candidate plain) {
    Variation<Candidate> constant =
        new Variation<>() {
          @Override
          public Candidate create(int goal) {
            return plain;
          }

          @Override
          public Candidate mutate(Candidate test, int goal) {
            return plain;
          }

          @Override
          public Candidate cross(Candidate first, Candidate second) {
            return plain;
          }
        };
    return new HybridVariation(constant, hybrid, patience, models, choices, budget);
  }

  @Test
  void onlyCpgSuppliesThePopulationAndRestarts() {
    Candidate plain = call(-4, 7, 8);
    HybridVariation cpg = hybrid(Hybrid.CPG, 0, plain);
    assertThat(cpg.population(inner))
        .map(GuidanceTest::arguments)
        .containsExactly(List.of(10, 1, 1));
    assertThat(Stream.generate(() -> cpg.create(inner)).limit(200).map(GuidanceTest::arguments))
        .filteredOn(each -> !each.equals(arguments(plain)))
        .hasSizeBetween(2, 5)
        .allMatch(each -> each.get(0).equals(10) && each.get(1).equals(each.get(2)));
    assertThat(cpg.mutate(plain, inner)).isEqualTo(plain);
    assertThat(hybrid(Hybrid.CEO, 0, plain).population(inner)).containsExactly(plain);
  }

  @Test
  void ceoSolvesForOneArgumentOnceAGoalHasStalled() {
    Candidate plain = call(10, 123_456, 8);
    HybridVariation ceo = hybrid(Hybrid.CEO, 50, plain);
    List<List<Object>> offspring =
        IntStream.range(0, 1_000).mapToObj(_ -> arguments(ceo.mutate(plain, inner))).toList();
    assertThat(offspring.subList(0, 49)).containsOnly(arguments(plain));
    assertThat(offspring).contains(List.of(10, 123_456, 123_456), List.of(10, 8, 8));
  }

  @Test
  void aPrivateMethodGetsNoQuery() {
    Candidate plain = call(-4, 7, 8);
    assertThat(hybrid(Hybrid.BOTH, 0, plain).population(goal("== 99"))).containsExactly(plain);
  }
}
