package org.farkas.job.project;

import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * The processors and the time of a project run. Time is accounted in core milliseconds: a total
 * budget of one second on two cores is worth two searches of one second. Safe for several threads.
 */
@NullMarked
public final class SearchTime {
  /** The default total budget. */
  public static final long MILLIS_PER_FUNCTION = 3_000;

  /**
   * The part of a total budget in which searches may run; the rest is for writing the last suites.
   */
  private static final double SEARCH_SHARE = 0.85;

  /** A short total budget keeps this much for the suites, but at most a quarter. */
  private static final long SUITE_MILLIS = 2_500;

  /** A long one keeps no more than this. */
  private static final long MAX_SUITE_MILLIS = 90_000;

  /** A shorter time would go into starting the searches. */
  private static final long LEAST_EXTENSION_MILLIS = 5_000;

  /** The default total budget of a smaller project is that of so many functions. */
  private static final int LEAST_FUNCTIONS = 10;

  /** So long a run without a total budget does not give up a function that makes no progress. */
  private static final long PATIENCE_MILLIS = 10_000;

  private final ProjectOptions options;
  private final Budget whole;
  private volatile Budget searching;
  private final Budget patience;
  private final Semaphore cores;
  private final long totalWeight;
  private long weightLeft;
  private long millisLeft;

  /** Without a total budget: the default one, which each module extends by its functions. */
  private Budget byDefault;

  public SearchTime(ProjectOptions options, Budget whole, long totalWeight) {
    long total = options.totalMillis().orElse(0);
    long millis =
        Math.min((long) (SEARCH_SHARE * total), total - Math.min(SUITE_MILLIS, total / 4));
    millis = Math.max(millis, total - MAX_SUITE_MILLIS);
    this.options = options;
    this.whole = whole;
    this.searching =
        options.totalMillis().isPresent() && !options.deterministic() ? whole.slice(millis) : whole;
    this.byDefault = whole.slice(0);
    boolean patient = options.totalMillis().isEmpty() && !options.deterministic();
    this.patience = whole.slice(patient ? PATIENCE_MILLIS : 0);
    this.cores = new Semaphore(options.cores(), true);
    this.totalWeight = Math.max(1, totalWeight);
    this.weightLeft = this.totalWeight;
    this.millisLeft = millis * options.cores();
  }

  /** The budget of the whole run; it is cancelled when the user interrupts. */
  public Budget whole() {
    return whole;
  }

  /** A budget for one search, starting now. */
  public Budget search(long millis) {
    return options.deterministic() ? whole.ofWork(millis) : searching.slice(millis);
  }

  /** Whether the total budget is used up. */
  boolean over() {
    return searching.exhausted();
  }

  /** How long one search may take. Core time alone allows too much while other cores are idle. */
  synchronized long longestMillis() {
    if (options.deterministic()) {
      return Long.MAX_VALUE;
    }
    return (options.totalMillis().isPresent() ? searching : byDefault).remainingMillis();
  }

  /** Whether the run has been so short that a pass without progress may be followed by another. */
  boolean patient() {
    return !patience.over();
  }

  /** As {@link #take}, but a project with few functions gets as much as one function by itself. */
  public long takeForPasses(long weight, int functionsToSearch) {
    int least = (int) Math.ceil((double) LEAST_FUNCTIONS * weight / totalWeight);
    return take(weight, functionsToSearch == 0 ? 0 : Math.max(least, functionsToSearch));
  }

  /** Takes a module's share of the time, in core milliseconds. */
  public synchronized long take(long weight, int functionsToSearch) {
    if (options.totalMillis().isEmpty()) {
      long more = (long) (SEARCH_SHARE * MILLIS_PER_FUNCTION * functionsToSearch);
      byDefault = whole.slice(byDefault.remainingMillis() + more);
      return MILLIS_PER_FUNCTION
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

  /**
   * Extends a total budget if a module has got less than half of its share by weight.
   *
   * @param taken what {@link #take} has returned
   * @return the module's time, in core milliseconds
   */
  public synchronized long atLeastHalfOfShare(long weight, long taken) {
    long least = (long) (options.totalMillis().orElse(0) / 2.0 * weight / totalWeight);
    if (options.deterministic()
        || least < LEAST_EXTENSION_MILLIS
        || taken >= least * options.cores()) {
      return taken;
    }
    searching = whole.slice(Math.max(least, searching.remainingMillis()));
    return least * options.cores();
  }

  /** A module's share of a total budget by its weight, in core milliseconds; empty without one. */
  public OptionalLong shareOf(long weight) {
    double part = (double) weight / totalWeight * (options.deterministic() ? 1 : options.cores());
    return options.totalMillis().stream().map(total -> (long) (part * (double) total)).findFirst();
  }

  /** Whether a total budget leaves so long for searches, and the run is not interrupted. */
  public boolean hasLeft(long millis) {
    return !whole.cancelled() && searching.remainingMillis() >= millis;
  }

  /** Lets a module {@link #take} a share once more. */
  public synchronized void repeat(long weight) {
    weightLeft += weight;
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

  /**
   * Does some work for each item, each on a free processor. With counted work the items take turns
   * in order, because what one finds changes what the next one looks for.
   */
  public <T> void forEach(List<T> items, Consumer<T> work) {
    Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
    repeatWhile(() -> next(waiting, work), items.size());
  }

  /** Repeats a step on each free processor, until it returns false there. */
  void repeatWhile(BooleanSupplier step) {
    repeatWhile(step, Integer.MAX_VALUE);
  }

  private void repeatWhile(BooleanSupplier step, int mostThreads) {
    Runnable worker =
        () -> {
          while (!whole.cancelled() && onCore(step::getAsBoolean)) {}
        };
    int threads = options.deterministic() ? 1 : Math.min(options.cores(), mostThreads);
    try (ExecutorService pool = Executors.newCachedThreadPool()) {
      List<CompletableFuture<Void>> helpers =
          IntStream.range(1, threads)
              .mapToObj(_ -> CompletableFuture.runAsync(worker, pool))
              .toList();
      worker.run();
      helpers.forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private static <T> boolean next(Queue<T> waiting, Consumer<T> work) {
    T item = waiting.poll();
    if (item != null) {
      work.accept(item);
    }
    return item != null;
  }

  /** The time of a run without a total budget, if no function is decided early. */
  public static long defaultMillis(int functions) {
    return MILLIS_PER_FUNCTION * Math.max(LEAST_FUNCTIONS, functions);
  }
}
