package org.farkas.exec.machine;

import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary;
import org.jspecify.annotations.NullMarked;

/**
 * A call of a stub that is being made.
 *
 * @param summary empty in a symbolic run whose stubs may do anything
 */
@NullMarked
record StubSite(String name, CType.Function type, Op.Call op, StubSummary summary) {
  /** Whether the first operand is the address of the result. */
  boolean hidden() {
    return type.result() instanceof CType.Record && op.result() < 0;
  }

  /** The operand of a parameter. */
  int argument(int parameter) {
    return op.arguments()[(hidden() ? 1 : 0) + parameter];
  }

  /** An integer argument, extended as its type says. */
  Term number(Execution x, int parameter, int widthBits) {
    Term given = x.term(argument(parameter), x.program.width(op.argumentTypes()[parameter]));
    return extended(x, given, type.parameters().get(parameter), widthBits);
  }

  /** The integer result, extended to 64 bits. */
  Term result(Execution x) {
    return extended(
        x, x.term(op.result(), x.program.width(op.resultType())), type.result(), Long.SIZE);
  }

  private static Term extended(Execution x, Term number, CType type, int widthBits) {
    return x.terms.convert(
        isSigned(type) ? Operator.SIGN_EXTEND : Operator.ZERO_EXTEND, number, widthBits);
  }

  static boolean isSigned(CType type) {
    return type instanceof CType.Enumeration enumeration
        ? enumeration.underlying().signed()
        : type instanceof CType.Int number && number.signed();
  }
}
