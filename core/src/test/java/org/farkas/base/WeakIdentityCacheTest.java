package org.farkas.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WeakIdentityCacheTest {
  @Test
  void computesOnceForEachObjectEvenIfTwoAreEqual() {
    AtomicInteger calls = new AtomicInteger();
    WeakIdentityCache<List<String>, Integer> cache =
        new WeakIdentityCache<>(_ -> calls.incrementAndGet());
    List<String> one = new ArrayList<>();
    List<String> equal = new ArrayList<>();

    assertThat(List.of(cache.get(one), cache.get(equal), cache.get(one))).containsExactly(1, 2, 1);
  }
}
