package org.farkas.job.queue;

import org.jspecify.annotations.NullMarked;

/** Work that needs one processor. */
@NullMarked
interface Step {
  /** Does the work, and returns whether the step is to be queued again. */
  boolean run();

  /** Within a rank, the greatest goes first. It may fall while the step waits. */
  double priority();
}
