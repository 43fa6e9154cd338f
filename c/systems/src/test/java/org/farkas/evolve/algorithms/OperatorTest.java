package org.farkas.evolve.algorithms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.farkas.evolve.fitness.Branch;
import org.farkas.evolve.fitness.BranchFitness;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Gene;
import org.junit.jupiter.api.Test;

/**
 * The operators of EGAF on the thesis's example: {@code foo(i, j, k, l)} with the branches {@code i
 * > 0}, {@code x > 0 && k > 0} and {@code l > 0}, where x is j if i is positive.
 */
class OperatorTest {
  private static final List<Branch> BRANCHES =
      List.of(
          new Branch(Set.of(0), 1, 0.5),
          new Branch(Set.of(0, 1, 2), 2, 0.25),
          new Branch(Set.of(3), 1, 0.5));
  private static final InfluenceMatrix MATRIX = new InfluenceMatrix(4, BRANCHES);
  private static final BranchFitness DISTANCES = (distances, branch) -> distances[branch];

  private static Individual individual(long value, double... distances) {
    return new Individual(new long[] {value, value, value, value}, distances, DISTANCES);
  }

  @Test
  void aBranchDividesItsFitnessAmongItsGenes() {
    assertThat(MATRIX.geneFitness(individual(0, 5, 6, 7))).containsExactly(5 + 2, 2, 2, 7);
  }

  @Test
  void aGeneIsOptimalIfAllItsBranchesAreSatisfied() {
    assertThat(MATRIX.nonOptimalGenes(individual(0, 0, 6, 0))).containsExactly(0, 1, 2);
    assertThat(MATRIX.nonOptimalGenes(individual(0, 5, 0, 7))).containsExactly(0, 3);
  }

  @Test
  void adaptiveCrossoverTakesEachGeneFromTheParentInWhichItIsFitter() {
    assertThat(Crossover.adaptive(individual(1, 5, 0, 7), individual(2, 0, 6, 0), MATRIX))
        .containsExactly(2, 1, 1, 2);
  }

  @Test
  void pairwiseSelectionPrefersAComplementAndThenTheLessFit() {
    Individual first = individual(1, 0, 0, 7);
    Individual similar = individual(2, 0, 0, 1);
    Individual complement = individual(3, 1, 0, 0);
    Individual lessFitComplement = individual(4, Double.POSITIVE_INFINITY, 9, 0);
    Random random = new Random(1);

    assertThat(Selection.complement(first, List.of(similar, complement), random))
        .isSameAs(complement);
    assertThat(Selection.complement(first, List.of(complement, lessFitComplement), random))
        .isSameAs(lessFitComplement);
  }

  @Test
  void linearRankingGivesEachRankItsExpectedShare() {
    List<Individual> ranked =
        List.of(individual(1, 1, 0, 0), individual(2, 2, 0, 0), individual(3, 3, 0, 0));

    List<Individual> chosen = Selection.byRank(ranked, 30, new Random(1));

    assertThat(ranked.stream().map(each -> Collections.frequency(chosen, each)))
        .containsExactly(17, 10, 3);
  }

  @Test
  void theDistancesOfAGeneGiveTheSizesOfItsMutations() {
    NumericProblem problem =
        new NumericProblem(Collections.nCopies(4, NumericProblem.INT), _ -> new double[3]) {
          @Override
          public List<Branch> branches() {
            return BRANCHES;
          }
        };
    SearchRun run = new SearchRun(problem, DISTANCES, problem, 0, new Random(1));
    Individual parent = individual(0, 100, 5_000, 1);

    long[] steps =
        LongStream.generate(() -> Math.abs(Mutation.adaptive(0, parent, false, run)))
            .limit(10_000)
            .toArray();

    assertThat(LongStream.of(steps).filter(step -> step <= 100).count())
        .isCloseTo(6_000L, within(200L));
    assertThat(LongStream.of(steps).filter(step -> step > 5_000).count())
        .isCloseTo(1_000L, within(200L));
    assertThat(steps).doesNotContain(0L);
  }

  @Test
  void distancesThatNormalisingRoundsAwayStillRankIndividuals() {
    BranchFitness fitness = FitnessFunction.DIFFICULTY_LEVEL.of(BRANCHES);
    List<Individual> ascending =
        DoubleStream.of(1e-300, 1e-30, 1, 1e30, 1e300, Double.POSITIVE_INFINITY)
            .mapToObj(
                distance -> new Individual(new long[4], new double[] {distance, 0, 0}, fitness))
            .toList();

    assertThat(IntStream.range(1, ascending.size()))
        .allMatch(i -> ascending.get(i - 1).isFitterThan(ascending.get(i)));
  }

  @Test
  void stepsAreExactAndStopAtTheBounds() {
    Domain longs = new Domain(NumericProblem.LONG);
    Domain floats = new Domain(Gene.floating(Gene.Kind.FLOAT, -8, 8));

    assertThat(longs.plus(Long.MAX_VALUE - 5, 2)).isEqualTo(Long.MAX_VALUE - 3);
    assertThat(longs.plus(Long.MAX_VALUE - 5, 6)).isEqualTo(Long.MAX_VALUE);
    assertThat(longs.plus(Long.MIN_VALUE + 1, 0x1.8p63)).isEqualTo((1L << 62) + 1);
    assertThat(longs.difference(Long.MIN_VALUE, Long.MAX_VALUE)).isEqualTo(0x1p64);
    assertThat(floats.number(floats.stepped(floats.nearest(-2.5), 1)))
        .isEqualTo((double) Math.nextUp(-2.5f));
    assertThat(floats.number(floats.stepped(floats.nearest(-2.5), 1e18))).isEqualTo(8.0);
  }
}
