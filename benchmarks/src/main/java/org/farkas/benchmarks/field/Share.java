package org.farkas.benchmarks.field;

import org.jspecify.annotations.NullMarked;

/** A part of a whole, as counts. */
@NullMarked
public record Share(long part, long whole) {
  public static final Share NONE = new Share(0, 0);

  public Share plus(Share other) {
    return new Share(part + other.part, whole + other.whole);
  }

  public double ratio() {
    return (double) part / whole;
  }
}
