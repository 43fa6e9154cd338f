package org.farkas.evolve;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DynaMosaTest {
  private static final List<Integer> SECRET = List.of(731, -402, 9_000);

  /** Goal n is the n-th of three nested equalities, which random search would not meet. */
  private static final class Nested implements Fitness<List<Integer>>, Variation<List<Integer>> {
    final Random random = new Random(1);
    final BitSet reached = new BitSet();
    boolean bredTooEarly;

    @Override
    public int goals() {
      return SECRET.size();
    }

    @Override
    public List<Integer> parents(int goal) {
      return goal == 0 ? List.of() : List.of(goal - 1);
    }

    @Override
    public List<Evaluation<List<Integer>>> evaluate(List<List<Integer>> tests, BitSet open) {
      return tests.stream().map(this::evaluate).toList();
    }

    private Evaluation<List<Integer>> evaluate(List<Integer> test) {
      BitSet covered = new BitSet();
      for (int goal = 0; goal < goals(); goal++) {
        int gap = Math.abs(test.get(goal) - SECRET.get(goal));
        if (gap > 0) {
          reached.or(covered);
          return new Evaluation<>(test, covered, Map.of(goal, (double) gap), 1);
        }
        covered.set(goal);
      }
      return new Evaluation<>(test, covered, Map.of(), 1);
    }

    @Override
    public List<Integer> create(int goal) {
      bredTooEarly |= goal > 0 && !reached.get(goal - 1);
      return random.ints(goals(), -100_000, 100_000).boxed().toList();
    }

    @Override
    public List<Integer> mutate(List<Integer> test, int goal) {
      List<Integer> changed = new ArrayList<>(test);
      changed.set(
          goal, test.get(goal) + (random.nextBoolean() ? 1 : -1) * (1 << random.nextInt(16)));
      return changed;
    }

    @Override
    public List<Integer> cross(List<Integer> first, List<Integer> second) {
      return List.of(first.get(0), second.get(1), second.get(2));
    }
  }

  @Test
  void nestedGoalsAreTakenUpOneAfterTheOther() {
    Nested problem = new Nested();
    BitSet goals = new BitSet();
    goals.set(0, SECRET.size());
    Archive<List<Integer>> archive = new Archive<>(goals, _ -> 1);
    DynaMosa<List<Integer>> search = new DynaMosa<>(problem, problem, archive, problem.random);

    for (int i = 0; i < 200; i++) {
      search.generation();
    }

    assertThat(archive.open().isEmpty()).isTrue();
    assertThat(archive.tests().get(2).test()).isEqualTo(SECRET);
    assertThat(problem.bredTooEarly).isFalse();
  }

  @Test
  void aGoalStaysOpenWhileOnlyACostlyTestCoversIt() {
    BitSet goal = BitSet.valueOf(new long[] {1});
    Archive<String> archive = new Archive<>(goal, _ -> 10);

    archive.offer(new Evaluation<>("costly", goal, Map.of(), 11));
    assertThat(archive.open()).isEqualTo(goal);
    archive.offer(new Evaluation<>("cheap", goal, Map.of(), 5));
    archive.offer(new Evaluation<>("later", goal, Map.of(), 6));

    assertThat(archive.open().isEmpty()).isTrue();
    assertThat(archive.tests().get(0).test()).isEqualTo("cheap");
  }
}
