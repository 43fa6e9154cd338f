package org.farkas.strategy.refine.invariants;

/** Work that is done in steps of a few questions each, so that searches can take turns. */
@FunctionalInterface
interface Job {
  /** Does a step; whether there are more. */
  boolean step();
}
