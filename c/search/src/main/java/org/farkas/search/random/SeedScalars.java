package org.farkas.search.random;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.farkas.search.shrink.PlainValues;
import org.farkas.source.CType;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeOptions;

/** The numbers and characters of {@link SeedVectors}, as bits. Not thread-safe. */
final class SeedScalars {
  private final ProgramConstants constants;
  private final SplittableRandom random;

  /** By width, the values of the candidate at hand: others may be copies of them. */
  private final SortedMap<Integer, List<Long>> recent = new TreeMap<>();

  SeedScalars(ProgramConstants constants, SplittableRandom random) {
    this.constants = constants;
    this.random = random;
  }

  void beginCandidate() {
    recent.clear();
  }

  /** A value for the candidate of that index: the first four are regular. */
  long scalar(ScalarCell cell, int index, boolean smallOnly) {
    boolean floating = cell.type() instanceof CType.Floating;
    long value =
        switch (index) {
          case 0 -> 0;
          case 1 -> floating ? PlainValues.bits(cell, 1) : 1;
          case 2 -> floating ? PlainValues.bits(cell, 1) : PlainValues.mask(cell.valueBits()) >>> 1;
          case 3 -> floating ? 0 : PlainValues.mask(cell.valueBits());
          default -> floating ? randomFloat(cell) : randomInteger(cell, smallOnly);
        };
    recent.computeIfAbsent(cell.bitWidth(), _ -> new ArrayList<>()).add(value);
    return value;
  }

  private long randomInteger(ScalarCell cell, boolean smallOnly) {
    int choice = random.nextInt(100);
    List<Long> known = constants.integers().getOrDefault(cell.bitWidth(), List.of());
    List<Long> wide = constants.integers().getOrDefault(32, List.of());
    List<Long> earlier = recent.getOrDefault(cell.bitWidth(), List.of());
    if (cell.type() instanceof CType.Enumeration type
        && choice < 80
        && !type.constants().isEmpty()) {
      return type.constants().get(random.nextInt(type.constants().size())).value();
    }
    if (choice < 30 && !(known.isEmpty() && wide.isEmpty())) {
      List<Long> pool =
          known.isEmpty() || cell.bitWidth() < 32 && random.nextBoolean() ? wide : known;
      pool = pool.isEmpty() ? known : pool;
      return pool.get(random.nextInt(pool.size())) + random.nextInt(-1, 2);
    }
    if (choice < 42 && !earlier.isEmpty()) {
      return earlier.get(random.nextInt(earlier.size())) + (random.nextInt(3) == 0 ? 1 : 0);
    }
    if (choice < 75 || smallOnly) {
      return random.nextInt(-4, 17);
    }
    if (choice < 85) {
      long top = 1L << (cell.valueBits() - 1);
      return top + random.nextInt(-1, 2);
    }
    return random.nextLong() >>> random.nextInt(64);
  }

  private long randomFloat(ScalarCell cell) {
    int width = cell.bitWidth();
    List<Long> known = constants.floats().getOrDefault(width, List.of());
    List<Long> earlier = recent.getOrDefault(width, List.of());
    int choice = random.nextInt(100);
    if (choice < 30 && !known.isEmpty()) {
      return known.get(random.nextInt(known.size())) + random.nextInt(-1, 2);
    }
    if (choice < 42 && !earlier.isEmpty()) {
      return earlier.get(random.nextInt(earlier.size()));
    }
    double value =
        switch (random.nextInt(12)) {
          case 0 -> Double.NaN;
          case 1 -> random.nextBoolean() ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
          case 2 -> -0.0;
          case 3, 4, 5 -> random.nextInt(-8, 9);
          case 6, 7 -> random.nextDouble(-2, 2);
          case 8, 9 -> random.nextInt(-400, 401) / 4.0;
          case 10 -> random.nextDouble(-1e6, 1e6);
          default -> random.nextDouble(-1, 1) * Math.scalb(1.0, random.nextInt(-60, 61));
        };
    return PlainValues.bits(cell, value);
  }

  long character(ScalarCell cell) {
    return isInput(cell) && random.nextInt(6) == 0 ? stored(cell, '\n') : stored(cell, character());
  }

  private static boolean isInput(ScalarCell cell) {
    return cell.type() instanceof CType.Int type && type.kind() == CType.IntKind.INPUT;
  }

  /** How a cell holds a character. */
  static long stored(ScalarCell cell, long character) {
    return isInput(cell) ? CType.IntKind.INPUT_CHARACTER | character : character;
  }

  long character() {
    List<Long> known = constants.integers().getOrDefault(32, List.of());
    List<Long> bytes = constants.integers().getOrDefault(8, List.of());
    int choice = random.nextInt(100);
    if (choice < 50 && !(known.isEmpty() && bytes.isEmpty())) {
      List<Long> pool = bytes.isEmpty() || !known.isEmpty() && random.nextBoolean() ? known : bytes;
      long value = pool.get(random.nextInt(pool.size())) & 0xff;
      return value == 0 ? ' ' : value;
    }
    if (choice < 70) {
      return random.nextInt('0', '9' + 1);
    }
    return choice < 95 ? random.nextInt(' ', 127) : random.nextInt(1, 256);
  }

  long clamped(ScalarCell cell, long bits, ShapeOptions.Range range) {
    if (cell.type() instanceof CType.Floating) {
      return PlainValues.bits(cell, clamped(PlainValues.real(cell, bits), range));
    }
    BigInteger low = range.lowInteger().max(cell.least());
    BigInteger span = range.highInteger().min(cell.greatest()).subtract(low).add(BigInteger.ONE);
    return low.add(BigInteger.valueOf(bits).mod(span)).longValue();
  }

  /** The value if it is in the range, else one of its ends or one between them. */
  private double clamped(double value, ShapeOptions.Range range) {
    double low = Double.parseDouble(range.low());
    double high = Double.parseDouble(range.high());
    if (value >= low && value <= high) {
      return value;
    }
    return switch (random.nextInt(3)) {
      case 0 -> low;
      case 1 -> high;
      default -> Math.clamp(low + (high - low) * random.nextDouble(), low, high);
    };
  }
}
