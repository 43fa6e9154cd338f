package org.farkas.search.confirm;

import org.farkas.model.DecisionModel;
import org.farkas.model.Probe;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceWord;
import org.jspecify.annotations.NullMarked;

/**
 * Data-flow probes notice writes through pointers only to variables whose address the program
 * takes. A test that passes the address of a variable therefore gets no credit for their probes.
 */
@NullMarked
final class AliasedVariables {
  private AliasedVariables() {}

  /** The trace up to the first probe that these inputs may mislead. */
  static Trace trusted(DecisionModel source, InputVector inputs, Trace trace) {
    boolean probes =
        !source.decisions().isEmpty() && source.decisions().getLast().probe().isPresent();
    if (!probes || !pointsIntoVariable(inputs)) {
      return trace;
    }
    for (int i = 0; i < trace.size(); i++) {
      int word = trace.word(i);
      if (TraceWord.kind(word) == TraceWord.SWITCH) {
        i += 2; // the operand
      } else if (TraceWord.kind(word) == TraceWord.CONDITION
          && ofVariable(source, TraceWord.payload(word) >>> 1)) {
        return trace.prefix(i);
      }
    }
    return trace;
  }

  private static boolean ofVariable(DecisionModel source, int condition) {
    return source
        .decisions()
        .get(source.conditions().get(condition).decision())
        .probe()
        .flatMap(Probe::defUse)
        .filter(Probe.DefUse::staticStorage)
        .isPresent();
  }

  private static boolean pointsIntoVariable(InputVector inputs) {
    return inputs.values().stream()
        .flatMap(value -> value.pointers().values().stream())
        .anyMatch(
            target ->
                target instanceof PointerTarget.Variable
                    || (target instanceof PointerTarget.Into into
                        && isVariable(inputs.object(into.object()).origin())));
  }

  private static boolean isVariable(InputObject.Origin origin) {
    return origin instanceof InputObject.Global || origin instanceof InputObject.InitialVariable;
  }
}
