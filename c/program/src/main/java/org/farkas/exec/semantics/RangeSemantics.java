package org.farkas.exec.semantics;

import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.testcase.ParameterRange;

/** What ranges of parameters say of their values. */
public final class RangeSemantics {
  private RangeSemantics() {}

  /** That a value lies in a range. */
  public static Term within(TermContext terms, Term value, ParameterRange range) {
    int width = value.widthBits();
    if (width != range.widthBits()) {
      return terms.bool(true); // a _Bool, or promoted for a definition without a prototype
    }
    Operator atMost = range.signed() ? Operator.SLE : Operator.ULE;
    return terms.and(
        terms.make(atMost, terms.constant(width, range.low()), value),
        terms.make(atMost, value, terms.constant(width, range.high())));
  }
}
