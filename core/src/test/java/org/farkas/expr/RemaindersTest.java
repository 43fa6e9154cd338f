package org.farkas.expr;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.Map;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.expr.simplify.Simplifications;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RemaindersTest {
  private static final int BITS = 5;

  @ParameterizedTest
  @EnumSource(names = {"UREM", "SREM"})
  void theTrueRemainderIsAmongWhatARelaxedOneMayBe(Operator operator) {
    TermContext terms = Simplifications.newContext();
    Term a = terms.variable("a", BITS, Term.VariableKind.INPUT);
    Term b = terms.variable("b", BITS, Term.VariableKind.INPUT);
    Term remainder = terms.make(operator, a, b);
    Term same = terms.eq(remainder, Remainders.relaxed(terms, remainder, remainder));
    for (int both = 0; both < 1 << 2 * BITS; both++) {
      Map<Term, BigInteger> values =
          Map.of(a, BigInteger.valueOf(both >> BITS), b, BigInteger.valueOf(both % (1 << BITS)));
      assertThat(new Evaluator(new Assignment(values, Map.of())).holds(same))
          .as("%s", values)
          .isTrue();
    }
  }
}
