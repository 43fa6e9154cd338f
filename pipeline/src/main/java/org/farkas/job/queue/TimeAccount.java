package org.farkas.job.queue;

import java.util.IdentityHashMap;
import java.util.stream.LongStream;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * The time that some open files share. Searches get what polishing and delivery will not need. All
 * times are those of the account's clock. Safe for several threads.
 */
@NullMarked
final class TimeAccount {
  /** Polishing keeps at most this part of the time that is left when all files are open. */
  private static final double POLISHING_SHARE = 0.4;

  final Pace pace = new Pace();

  /** Real time, or the counted work of one file. */
  private final Budget clock;

  private final int processors;
  private final IdentityHashMap<Object, FileLoad> loads = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Long> deliveryStarts = new IdentityHashMap<>();

  /** By file, the estimate for work on its suite after all files are closed. */
  private final IdentityHashMap<Object, Long> afterwards = new IdentityHashMap<>();

  private long afterwardsMillis;
  private long startMillis;
  private long endMillis;

  TimeAccount(Budget clock, int processors) {
    this.clock = clock;
    this.processors = processors;
    endIn(0);
  }

  synchronized void endIn(long millis) {
    startMillis = clock.nowMillis();
    endMillis = startMillis + millis;
  }

  synchronized void extend(long millis) {
    endIn(Math.max(0, leftMillis()) + millis);
  }

  /** Advances the clock of counted work. */
  void spend(long millis) {
    clock.spend(millis * 1_000_000);
  }

  synchronized void reserve(Object file, FileLoad load) {
    loads.put(file, load);
  }

  synchronized void reserveAfterwards(Object file, long millis) {
    afterwardsMillis += millis - afterwards.getOrDefault(file, 0L);
    afterwards.put(file, millis);
  }

  synchronized void release(Object file) {
    loads.remove(file);
    deliveryStarts.remove(file);
  }

  synchronized void startDelivery(Object file) {
    deliveryStarts.put(file, clock.nowMillis());
  }

  int processors() {
    return processors;
  }

  synchronized long leftMillis() {
    return endMillis - clock.nowMillis() - pace.expectedMillis(afterwardsMillis);
  }

  /** The time until deliveries need all processors. */
  synchronized long untilDeliveryMillis() {
    return leftMillis() - deliveries().sum() / processors;
  }

  /** The time that is left for each millisecond that deliveries are expected to take. */
  synchronized double deliveryRatio() {
    return (double) Math.max(0, leftMillis())
        * processors
        / (double) Math.max(1, deliveries().sum());
  }

  /** A file's part, by its open targets, of the processor time that deliveries will not need. */
  synchronized long savedMillis(FileLoad own) {
    long open = loads.values().stream().mapToLong(FileLoad::open).sum();
    return Math.max(0, untilDeliveryMillis()) * processors * own.open() / Math.max(1, open);
  }

  private LongStream deliveries() {
    long now = clock.nowMillis();
    return loads.entrySet().stream()
        .mapToLong(
            it ->
                Math.max(
                    0,
                    pace.expectedMillis(it.getValue().deliveryMillis())
                        - now
                        + deliveryStarts.getOrDefault(it.getKey(), now)));
  }

  /**
   * The time until polishing must start. One suite is compiled on one processor.
   *
   * @param promising whether the search is worth half of the reserve for polishing
   */
  synchronized long searchMillis(boolean promising) {
    long left = Math.min(untilDeliveryMillis(), leftMillis() - deliveries().max().orElse(0));
    long most = (long) (POLISHING_SHARE * (double) Math.max(0, elapsedMillis() + left));
    return left - Math.min(most, polishingMillis() / processors) / (promising ? 2 : 1);
  }

  /** The time since the end was set. */
  synchronized long elapsedMillis() {
    return clock.nowMillis() - startMillis;
  }

  /** The time that is left for each millisecond that is reserved for polishing. */
  synchronized double polishingRatio() {
    return (double) Math.max(0, untilDeliveryMillis())
        * processors
        / (double) Math.max(1, polishingMillis());
  }

  private long polishingMillis() {
    return loads.values().stream().mapToLong(FileLoad::polishingMillis).sum();
  }
}
