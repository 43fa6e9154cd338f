package org.farkas.job;

import java.util.concurrent.Semaphore;

/**
 * Lets units pass through two stages, search and delivery, so that the compilers try one unit's
 * suite while the next unit is searched. A unit keeps its place in the search until it has one in
 * the delivery: results do not pile up in memory, and with one job they keep their order.
 */
public final class UnitPipeline {
  private final Semaphore searches;
  private final Semaphore deliveries;

  /**
   * @param jobs how many units each stage holds
   */
  public UnitPipeline(int jobs) {
    searches = new Semaphore(jobs);
    deliveries = new Semaphore(jobs, true);
  }

  /** Waits until another unit may be searched. */
  public Passage enter() {
    searches.acquireUninterruptibly();
    return new Passage();
  }

  /** One unit's way through the stages; for one thread at a time. */
  public final class Passage implements AutoCloseable {
    private boolean searching = true;
    private boolean delivering;

    /** Waits until the unit may deliver and report; it may go on searching, too. */
    void awaitDelivery() {
      if (!delivering) {
        deliveries.acquireUninterruptibly();
        delivering = true;
      }
    }

    /** Moves on to the delivery, and lets the next unit be searched. */
    void endSearch() {
      awaitDelivery();
      if (searching) {
        searching = false;
        searches.release();
      }
    }

    @Override
    public void close() {
      endSearch();
      deliveries.release();
    }
  }
}
