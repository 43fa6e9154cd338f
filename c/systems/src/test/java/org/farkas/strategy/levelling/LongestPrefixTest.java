package org.farkas.strategy.levelling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.solve.Answer;
import org.farkas.solve.Optimiser;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.solve.sat.CadicalSolver;
import org.farkas.solve.smt.Z3Optimiser;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

class LongestPrefixTest {
  private final TermContext terms = Simplifications.newContext();
  private final Term x = terms.variable("x", 32, Term.VariableKind.INPUT);

  private Term below(long bound) {
    return terms.make(Operator.ULT, x, terms.constant(32, bound));
  }

  /** The last four hold together, but the longest prefix has three. */
  private List<Term> path() {
    return List.of(
        below(100), terms.not(below(10)), below(50), below(5), below(4), below(3), below(2));
  }

  private LongestPrefix.Prefix prefix(Optimiser optimiser, Solver solver) {
    try (optimiser;
        solver) {
      return new LongestPrefix(terms, optimiser, solver)
          .of(List.of(terms.not(below(1))), path(), CountedWork.budget(5_000))
          .orElseThrow();
    }
  }

  @Test
  void theOptimiserFindsItWithoutAnyOtherSolver() {
    Solver forbidden =
        new Solver() {
          @Override
          public Answer check(Query query) {
            throw new AssertionError("the optimiser gave no answer");
          }

          @Override
          public void close() {}
        };
    LongestPrefix.Prefix found = prefix(new Z3Optimiser(), forbidden);
    assertThat(found.length()).isEqualTo(3);
    assertThat(found.model().value(x).intValue()).isBetween(10, 49);
  }

  @Test
  void bisectionFindsItWhereTheOptimiserGivesUp() {
    Optimiser unable =
        new Optimiser() {
          @Override
          public Answer maximise(List<Term> hard, List<Term> soft, WorkLimit limit) {
            return new Answer.Unknown(Answer.Reason.UNSUPPORTED, "");
          }

          @Override
          public void close() {}
        };
    assertThat(prefix(unable, new CadicalSolver()).length()).isEqualTo(3);
  }
}
