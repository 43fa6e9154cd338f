package org.farkas.evolve.algorithms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.evolve.algorithms.NumericProblem.DOUBLE;
import static org.farkas.evolve.algorithms.NumericProblem.FLOAT;
import static org.farkas.evolve.algorithms.NumericProblem.INT;
import static org.farkas.evolve.algorithms.NumericProblem.LONG;
import static org.farkas.evolve.algorithms.NumericProblem.all;
import static org.farkas.evolve.algorithms.NumericProblem.less;
import static org.farkas.evolve.algorithms.NumericProblem.numeric;
import static org.farkas.evolve.algorithms.NumericProblem.same;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Gene;
import org.farkas.evolve.fitness.Optimiser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What every algorithm promises. */
class AlgorithmTest {
  private static final double UNKNOWN = Double.POSITIVE_INFINITY;

  private static Optimiser.Result search(Algorithm algorithm, NumericProblem problem, long budget) {
    return problem.search(algorithm, FitnessFunction.ROYAL_ROAD, budget, 1);
  }

  private static void assertHits(Algorithm algorithm, NumericProblem problem) {
    Optimiser.Result result = search(algorithm, problem, 150_000);
    assertThat(problem.isHitBy(result.best())).isTrue();
    assertThat(result.hit()).isTrue();
    assertThat(result.evaluations()).isEqualTo(problem.evaluations).isLessThan(150_000);
  }

  /** No candidate hits it, and its distances draw the genes towards their bounds. */
  private static NumericProblem impossible() {
    List<Gene> genes =
        List.of(
            LONG,
            LONG,
            FLOAT,
            Gene.floating(Gene.Kind.DOUBLE, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY),
            Gene.floating(Gene.Kind.FLOAT, 0.25, 0.5),
            Gene.integer(7, 7));
    return numeric(
        genes,
        x ->
            all(
                less(1e19, x[0]),
                less(x[1], -1e19),
                less(1e39, x[2]),
                less(1 / x[3], x[4] - x[5])));
  }

  @Test
  void annealingMeetsEqualitiesOfWholeIntsLongBeforeItWouldHaveCooled() {
    NumericProblem problem =
        new NumericProblem(
            List.of(INT, INT, INT), x -> all(same(x[0], x[1] + 7_000), same(x[2], 90_210)));

    assertHits(Algorithm.ANNEALING, problem);

    assertThat(problem.evaluations).isLessThan(6_000);
  }

  @Test
  void labelsAreTheValuesOfTheOption() {
    assertThat(Arrays.stream(Algorithm.values()).map(Algorithm::label))
        .containsExactly("annealing", "ea", "dcs-et", "egaf", "avm");
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void itHitsBandsOfFloatsAndDoubles(Algorithm algorithm) {
    assertHits(
        algorithm,
        numeric(
            List.of(FLOAT, DOUBLE),
            x -> all(less(Math.abs(x[0] * x[0] - 120), 0.01), less(Math.abs(x[1] + 4321), 0.01))));
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void itHitsAnEqualityOf64Bits(Algorithm algorithm) {
    assertHits(
        algorithm,
        new NumericProblem(List.of(LONG), x -> all(same(x[0], Long.MAX_VALUE - 987_654_321))));
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void itSearchesOnlyTheGenesThatInfluenceABranch(Algorithm algorithm) {
    assertHits(
        algorithm,
        new NumericProblem(Collections.nCopies(300, INT), x -> all(same(x[211], 123_456))) {
          @Override
          public List<Branch> branches() {
            return List.of(new Branch(Set.of(211), 1, 0));
          }
        });
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void itPassesDistancesThatAreUnknownAtFirst(Algorithm algorithm) {
    assertHits(
        algorithm,
        new NumericProblem(
            List.of(INT, Gene.integer(0, 9_999)),
            x -> all(same(x[0] / 1000, 4711), x[0] / 1000 == 4711 ? same(x[1], 815) : UNKNOWN)));
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void itStaysInTheDomainsAndNearItsBudgetAndRunsBatches(Algorithm algorithm) {
    NumericProblem problem = impossible();

    Optimiser.Result result = search(algorithm, problem, 5_000);

    assertThat(result.hit()).isFalse();
    assertThat(result.evaluations()).isEqualTo(problem.evaluations).isBetween(5_000L, 5_300L);
    assertThat(problem.batches).isLessThan(400);
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void theSameRandomNumbersGiveTheSameSearch(Algorithm algorithm) {
    Optimiser.Result first = search(algorithm, NumericTarget.NARROW_HEADING.create(), 1_000);
    Optimiser.Result second = search(algorithm, NumericTarget.NARROW_HEADING.create(), 1_000);

    assertThat(second.best()).isEqualTo(first.best());
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void itRunsNothingOnceTheProblemIsExhausted(Algorithm algorithm) {
    for (int allowed : List.of(0, 3)) {
      NumericProblem problem =
          new NumericProblem(List.of(INT, INT), _ -> all(UNKNOWN)) {
            @Override
            public boolean exhausted() {
              return batches >= allowed;
            }
          };

      Optimiser.Result result = search(algorithm, problem, Long.MAX_VALUE);

      assertThat(problem.batches).isEqualTo(allowed);
      assertThat(result.best()).hasSize(2);
      assertThat(result.hit()).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void aProblemWithoutGenesTakesOneBatch(Algorithm algorithm) {
    NumericProblem problem = new NumericProblem(List.of(), _ -> all(1));

    assertThat(search(algorithm, problem, Long.MAX_VALUE).hit()).isFalse();
    assertThat(problem.batches).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void itAsksTheSolverRarelyAndUsesItsAnswer(Algorithm algorithm) {
    long needle = 0x5eed_1234_abcdL;
    AtomicInteger calls = new AtomicInteger();
    NumericProblem problem =
        new NumericProblem(List.of(LONG), x -> all(x[0] == needle ? 0 : 1)) {
          @Override
          public Optional<long[]> solved(long[] candidate, int gene) {
            return calls.incrementAndGet() < 2
                ? Optional.empty()
                : Optional.of(new long[] {needle});
          }
        };

    assertHits(algorithm, problem);
    assertThat(problem.evaluations).isBetween(10_000L, 15_000L);
  }
}
