package org.farkas.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

/** The order and the lengths of searches, on a clock that only the searches advance. */
class SearchPassesTest {
  private final Budget whole = CountedWork.budget(10_000_000);
  private final List<String> log = Collections.synchronizedList(new ArrayList<>());

  /** Uses all the time of a pass, and decides so many targets in each. */
  private final class Slow implements SearchPasses.Unit {
    private final String name;
    private final int yield;
    private final List<Long> lengths = new ArrayList<>();
    private List<Target> wanted;
    private boolean swept;

    Slow(String name, int targets, int yield) {
      this.name = name;
      this.yield = yield;
      this.wanted =
          IntStream.range(0, targets)
              .mapToObj(
                  i ->
                      new Target(
                          name + i,
                          Target.Kind.DECISION,
                          SourceSpan.UNKNOWN,
                          "",
                          "true",
                          new Label.DecisionOutcome(i, true),
                          name))
              .toList();
    }

    @Override
    public List<Target> wanted() {
      return wanted;
    }

    @Override
    public boolean isCoveredByOthers(Target target) {
      return false;
    }

    @Override
    public boolean untried() {
      return !swept;
    }

    @Override
    public int passes() {
      return lengths.size();
    }

    @Override
    public OptionalLong fixedMillis() {
      return OptionalLong.empty();
    }

    @Override
    public void sweep(Budget budget) {
      swept = true;
      log.add("sweep " + name);
    }

    @Override
    public void stalled() {
      log.add("stalled " + name);
    }

    @Override
    public void search(Budget budget, int workers) {
      log.add("pass " + name);
      // As during a real pass, the threads of the other files get time to ask for theirs.
      LockSupport.parkNanos(20_000_000);
      lengths.add(budget.remainingMillis());
      budget.spend(budget.remainingMillis() * 1_000_000);
      wanted = wanted.subList(Math.min(this.yield, wanted.size()), wanted.size());
    }
  }

  private List<Long> passesByDefault(int targets, int yield, int files) {
    QueuedFile file = new ProjectQueue(OptionalLong.empty(), 1, true, whole, files).add(1, 0);
    Slow unit = new Slow("f", targets, yield);
    file.allow(1);
    new SearchPasses(file).run(List.of(unit), List.of());
    return unit.lengths;
  }

  private ProjectQueue queueOf(long totalMillis, int files) {
    return new ProjectQueue(OptionalLong.of(totalMillis), 1, false, whole, files);
  }

  /** Each unit is a file with a thread of its own, as in a project run. */
  private void runProject(long totalMillis, Slow... units) {
    ProjectQueue queue = queueOf(totalMillis, units.length);
    List<QueuedFile> files = Stream.of(units).map(_ -> queue.add(1, 0)).toList();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int i = 0; i < units.length; i++) {
        SearchPasses passes = new SearchPasses(files.get(i));
        List<Slow> own = List.of(units[i]);
        queue.open(files.get(i));
        threads.execute(() -> passes.run(own, List.of()));
      }
      queue.stopOpening();
    }
  }

  @Test
  void theOnlyFunctionOfAProjectGetsThirtySecondsWhileItMakesProgress() {
    assertThat(passesByDefault(5, 1, 1)).containsExactly(800L, 2_400L, 7_200L, 19_600L);
    assertThat(passesByDefault(5, 0, 1)).containsExactly(800L, 2_400L);
  }

  @Test
  void oneOfManyFunctionsGetsThreeSeconds() {
    assertThat(passesByDefault(5, 1, 50)).containsExactly(800L, 2_200L);
  }

  @Test
  void aFunctionWithManyTargetsGetsLongerPasses() {
    assertThat(passesByDefault(500, 1, 1)).startsWith(5_000L, 15_000L);
  }

  @Test
  void everyFileIsSweptBeforeAnyGetsAPass() {
    runProject(10_000, new Slow("a", 50, 5), new Slow("b", 5, 0), new Slow("c", 5, 0));

    assertThat(log).startsWith("sweep a", "sweep b", "sweep c").contains("pass a");
  }

  @Test
  void aSecondProcessorRunsShortPassesWhileAFileIsRead() {
    ProjectQueue queue = new ProjectQueue(OptionalLong.of(100_000), 2, false, whole, 2);
    QueuedFile swept = queue.add(1, 0);
    QueuedFile read = queue.add(1, 0);
    Slow unit = new Slow("f", 500, 250);
    queue.open(swept);
    queue.open(read);

    read.call(
        Rank.COMPILING,
        () ->
            CompletableFuture.runAsync(() -> new SearchPasses(swept).run(List.of(unit), List.of()))
                .orTimeout(1, TimeUnit.MINUTES)
                .join());

    assertThat(unit.lengths).containsExactly(2_000L, 2_000L);
  }

  @Test
  void aFunctionIsSweptEvenWithoutTime() {
    runProject(1, new Slow("a", 5, 1), new Slow("b", 5, 1));

    assertThat(log).containsExactly("sweep a", "sweep b");
  }

  @Test
  void timeGoesWhereTargetsAreDecided() {
    Slow barren = new Slow("barren", 40, 0);
    Slow fertile = new Slow("fertile", 40, 10);

    new SearchPasses(queueOf(4_000, 1).add(1, 0)).run(List.of(barren, fertile), List.of());

    assertThat(log).containsSequence("pass barren", "pass fertile", "pass fertile");
  }

  @Test
  void searchesLeaveTheTimeForPolishingAndDelivery() {
    QueuedFile file = queueOf(100_000, 1).add(1, 0);
    file.report(new FileLoad(50, 7, 10_000, 20_000));

    new SearchPasses(file).run(List.of(new Slow("f", 50, 1)), List.of());

    assertThat(file.polishingMillis(1)).isBetween(9_900L, 10_100L);
    assertThat(file.status("f")).isEqualTo("1 file, 7 of 50 targets decided, 30 s left; f");
  }

  @Test
  void filesThatDoNotFitInMemoryKeepTheirShareOfTheTime() {
    ProjectQueue queue = queueOf(100_000, 4);
    QueuedFile first = queue.add(1, 0);
    QueuedFile later = queue.add(3, 0);

    queue.open(first);
    queue.stopOpening();
    new SearchPasses(first).run(List.of(new Slow("f", 50, 1)), List.of());
    queue.close(first);
    queue.open(later);

    assertThat(later.spareMillis()).isEqualTo(72_000);
  }

  @Test
  void aHelperIsCalledDirectlyAfterTheFirstPassOfItsCaller() {
    new SearchPasses(queueOf(100_000, 1).add(1, 0))
        .run(List.of(new Slow("caller", 5, 0)), List.of(new Slow("helper", 5, 5)));

    assertThat(log).startsWith("sweep caller", "pass caller", "sweep helper", "pass helper");
  }

  /**
   * The real queue from the first sweep to the last delivery, with compilers three times as slow.
   */
  @Test
  void aRunOnASlowMachineEndsOnTime() {
    ProjectQueue queue = queueOf(180_000, 3);
    List<QueuedFile> files = Stream.generate(() -> queue.add(1, 0)).limit(3).toList();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (QueuedFile file : files) {
        queue.open(file);
        threads.execute(
            () -> {
              file.report(new FileLoad(500, 0, 0, 10_000));
              new SearchPasses(file)
                  .run(
                      List.of(new Slow("f", 500, 1)),
                      List.of(),
                      () -> file.tryEarly(6_000, () -> spend(18_000)));
              file.deliver(() -> spend(30_000));
              queue.close(file);
            });
      }
      queue.stopOpening();
    }

    assertThat(whole.elapsedMillis()).isBetween(170_000L, 207_000L);
  }

  private long spend(long millis) {
    whole.spend(millis * 1_000_000);
    return millis;
  }

  @Test
  void aSearchThatEndsWithTimeLeftHasStalled() {
    passesByDefault(5, 1, 1);
    assertThat(log).doesNotContain("stalled f");

    passesByDefault(5, 0, 1);
    assertThat(log).endsWith("stalled f");
  }
}
