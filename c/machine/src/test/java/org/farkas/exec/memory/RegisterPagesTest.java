package org.farkas.exec.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RegisterPagesTest {
  private static final int SLOTS = 200;

  @Test
  void laterChangesLeaveEveryEarlierCopyAsItWas() {
    Random random = new Random(1);
    long[] bits = new long[SLOTS];
    Object[] references = new Object[SLOTS];
    List<Runnable> checks = new ArrayList<>();
    RegisterPages pages = RegisterPages.empty(SLOTS);
    for (int step = 0; step < 300; step++) {
      bits[random.nextInt(SLOTS)] = random.nextInt(3);
      references[random.nextInt(SLOTS)] = random.nextBoolean() ? new Object() : null;
      pages = pages.updated(bits, references);
      checks.add(check(pages, bits.clone(), references.clone()));
    }
    checks.forEach(Runnable::run);
    assertThat(pages.updated(bits, references)).isSameAs(pages);
  }

  private static Runnable check(RegisterPages pages, long[] bits, Object[] references) {
    return () -> {
      long[] ownBits = new long[SLOTS];
      Object[] ownReferences = new Object[SLOTS];
      pages.copyTo(ownBits, ownReferences);
      assertThat(ownBits).isEqualTo(bits);
      assertThat(ownReferences).isEqualTo(references);
      assertThat(pages.bits(SLOTS - 1)).isEqualTo(bits[SLOTS - 1]);
      assertThat(pages.reference(64)).isSameAs(references[64]);
    };
  }
}
