package org.farkas.search.confirm;

import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.source.marks.Postcondition;
import org.farkas.trace.TraceWord;
import org.jspecify.annotations.NullMarked;

/**
 * Undefined behaviour inside a postcondition counts as a violation, because a wrong result often
 * causes it. The check begins by passing the false side of its probe, and passes no other mark.
 */
@NullMarked
final class PostconditionFaults {
  private PostconditionFaults() {}

  /** The end of a run, as a failed check if the run faults in one. */
  static PathEnd end(DecisionModel source, ConcreteRun run) {
    if (source.decisions().isEmpty() || run.trace().size() == 0) {
      return run.end();
    }
    Decision check = source.decisions().getLast();
    int last = run.trace().word(run.trace().size() - 1);
    if (check.kind() == Decision.Kind.POSTCONDITION
        && TraceWord.kind(last) == TraceWord.CONDITION
        && TraceWord.payload(last) == 2 * check.conditions().getFirst()
        && run.end() instanceof PathEnd.Undefined fault
        && fault.guessedSubject().isEmpty()) {
      String message =
          Postcondition.ASSERTION + check.text() + "() has undefined behaviour: " + fault.message();
      return new PathEnd.Aborted(fault.where(), message, PathEnd.AbortCause.ASSERTION);
    }
    return run.end();
  }
}
