package org.farkas.search.concolic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.exec.machine.PathEnd;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.confirm.RunComparison;
import org.farkas.testcase.InputVector;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * One symbolic run along a model.
 *
 * @param entry what must hold of all inputs
 * @param end empty if the run was too long to follow to its end
 */
@NullMarked
public record ConcolicPath(
    Assignment model,
    InputVector inputs,
    List<Term> entry,
    List<Step> steps,
    Trace trace,
    Optional<PathEnd> end) {
  /** The constraints of all runs that are like this one before a step; a new list. */
  public List<Term> before(int step) {
    List<Term> constraints = new ArrayList<>(entry);
    steps.subList(0, step).forEach(each -> constraints.add(each.taken()));
    return constraints;
  }

  /** Whether the run ends without a fault. */
  public boolean clean() {
    return end.filter(RunComparison::isClean).isPresent();
  }

  /** The steps of the conditions of one evaluation, up to the condition at a step. */
  public List<Integer> evaluationUpTo(int step) {
    List<Integer> result = new ArrayList<>();
    for (int at = step; at != Step.NONE; at = evaluated(at).previous()) {
      result.add(at);
    }
    return result.reversed();
  }

  /** The condition at a step that has one. */
  public Step.Evaluated evaluated(int step) {
    return steps.get(step).condition().orElseThrow();
  }
}
