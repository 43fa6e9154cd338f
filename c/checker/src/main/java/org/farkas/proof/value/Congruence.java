package org.farkas.proof.value;

import java.math.BigInteger;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;

/** Numbers that leave the same over when they are divided. */
public final class Congruence {
  private Congruence() {}

  /**
   * Whether a value, as a signed number, is {@code remainder} modulo {@code modulus}.
   *
   * @param modulus positive; less than half of the value's width holds
   */
  public static Term holds(
      TermContext terms, Term value, BigInteger modulus, BigInteger remainder) {
    int bits = value.widthBits();
    Term left = terms.make(Operator.SREM, value, terms.constant(bits, modulus));
    // What is left over of a negative number is not positive.
    return terms.or(
        terms.eq(left, terms.constant(bits, remainder)),
        terms.eq(left, terms.constant(bits, remainder.subtract(modulus))));
  }
}
