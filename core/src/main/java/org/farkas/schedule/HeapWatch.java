package org.farkas.schedule;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tells when what is really in use leaves next to no room in the heap. From then on, collections
 * take nearly all the time long before memory runs out.
 */
public final class HeapWatch {
  private static final double NEARLY_FULL = 0.9;

  private static final double CROWDED = 0.35;

  private final Supplier<Optional<MemoryUsage>> afterCollection;
  private long seenBytes = -1;

  public HeapWatch() {
    this(HeapWatch::ofLongLived);
  }

  /**
   * @param afterCollection what was in use after the last collection of all that lives long
   */
  public HeapWatch(Supplier<Optional<MemoryUsage>> afterCollection) {
    this.afterCollection = afterCollection;
  }

  /** The part of the heap where objects live long, if the collector has one that is measured. */
  static Optional<MemoryUsage> ofLongLived() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
        .filter(MemoryPoolMXBean::isCollectionUsageThresholdSupported)
        .map(MemoryPoolMXBean::getCollectionUsage)
        .findFirst();
  }

  /** Whether so much of the heap stays in use that no further file should be opened. */
  public static boolean isCrowded() {
    if (usedShare() < 1.5 * CROWDED) {
      return false;
    }
    System.gc();
    return usedShare() > CROWDED;
  }

  private static double usedShare() {
    Runtime heap = Runtime.getRuntime();
    return (double) (heap.totalMemory() - heap.freeMemory()) / heap.maxMemory();
  }

  /** Whether a collection since the last call left next to no room. */
  synchronized boolean nearlyFull() {
    Optional<MemoryUsage> usage = afterCollection.get().filter(each -> each.getMax() > 0);
    long used = usage.map(MemoryUsage::getUsed).orElse(0L);
    boolean again = used != seenBytes; // the same number is that of the same collection
    seenBytes = used;
    return again && usage.isPresent() && used > NEARLY_FULL * usage.get().getMax();
  }
}
