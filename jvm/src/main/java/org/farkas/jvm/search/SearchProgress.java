package org.farkas.jvm.search;

import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.farkas.base.DebugLog;
import org.farkas.evolve.Archive;
import org.farkas.jvm.relaxed.DeadBranches;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Follows the open goals of a search, and decides when it gives up. */
@NullMarked
final class SearchProgress {
  /**
   * The search gives up after this many runs without progress for each open target, and one more.
   */
  private static final int RUNS_PER_OPEN_TARGET = 15_000;

  /** Runs for the goals that only improve the suite. */
  private static final int RUNS_PER_EXTRA_GOAL = 300;

  private final Goals goals;
  private final Archive<Candidate> archive;
  private final ClassFitness fitness;
  private final DeadBranches dead;
  private Progress display;
  private int lastOpen = -1;
  private long runsAtProgress;

  SearchProgress(
      Goals goals,
      Archive<Candidate> archive,
      ClassFitness fitness,
      DeadBranches dead,
      Progress display) {
    this.goals = goals;
    this.archive = archive;
    this.fitness = fitness;
    this.dead = dead;
    this.display = display;
  }

  /** Shows its counts there from now on. */
  void reportTo(Progress other) {
    display = other;
  }

  long runsSinceProgress() {
    return fitness.runs() - runsAtProgress;
  }

  BitSet openTargets() {
    BitSet open = (BitSet) archive.open().clone();
    open.and(goals.targets());
    return open;
  }

  List<Sequence> tests() {
    Set<Sequence> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    return archive.tests().values().stream()
        .map(it -> it.test().sequence())
        .filter(seen::add)
        .toList();
  }

  /** Notes any progress, and says whether the search should end. */
  boolean isDone() {
    int all = archive.open().cardinality();
    if (all != lastOpen) {
      lastOpen = all;
      runsAtProgress = fitness.runs();
      DebugLog.log("%d goals are open after %d runs", all, runsAtProgress);
      int covered = (int) goals.targets().stream().filter(archive.tests()::containsKey).count();
      display.changed(
          covered,
          dead.proved().size(),
          goals.targets().cardinality() - covered - dead.proved().size(),
          tests().size());
    }
    int targets = openTargets().cardinality();
    long patience =
        targets == 0 ? RUNS_PER_EXTRA_GOAL * (long) all : RUNS_PER_OPEN_TARGET * (targets + 1L);
    return all == 0 || runsSinceProgress() > patience;
  }
}
