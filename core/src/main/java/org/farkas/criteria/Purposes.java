package org.farkas.criteria;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What a suite needs each of its tests for, while the tests change one after the other. The suite
 * keeps all its goals as long as each change keeps the purpose of its test.
 *
 * @param <G> a goal
 */
@NullMarked
public final class Purposes<G> {
  private final Map<Integer, Set<G>> goalsByTest = new HashMap<>();
  private final Map<G, Integer> testCounts = new HashMap<>();

  /** Adds a test with the goals that it reaches, or changes them. */
  public void put(int test, Collection<? extends G> goals) {
    Set<G> now = Set.copyOf(goals);
    Set<G> before = goalsByTest.put(test, now);
    if (before != null) {
      before.forEach(goal -> testCounts.merge(goal, -1, Integer::sum));
    }
    now.forEach(goal -> testCounts.merge(goal, 1, Integer::sum));
  }

  /** The goals that only this test reaches. */
  public Set<G> of(int test) {
    return goalsByTest.getOrDefault(test, Set.of()).stream()
        .filter(goal -> testCounts.getOrDefault(goal, 0) == 1)
        .collect(Collectors.toSet());
  }
}
