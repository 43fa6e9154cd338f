package org.farkas.job.project;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.job.queue.ProjectQueue;
import org.jspecify.annotations.NullMarked;

/**
 * Divides the time of a run among the functions and classes that the user names. Time is accounted
 * in core milliseconds: a total budget of one second on two cores is worth two searches of one
 * second. Safe for several threads.
 */
@NullMarked
public final class SearchTime {

  /**
   * The part of a total budget in which searches may run; the rest is for writing the last suites.
   */
  private static final double SEARCH_SHARE = 0.85;

  /** A short total budget keeps this much for the suites, but at most a quarter. */
  private static final long SUITE_MILLIS = 2_500;

  /** A long one keeps no more than this. */
  private static final long MAX_SUITE_MILLIS = 90_000;

  private final ProjectOptions options;
  private final Budget whole;
  private final Budget searching;
  private final Semaphore cores;
  private final long totalWeight;
  private long weightLeft;
  private long millisLeft;

  public SearchTime(ProjectOptions options, Budget whole, long totalWeight) {
    long total = options.totalMillis().orElse(0);
    long millis =
        Math.min((long) (SEARCH_SHARE * total), total - Math.min(SUITE_MILLIS, total / 4));
    millis = Math.max(millis, total - MAX_SUITE_MILLIS);
    this.options = options;
    this.whole = whole;
    this.searching =
        options.totalMillis().isPresent() && !options.deterministic() ? whole.slice(millis) : whole;

    this.cores = new Semaphore(options.cores(), true);
    this.totalWeight = Math.max(1, totalWeight);
    this.weightLeft = this.totalWeight;
    this.millisLeft = millis * options.cores();
  }

  /** The budget of the whole run; it is cancelled when the user interrupts. */
  public Budget whole() {
    return whole;
  }

  /** How long one search may take. Core time alone allows too much while other cores are idle. */
  long longestMillis() {
    return options.deterministic() ? Long.MAX_VALUE : searching.remainingMillis();
  }

  /** Takes a module's share of the time, in core milliseconds. */
  public synchronized long take(long weight, int functionsToSearch) {
    if (options.totalMillis().isEmpty()) {
      return ProjectQueue.MILLIS_PER_FUNCTION
          * functionsToSearch
          * (options.deterministic() ? 1 : options.cores());
    }
    if (options.deterministic()) {
      return (long) ((double) options.totalMillis().getAsLong() * weight / totalWeight);
    }
    long available = Math.clamp(millisLeft, 0, searching.remainingMillis() * options.cores());
    long share = (long) ((double) available * weight / Math.max(weight + 1, weightLeft));
    weightLeft -= weight;
    millisLeft -= share;
    return share;
  }

  /** Leaves time that a module did not need to the later ones. */
  public synchronized void giveBack(long millis) {
    millisLeft += millis;
  }

  /** Does work that needs one processor, when one is free. */
  public <T> T onCore(Supplier<T> work) {
    cores.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      cores.release();
    }
  }
}
