package org.farkas.jvm.agent.existing;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A test that has started. */
@NullMarked
final class RunningTest {
  final int number;

  /** The test that its thread has put aside for it, as a work-stealing pool does. */
  final @Nullable RunningTest outer;

  /** By slot, what its own thread has hit while tests run in parallel. */
  final boolean[][] probes;

  volatile boolean finished;

  RunningTest(int number, @Nullable RunningTest outer, int slots) {
    this.number = number;
    this.outer = outer;
    this.probes = new boolean[slots][];
  }
}
