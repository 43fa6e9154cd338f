package org.farkas.solve.smt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.junit.jupiter.api.Test;

/** Z3 can miss a timeout that passes while a query starts, above all on a single processor. */
class Z3ShortLimitsTest {
  private final TermContext terms = Simplifications.newContext();

  @Test
  void aHardQueryIsGivenUpEveryTime() {
    Term product = terms.make(Operator.MUL, factor("a"), factor("b"));
    List<Term> factoring =
        List.of(terms.eq(product, terms.constant(64, 3037000493L * 2860486313L)));
    try (Z3Solver solver = new Z3Solver()) {
      for (int i = 0; i < 300; i++) {
        assertThat(solver.check(new Query(factoring, WorkLimit.ofMillis(2))))
            .isInstanceOf(Answer.Unknown.class);
      }
    }
  }

  private Term factor(String name) {
    return terms.convert(
        Operator.ZERO_EXTEND, terms.variable(name, 32, Term.VariableKind.INPUT), 64);
  }
}
