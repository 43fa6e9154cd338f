package org.farkas.criteria.names;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Conditions that held together at some time in a run.
 *
 * @param always whether the run never evaluated them to anything else
 */
@NullMarked
record Fact(List<String> conditions, boolean always) {
  /** Whether the facts of another run say the same, or more. */
  boolean isAmong(Set<Fact> others) {
    return others.contains(new Fact(conditions, true)) || others.contains(this);
  }
}
