package org.farkas.jvm.relaxed;

import java.util.List;
import org.farkas.expr.Bits;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Evaluator;
import org.jspecify.annotations.NullMarked;

/**
 * What a branch instruction requires for one of its edges.
 *
 * @param operand the left side of the comparison, or the operand of the switch
 * @param goals the right side, or the keys of the edge; none if closeness has no meaning
 */
@NullMarked
record Condition(Term holds, Term operand, List<Term> goals) {
  /** The branch distance, as {@link org.farkas.jvm.agent.Distances} measures it in a run. */
  double distance(Evaluator values) {
    if (values.holds(holds)) {
      return 0;
    }
    double left = signed(values, operand);
    return 1
        + goals.stream().mapToDouble(each -> Math.abs(left - signed(values, each))).min().orElse(0);
  }

  /** Whether it depends on a fresh variable, so that the arguments do not determine it. */
  boolean isRelaxed() {
    return holds.tainted() || operand.tainted() || goals.stream().anyMatch(Term::tainted);
  }

  private static double signed(Evaluator values, Term term) {
    return (double) Bits.signed(values.narrow(term), term.widthBits());
  }
}
