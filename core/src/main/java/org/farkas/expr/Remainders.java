package org.farkas.expr;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Remainders by a variable without a divider, which solvers take long to see through. They are
 * exact where the dividend is less than twice the divisor, which is all that {@code (head + 1) %
 * size} needs; else they are some number below the divisor.
 */
public final class Remainders {
  private final TermContext terms;
  private final IntFunction<Term> unknown;
  private final Map<Term, Term> known = new HashMap<>();
  private final Rewriting rewriting;

  /**
   * @param unknown makes a new variable of so many bits
   */
  public Remainders(TermContext terms, IntFunction<Term> unknown) {
    this.terms = terms;
    this.unknown = unknown;
    this.rewriting =
        new Rewriting(
            terms,
            variable -> variable,
            part -> byVariable(part) ? Optional.of(replaced(part)) : Optional.empty());
  }

  /**
   * A term with all such remainders relaxed, equal ones alike: it allows all that it did, and more.
   */
  public Term relaxed(Term term) {
    return rewriting.of(term);
  }

  private Term replaced(Term remainder) {
    Term exact =
        terms.rebuild(remainder, remainder.operands().stream().map(this::relaxed).toList());
    return byVariable(exact)
        ? known.computeIfAbsent(exact, _ -> relaxed(terms, exact, unknown.apply(exact.widthBits())))
        : exact;
  }

  private static boolean byVariable(Term term) {
    return (term.operator() == Operator.UREM || term.operator() == Operator.SREM)
        && !term.operand(1).isConstant();
  }

  /**
   * What stands for such a remainder.
   *
   * @param any a variable of its own; where that has the remainder's value, the result has it too
   */
  static Term relaxed(TermContext terms, Term remainder, Term any) {
    Term dividend = remainder.operand(0);
    Term divisor = remainder.operand(1);
    Term zero = terms.constant(remainder.widthBits(), 0);
    Term result = zero;
    for (Term each : List.of(any, terms.make(Operator.SUB, dividend, divisor), dividend)) {
      result = terms.ite(terms.make(Operator.ULT, each, divisor), each, result);
    }
    Term odd =
        remainder.operator() == Operator.UREM
            ? terms.eq(divisor, zero)
            : terms.or(
                terms.make(Operator.SLE, divisor, zero), terms.make(Operator.SLT, dividend, zero));
    return terms.ite(odd, any, result);
  }
}
