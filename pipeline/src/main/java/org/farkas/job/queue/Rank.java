package org.farkas.job.queue;

import org.jspecify.annotations.NullMarked;

/** The kinds of work of a project run. A free processor takes work of the first kind that waits. */
@NullMarked
public enum Rank {
  COMPILING,
  /** The first, native search of a function. */
  SWEEP,
  /** Work after which a file can be closed. */
  DELIVERY,
  SEARCH,
  POLISHING;

  /** Whether processors are kept for this work until every file has had it. */
  boolean isEarly() {
    return this == COMPILING || this == SWEEP;
  }
}
