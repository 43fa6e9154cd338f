package org.farkas.exec.semantics;

import java.math.BigInteger;
import org.farkas.base.ExtendedFloat;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;

/** Inputs of type {@code long double} as terms; arithmetic on them is a library model. */
public final class ExtendedTerms {
  private static final int BITS = ExtendedFloat.BITS;

  private ExtendedTerms() {}

  /** The value that any 80 bits stand for, as {@link ExtendedFloat#ofBits} makes it. */
  public static Term value(TermContext terms, Term bits) {
    Term leading = terms.not(terms.eq(terms.extract(bits, 64, 15), terms.constant(15, 0)));
    Term significand = terms.make(Operator.CONCAT, leading, terms.extract(bits, 0, 63));
    return terms.make(Operator.CONCAT, terms.extract(bits, 64, 16), significand);
  }

  /** That this value lies between two numbers, which are read as doubles. */
  public static Term within(TermContext terms, Term bits, String low, String high) {
    Term magnitude =
        terms.convert(Operator.ZERO_EXTEND, terms.extract(value(terms, bits), 0, BITS - 1), BITS);
    Term rank =
        terms.ite(
            terms.extract(bits, BITS - 1, 1),
            terms.make(Operator.SUB, terms.constant(BITS, 0), magnitude),
            magnitude);
    return terms.and(
        terms.make(Operator.SLE, rank(terms, low), rank),
        terms.make(Operator.SLE, rank, rank(terms, high)));
  }

  private static Term rank(TermContext terms, String number) {
    BigInteger rank = ExtendedFloat.of(Double.parseDouble(number)).rank();
    return terms.constant(BITS, rank.mod(BigInteger.ONE.shiftLeft(BITS)));
  }
}
