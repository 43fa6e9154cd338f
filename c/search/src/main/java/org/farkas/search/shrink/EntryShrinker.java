package org.farkas.search.shrink;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.farkas.source.CppArgument;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.calls.SelectedCalls;
import org.jspecify.annotations.NullMarked;

/** Removes calls from a test that may be one of C++. */
@NullMarked
public record EntryShrinker(SourceModel source, PlainValues plain, Predicate<InputVector> holds) {

  /**
   * Without needless calls on its objects, and with plain values for the calls that are not made.
   */
  public InputVector withFewerCalls(InputVector inputs) {
    return withoutIdleValues(
        SelectedCalls.of(source, inputs).map(it -> without(it, it.earlierSteps())).orElse(inputs));
  }

  /** An entry has hundreds of such values, so they go in one step. */
  private InputVector withoutIdleValues(InputVector inputs) {
    EntryParameters parameters = new EntryParameters(source, inputs);
    InputVector cleared = inputs;
    for (InputObject object : inputs.layout().objects()) {
      if (parameters.isIdle(object)) {
        int id = object.id();
        cleared =
            cleared.withValue(
                id, UnusedInputs.cleared(object, cleared.values().get(id), new BitSet(), plain));
        if (object.guessedCount() && object.count() > 1) {
          cleared = Shortening.of(cleared, id, 1).orElse(cleared);
        }
      }
    }
    return cleared.equals(inputs) || !holds.test(cleared) ? inputs : cleared;
  }

  /** Without the calls such as {@code init()} that go to a fake, or repeat the unit. */
  public InputVector withoutPointlessCalls(InputVector inputs) {
    List<CppArgument.Step> pointless = new EntryParameters(source, inputs).pointlessCalls();
    return SelectedCalls.of(source, inputs).map(it -> without(it, pointless)).orElse(inputs);
  }

  /** Without the calls of those steps that the test does not need. */
  private InputVector without(SelectedCalls given, List<CppArgument.Step> steps) {
    SelectedCalls best = given;
    for (CppArgument.Step step : steps) {
      SelectedCalls fewer = best.without(step);
      best = holds.test(fewer.inputs()) ? fewer : best;
    }
    return best.inputs();
  }
}
