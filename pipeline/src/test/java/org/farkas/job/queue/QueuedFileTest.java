package org.farkas.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.farkas.base.Budget;
import org.junit.jupiter.api.Test;

class QueuedFileTest {
  private final ProjectQueue queue =
      new ProjectQueue(OptionalLong.of(1_000_000), 1, false, Budget.ofMillis(Long.MAX_VALUE), 3);

  @Test
  void whenTheReserveIsFullOnlyACheapFileIsStillOpened() {
    queue.add(1, 0).report(new FileLoad(1, 1, 0, 1_000_000));

    assertThat(queue.add(1, 10_000).isTooLateToOpen()).isFalse();
    assertThat(queue.add(1, 200_000).isTooLateToOpen()).isTrue();
  }
}
