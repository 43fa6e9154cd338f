package org.farkas.evolve.algorithms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Optimiser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AlternatingVariableMethodTest {
  @ParameterizedTest
  @EnumSource(NumericTarget.class)
  void itHitsTargetsThatRandomInputsMiss(NumericTarget target) {
    for (FitnessFunction fitness :
        List.of(FitnessFunction.APPROACH_LEVEL, FitnessFunction.DIFFICULTY_LEVEL)) {
      for (int seed = 1; seed <= 3; seed++) {
        NumericProblem problem = target.create();

        Optimiser.Result result = problem.search(Algorithm.AVM, fitness, 60_000, seed);

        assertThat(problem.isHitBy(result.best())).as("%s, seed %d", fitness, seed).isTrue();
        assertThat(result.hit()).isTrue();
      }
    }
  }
}
