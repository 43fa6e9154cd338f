package org.farkas.evolve.fitness;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Where a relaxed constraint model helps a search (CSB-STDG: Sakti, 2014, chapter 5). */
@NullMarked
public enum Hybrid {
  NONE,
  /** The constrained population generator: the first population and restarts. */
  CPG,
  /** The constrained evolution operator: a mutation that solves for one input. */
  CEO,
  BOTH;

  public boolean populates() {
    return this == CPG || this == BOTH;
  }

  public boolean mutates() {
    return this == CEO || this == BOTH;
  }

  /** The value of {@code --hybrid}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
