package org.farkas.job.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalLong;
import org.farkas.base.Budget;
import org.farkas.base.Deadline;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

class QueuedFileTest {
  private final Budget whole = CountedWork.budget(10_000_000);
  private final ProjectQueue queue =
      new ProjectQueue(OptionalLong.of(1_000_000), 1, false, whole, 3);

  @Test
  void whenTheReserveIsFullOnlyACheapFileIsStillOpened() {
    queue.add(1, 0).report(new FileLoad(1, 1, 0, 1_000_000));

    assertThat(isTooLate(10_000)).isFalse();
    assertThat(isTooLate(200_000)).isTrue();
  }

  @Test
  void aSlowFileRaisesWhatTheNextOneIsExpectedToCost() {
    QueuedFile slow = queue.add(1, 100_000);
    queue.open(slow);
    work(slow, Rank.COMPILING, 600_000);
    slow.swept();

    assertThat(isTooLate(100_000)).isTrue();
    assertThat(isTooLate(50_000)).isFalse();
  }

  @Test
  void aFileThatMayWaitStopsCompilingBeforeItStopsDelivering() {
    QueuedFile file = queue.add(1, 0);
    file.allowWaiting();

    assertThatThrownBy(() -> work(file, Rank.COMPILING, 1_100_000))
        .isInstanceOf(Deadline.Passed.class);
    assertThat(work(file, Rank.DELIVERY, 300_000)).isTrue();
    assertThatThrownBy(() -> work(file, Rank.DELIVERY, 100_000))
        .isInstanceOf(Deadline.Passed.class);
    assertThat(work(queue.add(1, 0), Rank.COMPILING, 100_000)).isTrue();
  }

  @Test
  void aDetailGetsLittleTimeButSomeEvenWhenTheRunIsLate() {
    QueuedFile file = queue.add(1, 0);
    assertThat(file.forDetail().orElseThrow().remainingMillis()).isBetween(10_000L, 20_000L);
    work(file, Rank.SWEEP, 2_000_000);
    assertThat(file.forDetail().orElseThrow().remainingMillis()).isEqualTo(500);
  }

  @Test
  void theReserveForLaterWorkFollowsTheMeasuredDeliveries() {
    QueuedFile file = queue.add(1, 0);
    long before = file.spareMillis();
    file.reserveAfterwards(10_000);
    assertThat(before - file.spareMillis()).isEqualTo(10_000);

    file.report(new FileLoad(1, 1, 0, 3_000));
    file.deliver(
        () -> {
          whole.spend(9_000 * 1_000_000L);
          return true;
        });
    queue.close(file);

    assertThat(before - 9_000 - queue.add(1, 0).spareMillis()).isEqualTo(20_000);
  }

  @Test
  void theStartOfToolsDoesNotRaiseTheReserveOfOtherFiles() {
    QueuedFile first = queue.add(1, 0);
    QueuedFile other = queue.add(1, 0);
    other.report(new FileLoad(1, 1, 0, 100_000));
    long before = other.spareMillis();

    first.report(new FileLoad(1, 1, 0, 3_000));
    first.deliver(
        () -> {
          whole.spend(9_000 * 1_000_000L);
          first.excuse(6_000);
          return true;
        });
    queue.close(first);

    assertThat(before - other.spareMillis()).isEqualTo(9_000);
  }

  @Test
  void savedTimeIsDividedByOpenTargets() {
    QueuedFile hard = queue.add(1, 0);
    QueuedFile easy = queue.add(1, 0);
    hard.report(new FileLoad(10, 1, 0, 430_000));
    easy.report(new FileLoad(10, 9, 0, 430_000));

    assertThat(hard.savedMillis()).isEqualTo(90_000);
    assertThat(easy.savedMillis()).isEqualTo(10_000);
  }

  private boolean work(QueuedFile file, Rank rank, long millis) {
    return file.call(
        rank,
        () -> {
          whole.spend(millis * 1_000_000);
          Deadline.check();
          return true;
        });
  }

  private boolean isTooLate(long compileMillis) {
    QueuedFile file = queue.add(1, compileMillis);
    queue.open(file);
    boolean late = file.isTooLateToOpen();
    queue.close(file);
    return late;
  }
}
