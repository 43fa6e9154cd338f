package org.farkas.base;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;

/**
 * A number in the x87's format of 80 bits, that of {@code long double}. The leading bit of its
 * significand is stored; it is always set as the exponent requires, since no other bits are values.
 *
 * @param top the sign and 15 bits of exponent
 */
public record ExtendedFloat(int top, long significand) {
  /** The width of the format. */
  public static final int BITS = 80;

  private static final int SIGN = 0x8000;
  private static final int SPECIAL = 0x7fff;
  private static final int BIAS = 16383;
  private static final int FRACTION_BITS = 63;

  public ExtendedFloat {
    significand =
        (top & SPECIAL) == 0 ? significand & Long.MAX_VALUE : significand | Long.MIN_VALUE;
  }

  /** The number with these low 80 bits. */
  public static ExtendedFloat ofBits(BigInteger bits) {
    return new ExtendedFloat(bits.shiftRight(Long.SIZE).intValue() & 0xffff, bits.longValue());
  }

  /** The same number as a double. */
  public static ExtendedFloat of(double value) {
    long bits = Double.doubleToRawLongBits(value);
    int sign = bits < 0 ? SIGN : 0;
    long fraction = bits << 12 >>> 1;
    if (value == 0 || !Double.isFinite(value)) {
      return new ExtendedFloat(value == 0 ? sign : sign | SPECIAL, fraction);
    }
    int zeros = Math.abs(value) < Double.MIN_NORMAL ? Long.numberOfLeadingZeros(fraction) : 0;
    int exponent = Math.max(Math.getExponent(value), Double.MIN_EXPONENT) - zeros;
    return new ExtendedFloat(sign | exponent + BIAS, fraction << zeros);
  }

  public BigInteger bits() {
    return BigInteger.valueOf(top).shiftLeft(Long.SIZE).or(unsignedSignificand());
  }

  public boolean negative() {
    return (top & SIGN) != 0;
  }

  public boolean finite() {
    return (top & SPECIAL) != SPECIAL;
  }

  public boolean isNaN() {
    return !finite() && significand != Long.MIN_VALUE;
  }

  /** A double next to it; the same number if there is one. */
  public double approximately() {
    double magnitude =
        isNaN() ? Double.NaN : Math.scalb(unsignedSignificand().doubleValue(), power());
    return negative() ? -magnitude : magnitude;
  }

  /** Whether it lies between two numbers, or is one of them. */
  public boolean within(double low, double high) {
    return of(low).rank().compareTo(rank()) <= 0 && rank().compareTo(of(high).rank()) <= 0;
  }

  /** An integer that is ordered as the numbers are; NaNs lie beyond the infinities. */
  public BigInteger rank() {
    return negative() ? bits().clearBit(BITS - 1).negate() : bits();
  }

  /** A short decimal that reads back as this number; {@code NaN}, {@code Infinity}. */
  @Override
  public String toString() {
    if (!finite() || significand == 0) {
      return Double.toString(approximately());
    }
    BigDecimal unit = (power() < 0 ? new BigDecimal("0.5") : BigDecimal.TWO).pow(Math.abs(power()));
    BigDecimal exact = new BigDecimal(unsignedSignificand()).multiply(unit);
    // Below a power of two, numbers are twice as dense.
    BigDecimal tolerance =
        unit.multiply(new BigDecimal(significand == Long.MIN_VALUE ? "0.25" : "0.5"));
    BigDecimal decimal;
    int digits = 0;
    do {
      decimal = exact.round(new MathContext(++digits));
    } while (decimal.subtract(exact).abs().compareTo(tolerance) >= 0);
    boolean whole = decimal.scale() <= 0 && decimal.scale() > -7;
    return (negative() ? "-" : "") + (whole ? decimal.setScale(1) : decimal);
  }

  private int power() {
    return Math.max(top & SPECIAL, 1) - BIAS - FRACTION_BITS;
  }

  private BigInteger unsignedSignificand() {
    return new BigInteger(Long.toUnsignedString(significand));
  }
}
