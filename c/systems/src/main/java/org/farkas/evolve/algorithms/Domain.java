package org.farkas.evolve.algorithms;

import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.farkas.evolve.fitness.Gene;
import org.jspecify.annotations.NullMarked;

/** Arithmetic on the values of a gene. Every result lies in the gene's range, and is never NaN. */
@NullMarked
final class Domain {
  /** Typical floating-point inputs have a magnitude between 2^-12 and 2^24. */
  static final int LEAST_TYPICAL_EXPONENT = -12;

  static final int GREATEST_TYPICAL_EXPONENT = 24;

  private static final int MAX_SMALL_WIDTH = 1 << 16;

  private final Gene gene;
  private final long first;
  private final long last;

  Domain(Gene gene) {
    this.gene = gene;
    this.first = position(gene.least());
    this.last = position(gene.greatest());
  }

  boolean isInteger() {
    return gene.kind() == Gene.Kind.INTEGER;
  }

  /** The number of values, less one; rounded if it is large. */
  double span() {
    return gap(first, last);
  }

  /** The greatest number less the least, or the greatest finite number if that is less. */
  double width() {
    double width = difference(gene.least(), gene.greatest());
    return width < Double.MAX_VALUE ? width : Double.MAX_VALUE;
  }

  /** Whether steps of 1 % of the width would hardly ever meet an equality. */
  boolean isWide() {
    return width() > MAX_SMALL_WIDTH;
  }

  /** All values; only for small domains. */
  LongStream values() {
    return LongStream.rangeClosed(first, last).map(this::at);
  }

  double number(long value) {
    return gene.number(value);
  }

  long position(long value) {
    return gene.position(value);
  }

  /** The value at a position, or the nearest bound. */
  long at(long position) {
    long within = Math.clamp(position, first, last);
    return switch (gene.kind()) {
      case INTEGER -> within;
      case DOUBLE -> within < 0 ? within ^ Long.MAX_VALUE : within;
      case FLOAT ->
          Double.doubleToLongBits(
              Float.intBitsToFloat((int) (within < 0 ? within ^ Integer.MAX_VALUE : within)));
    };
  }

  /** The value nearest to a number; NaN counts as 0. */
  long nearest(double number) {
    return at(position(gene.nearest(Double.isNaN(number) ? 0 : number)));
  }

  /** Moves by a number of positions: units in the last place, for floating-point numbers. */
  long stepped(long value, double positions) {
    if (Math.abs(positions) < 0x1p63) {
      return at(saturatedSum(position(value), Math.round(positions)));
    }
    long half = Math.round(positions / 2);
    return at(saturatedSum(saturatedSum(position(value), half), half));
  }

  /** Adds a number. An integer keeps its low bits, however large it is. */
  long plus(long value, double addend) {
    return isInteger() ? stepped(value, addend) : nearest(number(value) + addend);
  }

  /** Moves by a small step that is yet large enough to measure a slope; the sign is 1 or -1. */
  long nudged(long value, int sign) {
    double magnitude = Math.abs(number(value));
    double step =
        switch (gene.kind()) {
          case INTEGER -> Math.max(1, magnitude * 0x1p-30);
          case FLOAT -> Math.max(0x1p-4, magnitude) * 0x1p-12;
          case DOUBLE -> Math.max(0x1p-4, magnitude) * 0x1p-26;
        };
    return plus(value, sign * step);
  }

  /** What must be added to {@code from} to get {@code to}. */
  double difference(long from, long to) {
    return isInteger() ? gap(from, to) : number(to) - number(from);
  }

  /** The signed number of positions from one value to another. */
  double steps(long from, long to) {
    return gap(position(from), position(to));
  }

  /** A value at a random distance in either direction; all orders of magnitude are as likely. */
  long near(long value, RandomGenerator random) {
    double sign = random.nextBoolean() ? 1 : -1;
    if (!isInteger() && random.nextInt(3) == 0) {
      return plus(random.nextInt(4) == 0 ? nearest(0) : value, sign * typicalMagnitude(random));
    }
    int bits = Math.getExponent(Math.max(1, span())) + 1;
    return stepped(
        value, sign * Math.floor(Math.scalb(1 + random.nextDouble(), random.nextInt(bits))));
  }

  /** Any value: uniform for integers, of a typical magnitude otherwise. */
  long any(RandomGenerator random) {
    if (isInteger() || width() < Math.scalb(1.0, GREATEST_TYPICAL_EXPONENT)) {
      return plus(gene.least(), random.nextDouble() * width());
    }
    return nearest((random.nextBoolean() ? 1 : -1) * typicalMagnitude(random));
  }

  private static double typicalMagnitude(RandomGenerator random) {
    return Math.scalb(
        1 + random.nextDouble(), random.nextInt(LEAST_TYPICAL_EXPONENT, GREATEST_TYPICAL_EXPONENT));
  }

  private static double gap(long from, long to) {
    long exact = to - from;
    return ((to ^ from) & (to ^ exact)) < 0 ? (double) to - (double) from : (double) exact;
  }

  private static long saturatedSum(long first, long second) {
    long sum = first + second;
    if (((first ^ sum) & (second ^ sum)) < 0) {
      return first < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return sum;
  }
}
