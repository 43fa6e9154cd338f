package org.farkas.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ReachableTest {
  @Test
  void givesEachNodeOfACycleOnceAndTheNearestFirst() {
    Map<Integer, List<Integer>> edges = Map.of(1, List.of(2, 3), 2, List.of(4, 1), 5, List.of(1));
    assertThat(Reachable.from(1, node -> edges.getOrDefault(node, List.of())))
        .containsExactly(1, 2, 3, 4);
  }
}
