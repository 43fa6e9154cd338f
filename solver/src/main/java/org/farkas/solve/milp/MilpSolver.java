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
  private final Lineariser small = new Lineariser(Precision.SMALL);
  private final Lineariser large = new Lineariser(Precision.LARGE);
  private final Lineariser cautious = new Lineariser(Precision.CAUTIOUS);

  /**
   * What became of a tree.
   *
   * @param answer unsatisfiable says only that the program has no solution; the tree may have one
   * @param program the last one that was solved
   * @param nonLinear whether a condition has no linear form
   * @param guessed whether the solution satisfies no path of the tree, because of rounding or of a
   *     non-linear condition. It may still reach the target, as only a run can show
   */
  public record Result(Answer answer, IntegerProgram program, boolean nonLinear, boolean guessed) {}

  /**
   * Solves a tree. Alternatives with non-linear conditions are switched off; if no other has a
   * solution, those conditions are left out.
   *
   * @param optimise whether to prefer short paths and small inputs
   */
  public Result solve(ConditionTree tree, boolean optimise, WorkLimit limit) {
    Result strict = solve(tree, false, optimise, limit);
    return strict.answer() instanceof Answer.Unsat && strict.nonLinear()
        ? solve(tree, true, optimise, limit)
        : strict;
  }

  private Result solve(ConditionTree tree, boolean relaxed, boolean optimise, WorkLimit limit) {
    Result result = solve(tree, small, relaxed, optimise, limit);
    if (result.answer() instanceof Answer.Unsat && hasWideInput(tree)) {
      result = solve(tree, large, relaxed, optimise, limit);
    }
    if (result.guessed() && !relaxed && optimise) {
      Result apart = solve(tree, cautious, false, true, limit);
      return apart.answer() instanceof Answer.Sat ? apart : result;
    }
    return result;
  }

  private static Result solve(
      ConditionTree tree,
      Lineariser lineariser,
      boolean relaxed,
      boolean optimise,
      WorkLimit limit) {
    IntegerProgram program = BigMEncoder.encode(tree, lineariser, relaxed);
    Answer answer = OrTools.solve(program, optimise, limit);
    return new Result(
        answer,
        program,
        conjuncts(tree).anyMatch(lineariser::isNonLinear),
        answer instanceof Answer.Sat sat && !tree.holds(new Evaluator(sat.model())));
  }

  private static boolean hasWideInput(ConditionTree tree) {
    return Terms.reachable(conjuncts(tree).toList(), Term::operands).stream()
        .anyMatch(
            term ->
                term.operator() == Operator.VARIABLE
                    && term.widthBits() > Precision.SMALL.integerBits());
  }

  private static Stream<Term> conjuncts(ConditionTree tree) {
    return Stream.concat(
        tree.conjuncts().stream(), tree.alternatives().stream().flatMap(MilpSolver::conjuncts));
  }
}
