package org.farkas.emit.values;

import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Writes comparisons of an expression with an expected value. */
@NullMarked
public interface ValueChecks {
  /** Compares an expression of a type, member by member. */
  void value(CType type, String expression);

  /** Compares the known bytes between two offsets with an array that starts at the first. */
  void knownBytes(String array, int from, int to);
}
