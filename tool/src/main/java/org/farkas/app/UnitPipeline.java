package org.farkas.app;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Lets units pass through two stages, search and delivery, so that the compilers try one unit's
 * suite while the next unit is searched. Deliveries begin in the order in which searches end.
 */
final class UnitPipeline {
  /** So many results may wait: that evens out the stages, and more would only take memory. */
  private static final int BACKLOG = 4;

  private final int jobs;
  private final Semaphore searches;
  private final Semaphore admitted;

  /** The turns of the units that are waiting for the delivery, oldest first. */
  private final Deque<Semaphore> waiting = new ArrayDeque<>();

  private int deliveries;

  /**
   * @param jobs how many units each stage holds
   */
  UnitPipeline(int jobs) {
    this.jobs = jobs;
    searches = new Semaphore(jobs);
    admitted = new Semaphore(2 * jobs + BACKLOG);
  }

  /** What gets a permit when it is the caller's turn to deliver. */
  private synchronized Semaphore lineUp() {
    Semaphore turn = new Semaphore(0);
    if (deliveries < jobs) {
      deliveries++;
      turn.release();
    } else {
      waiting.add(turn);
    }
    return turn;
  }

  private synchronized void delivered() {
    if (waiting.isEmpty()) {
      deliveries--;
    } else {
      waiting.remove().release();
    }
    admitted.release();
  }

  /** Waits until another unit may be searched. */
  Passage enter() {
    admitted.acquireUninterruptibly();
    searches.acquireUninterruptibly();
    return new Passage();
  }

  /** One unit's way through the stages; for one thread at a time. */
  final class Passage implements AutoCloseable {
    private boolean searching = true;
    private boolean delivering;

    /** Waits until the unit may deliver and report; it may go on searching, too. */
    void awaitDelivery() {
      if (!delivering) {
        lineUp().acquireUninterruptibly();
        delivering = true;
      }
    }

    /** Moves on to the delivery, and lets the next unit be searched. */
    void endSearch() {
      Optional<Semaphore> turn = delivering ? Optional.empty() : Optional.of(lineUp());
      if (searching) {
        searching = false;
        searches.release();
      }
      turn.ifPresent(Semaphore::acquireUninterruptibly);
      delivering = true;
    }

    @Override
    public void close() {
      endSearch();
      delivered();
    }
  }
}
