package org.farkas.proof.ranges;

import java.math.BigInteger;
import org.farkas.certificate.Certificate;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.proof.value.Congruence;

/** What a range of a certificate says of a register. */
final class ListedRange {
  private static final int MOST_BITS = 4_096;

  private ListedRange() {}

  static Term holds(TermContext terms, Certificate.RegisterRange range) {
    int bits = range.bits();
    if (bits < 1 || bits > MOST_BITS) {
      return terms.bool(true); // no such register: nothing is known of it
    }
    Term value =
        terms.variable(Regions.register(range.register(), bits), bits, Term.VariableKind.INPUT);
    BigInteger half = BigInteger.ONE.shiftLeft(bits - 1);
    BigInteger size = BigInteger.ONE.shiftLeft(bits);
    Term result = terms.bool(true);
    if (range.low().compareTo(half.negate()) > 0) {
      result =
          terms.and(result, terms.make(Operator.SLE, terms.constant(bits, range.low()), value));
    }
    if (range.high().compareTo(half.subtract(BigInteger.ONE)) < 0) {
      result =
          terms.and(result, terms.make(Operator.SLE, value, terms.constant(bits, range.high())));
    }
    if (range.lowUnsigned().signum() > 0) {
      result =
          terms.and(
              result, terms.make(Operator.ULE, terms.constant(bits, range.lowUnsigned()), value));
    }
    if (range.highUnsigned().compareTo(size.subtract(BigInteger.ONE)) < 0) {
      result =
          terms.and(
              result, terms.make(Operator.ULE, value, terms.constant(bits, range.highUnsigned())));
    }
    return terms.and(result, congruent(terms, range, value, half));
  }

  private static Term congruent(
      TermContext terms, Certificate.RegisterRange range, Term value, BigInteger half) {
    BigInteger modulus = range.modulus();
    if (modulus.compareTo(BigInteger.ONE) <= 0) {
      return terms.bool(true);
    }
    int bits = range.bits();
    if (modulus.bitCount() == 1 && modulus.bitLength() <= bits) {
      int low = modulus.bitLength() - 1;
      return terms.eq(terms.extract(value, 0, low), terms.constant(low, range.remainder()));
    }
    if (modulus.compareTo(half) >= 0) {
      return terms.bool(true); // the bounds say enough
    }
    return Congruence.holds(terms, value, modulus, range.remainder());
  }
}
