package org.farkas.solve.milp;

import java.math.BigDecimal;
import org.jspecify.annotations.NullMarked;

/**
 * Which inputs a program ranges over.
 *
 * @param integerBits wider integers are limited to the signed numbers of this width
 * @param realBits a real input is a signed number of this width, divided by a power of ten
 * @param decimals the exponent of that power
 * @param margin how far apart real values must be to count as ordered
 */
@NullMarked
record Precision(int integerBits, int realBits, int decimals, BigDecimal margin) {
  /** Small bounds keep M small, and decide most overflow checks. */
  static final Precision SMALL = new Precision(16, 22, 2, BigDecimal.ZERO);

  /** Enough for all of {@code int} and {@code unsigned}, and leaves room for sums in 64 bits. */
  static final Precision LARGE = new Precision(41, 38, 4, BigDecimal.ZERO);

  /** Stays away from the boundaries of comparisons, where rounding decides. */
  static final Precision CAUTIOUS = new Precision(16, 30, 4, new BigDecimal("0.001"));
}
