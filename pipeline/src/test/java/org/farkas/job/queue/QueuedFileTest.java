package org.farkas.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import org.farkas.base.Activity;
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

  @Test
  void otherWorkStartsWithTheCompilerOrElseAtTheEnd() {
    QueuedFile file = queue.add(1, 0);
    List<String> order = Collections.synchronizedList(new ArrayList<>());
    Semaphore stored = new Semaphore(0);

    file.whileCompiling(
        () -> {
          order.add("write");
          try (var _ = Activity.COMPILERS.start()) {
            stored.acquireUninterruptibly();
          }
          order.add("run");
        },
        () -> {
          order.add("store");
          stored.release();
        });
    file.whileCompiling(() -> order.add("no suite"), () -> order.add("store"));

    assertThat(order).containsExactly("write", "store", "run", "no suite", "store");
  }
}
