package org.farkas.evolve.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The worked examples of Sakti (2014): the nest {@code y == z}, {@code y > 0}, {@code x == 10}. */
class FitnessFunctionTest {
  private static final List<Branch> NEST =
      List.of(
          new Branch(Set.of(1, 2), 2, 1 / 200.0),
          new Branch(Set.of(1), 1, 0.5),
          new Branch(Set.of(0), 1, 1 / 200.0));

  private static double[] distances(int x, int y, int z) {
    return new double[] {Math.abs(y - z), Math.max(0, 1 - y), Math.abs(x - 10)};
  }

  @Test
  void difficultyCoefficientsAndLevelsRankTheBranches() {
    assertThat(NEST.stream().mapToDouble(Branch::difficulty).toArray())
        .containsExactly(new double[] {60.95, 106, 110.95}, within(1e-9));
    assertThat(FitnessFunction.levels(NEST, false)).containsExactly(3, 4, 8);
    assertThat(FitnessFunction.levels(NEST, true)).containsExactly(3, 7, 15);
  }

  /** The first three rows are printed, to within 0.0002; the others follow from the formulas. */
  @ParameterizedTest
  @CsvSource({
    "APPROACH_LEVEL, 3.9890, 2.9545",
    "SYMBOLICALLY_ENHANCED, 1.9577, 1.9068",
    "DIFFICULTY_COEFFICIENT, 162.9677, 206.8485",
    "SYMBOLIC_WITH_LEVELS, 4.9045, 2.8615",
    "DIFFICULTY_LEVEL, 8.9578, 13.9069",
    "LEXICOGRAPHIC, 11.9578, 23.9069",
    "ROYAL_ROAD, 8.9995, 13.9991",
    "SYMBOLIC_SCALED, 1.9995, 1.9991",
    "FLAT_LEVEL, 7.9578, 7.9069",
    "FLAT_ROYAL_ROAD, 7.9995, 7.9991"
  })
  void twoCandidatesHaveTheirWorkedFitness(FitnessFunction function, double first, double second) {
    BranchFitness fitness = function.of(NEST);

    assertThat(fitness.total(distances(10, -30, 60))).isCloseTo(first, within(2e-4));
    assertThat(fitness.total(distances(30, -20, -20))).isCloseTo(second, within(2e-4));
  }

  @Test
  void onlyTheLexicographicFormAlwaysPrefersToSatisfyTheHardestBranch() {
    double[] easierOnesFail = {1e9, 1e9, 0};
    double[] hardestFails = {0, 0, 1};
    BranchFitness printed = FitnessFunction.DIFFICULTY_LEVEL.of(NEST);
    BranchFitness corrected = FitnessFunction.LEXICOGRAPHIC.of(NEST);

    assertThat(printed.total(easierOnesFail)).isCloseTo(9, within(1e-6));
    assertThat(printed.total(hardestFails)).isEqualTo(8.5);
    assertThat(corrected.total(easierOnesFail)).isLessThan(corrected.total(hardestFails));
  }

  /** The last row is printed as level 1 and distance 5, but its sides make no triangle. */
  @ParameterizedTest
  @CsvSource({"5, 3, 2, 2.5", "1, 1, 2, 2.5", "3, 3, 2, 1.5", "4, 4, 7, 1.75", "6, 4, 1, 2.6667"})
  void theApproachLevelLeadsToAnEquilateralTriangle(int a, int b, int c, double expected) {
    int[] sides = {a, b, c};
    Arrays.sort(sides);
    double[] distances = {Math.max(0, sides[2] - sides[0] - sides[1] + 1), sides[2] - sides[0]};
    List<Branch> branches = Collections.nCopies(2, new Branch(Set.of(0, 1, 2), 3, 0.5));

    assertThat(FitnessFunction.APPROACH_LEVEL.of(branches).total(distances))
        .isCloseTo(expected, within(1e-4));
  }

  @ParameterizedTest
  @EnumSource(FitnessFunction.class)
  void onlyAHitHasFitnessZeroAndNoFitnessIsInfinite(FitnessFunction function) {
    double[] unknown = new double[2_000];
    Arrays.fill(unknown, Double.POSITIVE_INFINITY);

    assertThat(function.of(NEST).total(distances(10, 5, 5))).isZero();
    assertThat(function.of(NEST).total(new double[] {0, Double.MIN_VALUE, 0})).isPositive();
    assertThat(function.of(Collections.nCopies(unknown.length, NEST.getFirst())).total(unknown))
        .isPositive()
        .isFinite();
  }
}
