package org.farkas.solve.milp;

import java.util.stream.Stream;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.expr.eval.Evaluator;
import org.farkas.solve.Answer;
import org.jspecify.annotations.NullMarked;

/**
 * Finds inputs for condition trees over one term context by integer linear programming. It tries
 * small bounds for the inputs first, because they keep M small and decide most overflow checks. For
 * one thread at a time.
 */
@NullMarked
public final class MilpSolver {
  private static final int SMALL_INPUT_BITS = 16;

  /** Enough for all of {@code int} and {@code unsigned}, and leaves room for sums in 64 bits. */
  private static final int LARGE_INPUT_BITS = 41;

  private final Lineariser small = new Lineariser(SMALL_INPUT_BITS);
  private final Lineariser large = new Lineariser(LARGE_INPUT_BITS);

  /**
   * What became of a tree.
   *
   * @param answer unsatisfiable says only that the program has no solution; the tree may have one
   * @param program the last one that was solved
   * @param nonLinear whether an alternative was switched off, in whole or in part
   */
  public record Result(Answer answer, IntegerProgram program, boolean nonLinear) {}

  /**
   * Solves a tree. A model is checked against the terms before it is returned.
   *
   * @param optimise whether to prefer short paths and small inputs
   */
  public Result solve(ConditionTree tree, boolean optimise, WorkLimit limit) {
    Result first = solve(tree, small, optimise, limit);
    return first.answer() instanceof Answer.Unsat && hasWideInput(tree)
        ? solve(tree, large, optimise, limit)
        : first;
  }

  private static Result solve(
      ConditionTree tree, Lineariser lineariser, boolean optimise, WorkLimit limit) {
    IntegerProgram program = BigMEncoder.encode(tree, lineariser);
    Answer answer = OrTools.solve(program, optimise, limit);
    if (answer instanceof Answer.Sat sat && !tree.holds(new Evaluator(sat.model()))) {
      answer = new Answer.Unknown(Answer.Reason.SOLVER_FAILED, "its solution fails the check");
    }
    return new Result(answer, program, conjuncts(tree).anyMatch(lineariser::isNonLinear));
  }

  private static boolean hasWideInput(ConditionTree tree) {
    return Terms.reachable(conjuncts(tree).toList(), Term::operands).stream()
        .anyMatch(
            term -> term.operator() == Operator.VARIABLE && term.widthBits() > SMALL_INPUT_BITS);
  }

  private static Stream<Term> conjuncts(ConditionTree tree) {
    return Stream.concat(
        tree.conjuncts().stream(), tree.alternatives().stream().flatMap(MilpSolver::conjuncts));
  }
}
