package org.farkas.evolve.fitness;

import org.jspecify.annotations.NullMarked;

/**
 * One input of a search. A candidate holds a {@code long} for it: the integer itself, or the bits
 * of a {@code double}.
 *
 * @param least the lowest value, in the same form
 * @param greatest the highest value, in the same form
 */
@NullMarked
public record Gene(Kind kind, long least, long greatest) {
  /** The type of an input. A {@code FLOAT} is held as a {@code double} of the same value. */
  public enum Kind {
    INTEGER,
    FLOAT,
    DOUBLE
  }

  public static Gene integer(long least, long greatest) {
    return new Gene(Kind.INTEGER, least, greatest);
  }

  public static Gene floating(Kind kind, double least, double greatest) {
    return new Gene(kind, Double.doubleToLongBits(least), Double.doubleToLongBits(greatest));
  }

  /** The number that a value stands for; large integers are rounded. */
  public double number(long value) {
    return kind == Kind.INTEGER ? (double) value : Double.longBitsToDouble(value);
  }

  /**
   * Numbers the values in ascending order: an integer is its own position, and neighbouring
   * floating-point numbers have neighbouring positions.
   */
  public long position(long value) {
    return switch (kind) {
      case INTEGER -> value;
      case DOUBLE -> value < 0 ? value ^ Long.MAX_VALUE : value;
      case FLOAT -> {
        int bits = Float.floatToIntBits((float) number(value));
        yield bits < 0 ? bits ^ Integer.MAX_VALUE : bits;
      }
    };
  }

  /** The value of the domain that is nearest to a number. */
  public long nearest(double number) {
    if (kind == Kind.INTEGER) {
      return Math.clamp(Math.round(number), least, greatest);
    }
    double within = Math.clamp(number, number(least), number(greatest));
    return Double.doubleToLongBits(kind == Kind.FLOAT ? (float) within : within);
  }
}
