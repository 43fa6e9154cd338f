package org.farkas.job.queue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.farkas.base.Budget;
import org.farkas.report.console.Phrases;
import org.jspecify.annotations.NullMarked;

/**
 * The one queue of a project run. Compiling and sweeping every file have priority; after that, time
 * follows yield; polishing and delivery come last, from a reserve. With counted work each file has
 * its own time instead, so that its result depends on no other file. Safe for several threads.
 */
@NullMarked
public final class ProjectQueue {
  /** The default total budget. */
  public static final long MILLIS_PER_FUNCTION = 3_000;

  /** The default total budget of a smaller project is that of so many functions. */
  private static final int LEAST_FUNCTIONS = 10;

  /** The part of the default budget in which searches may run. */
  private static final double SEARCH_SHARE = 0.85;

  /** The part of a total budget that is not kept for the reports. */
  private static final double FILES_SHARE = 0.96;

  /** The part of the processor time that early trials may take. */
  private static final double TRIAL_SHARE = 0.04;

  private static final long LEAST_GRACE_MILLIS = 30_000;

  /** So long a run without a total budget does not give up a function that makes no progress. */
  private static final long PATIENCE_MILLIS = 10_000;

  final Budget whole;
  final boolean deterministic;
  final Processors processors;

  /** Turns the estimate for compiling a file into its {@link QueuedFile#costMillis}. */
  final Pace fileCosts = new Pace();

  private final OptionalLong totalMillis;
  private final long totalWeight;
  private final long startMillis;
  private final TimeAccount shared;
  private final List<QueuedFile> files = new ArrayList<>();
  private final Set<QueuedFile> unopened = new HashSet<>();
  private final Set<QueuedFile> unswept = new HashSet<>();
  private final Set<QueuedFile> open = new HashSet<>();

  /** Files are not read much faster than they are swept. */
  private final Semaphore ahead;

  /** Whether processors are kept free for the next file. */
  private boolean opening;

  private long trialMillis;

  /**
   * Starts the time.
   *
   * @param totalMillis empty for the default budget
   * @param totalWeight of all files, also those that other machines run
   */
  public ProjectQueue(
      OptionalLong totalMillis, int cores, boolean deterministic, Budget whole, long totalWeight) {
    this.totalMillis = totalMillis;
    this.deterministic = deterministic;
    this.whole = whole;
    this.totalWeight = Math.max(1, totalWeight);
    this.startMillis = whole.nowMillis();
    this.processors = new Processors(cores, hasDeadline());
    this.ahead = new Semaphore(cores == 1 ? 1 : cores + 1);
    this.shared = new TimeAccount(whole, cores);
    shared.endIn(leftMillis());
  }

  /** The time of a run without a total budget, if no function is decided early. */
  public static long defaultMillis(int functions) {
    return MILLIS_PER_FUNCTION * Math.max(LEAST_FUNCTIONS, functions);
  }

  /**
   * Adds a file.
   *
   * @param compileMillis about how long it takes to compile the file and its suite
   */
  public synchronized QueuedFile add(long weight, long compileMillis) {
    TimeAccount account = deterministic ? new TimeAccount(whole.ofWork(0), 1) : shared;
    QueuedFile file = new QueuedFile(this, account, weight, compileMillis);
    files.add(file);
    unopened.add(file);
    return file;
  }

  /** Waits until a file may be read. */
  public void open(QueuedFile file) {
    ahead.acquireUninterruptibly();
    synchronized (this) {
      if (!opening && hasDeadline()) {
        shared.endIn(leftMillis());
      }
      unopened.remove(file);
      unswept.add(file);
      open.add(file);
      processors.expectEarlyWork(opening ? 1 : 2);
      opening = true;
    }
  }

  /**
   * Says that no file will be opened before the open ones are closed. They keep their share of the
   * time by weight.
   */
  public synchronized void stopOpening() {
    if (hasDeadline()) {
      long own = Math.max(1, weight(open));
      long spare = shared.untilDeliveryMillis() - unopenedMillis();
      long later =
          (long) ((double) spare * (double) weight(unopened) / (double) (own + weight(unopened)));
      shared.endIn(leftMillis() - unopenedMillis() - later);
    }
    processors.expectEarlyWork(opening ? -1 : 0);
    opening = false;
  }

  synchronized void swept(QueuedFile file) {
    if (unswept.remove(file)) {
      if (open.contains(file)) {
        fileCosts.add(file.compileMillis, file.costMillis());
      }
      ahead.release();
      processors.expectEarlyWork(-1);
    }
  }

  /** Says that a file needs nothing more. */
  public synchronized void close(QueuedFile file) {
    unopened.remove(file);
    open.remove(file);
    file.account.release(file);

    swept(file);
  }

  synchronized int unfinishedFiles() {
    return unopened.size() + open.size();
  }

  /** About how long it will take to compile the files that are not open yet. */
  public synchronized long unopenedMillis() {
    return shared.pace.expectedMillis(unopened.stream().mapToLong(each -> each.compileMillis).sum())
        / shared.processors();
  }

  /** About how much the files that are being opened will add to the run, beyond their reserves. */
  synchronized long unsweptMillis() {
    return unswept.stream()
            .mapToLong(
                it -> Math.max(0, fileCosts.expectedMillis(it.compileMillis) - it.costMillis()))
            .sum()
        / shared.processors();
  }

  /** The time until even the trials of finished tests are left to the next run. */
  long untilLastMillis() {
    return leftMillis() + Math.max(LEAST_GRACE_MILLIS, totalMillis.orElse(0) / 2);
  }

  /** Files done, targets decided and the time left, followed by a text. */
  public synchronized String status(String text) {
    int targets = files.stream().mapToInt(each -> each.load().targets()).sum();
    int decided = files.stream().mapToInt(each -> each.load().decided()).sum();
    List<String> parts = new ArrayList<>();
    int done = files.size() - unopened.size() - open.size();
    String all = Phrases.count(files.size(), "file");
    // The files of one queue end together, so a zero would stand for most of the run.
    parts.add(done == 0 ? all : "%d of %s done".formatted(done, all));
    if (targets > 0) {
      parts.add("%d of %d targets decided".formatted(decided, targets));
    }
    if (hasDeadline()) {
      parts.add(Math.max(0, leftMillis() / 1_000) + " s left");
    } else if (unopened.isEmpty() && shared.leftMillis() > 0 && !deterministic) {
      parts.add("up to " + shared.leftMillis() / 1_000 + " s left");
    }
    return String.join(", ", parts) + "; " + text;
  }

  /** Takes the time for an early trial, if there is any. */
  synchronized boolean grantsTrial(long millis) {
    boolean grants =
        hasDeadline()
            && (double) (trialMillis + millis)
                <= TRIAL_SHARE * shared.processors() * (double) totalMillis.getAsLong();
    trialMillis += grants ? millis : 0;
    return grants;
  }

  long toleranceMillis() {
    return totalMillis.orElse(0) / 20;
  }

  boolean isLimited() {
    return totalMillis.isPresent();
  }

  /** Whether there is a total budget in real time. */
  public boolean hasDeadline() {
    return isLimited() && !deterministic;
  }

  /** Without a deadline nothing is gained by holding back a file whose searches have ended. */
  Rank effective(Rank rank) {
    if (deterministic) {
      return Rank.COMPILING;
    }
    boolean finishes = rank == Rank.POLISHING || rank == Rank.DELIVERY;
    return !finishes ? rank : isLimited() ? Rank.POLISHING : Rank.DELIVERY;
  }

  /** Whether a pass of this length that has decided nothing may be followed by a longer one. */
  boolean isPatient(long passMillis) {
    return isLimited()
        ? passMillis * 30 < totalMillis.getAsLong()
        : !deterministic && whole.nowMillis() - startMillis < PATIENCE_MILLIS;
  }

  void allow(QueuedFile file, int functions) {
    double part = (double) file.weight / (double) totalWeight;
    long byDefault =
        functions == 0
            ? 0
            : MILLIS_PER_FUNCTION * Math.max((int) Math.ceil(LEAST_FUNCTIONS * part), functions);
    if (deterministic) {
      file.account.endIn(
          isLimited() ? (long) (part * (double) totalMillis.getAsLong()) : byDefault);
    } else if (!isLimited()) {
      shared.extend((long) (SEARCH_SHARE * (double) byDefault));
    }
  }

  /** A file's part of the processor time that is left for searches. */
  synchronized long searchShare(QueuedFile file) {
    if (deterministic) {
      return file.account.searchMillis(true);
    }
    long millis = shared.searchMillis(true) - (opening ? unopenedMillis() : 0);
    long all = weight(unswept.contains(file) ? unswept : open) + (opening ? weight(unopened) : 0);
    return (long)
        ((double) millis
            * shared.processors()
            * (double) file.weight
            / (double) Math.max(file.weight + 1, all));
  }

  /** A file's part of all processor time of a total budget, by its weight. */
  long shareMillis(QueuedFile file) {
    double part =
        Math.min(1, file.account.processors() * (double) file.weight / (double) totalWeight);
    return (long) (part * (double) totalMillis.orElse(0));
  }

  private long leftMillis() {
    return (long) (FILES_SHARE * (double) totalMillis.orElse(0))
        - (whole.nowMillis() - startMillis);
  }

  private static long weight(Set<QueuedFile> some) {
    return some.stream().mapToLong(each -> each.weight).sum();
  }
}
