package org.farkas.search.examples;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.calls.CountedSteps;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/**
 * The call sequences in which samples are tried first: the constructors and the unit, alone or with
 * one operation that takes bytes, such as {@code feed(parser, data, size)}.
 */
@NullMarked
final class ShortSequences {
  private ShortSequences() {}

  /** Those with the arguments of a vector. */
  static List<InputVector> of(Preparation preparation, InputVector arguments) {
    CountedSteps operations = PreparedInputs.operations(arguments, preparation);
    InputVector none = operations.without(0, operations.size()).inputs();
    List<InputVector> all = new ArrayList<>(List.of(none));
    Set<String> known = new HashSet<>();
    for (Preparation.Step step : preparation.steps().reversed()) {
      for (int i = 0; i < step.calls().size(); i++) {
        Preparation.Call call = step.calls().get(i);
        if (step.times().isPresent() && takesBytes(call) && known.add(call.function().name())) {
          all.add(
              PreparedInputs.with(PreparedInputs.with(none, step.times(), 1), step.choice(), i));
        }
      }
    }
    return all;
  }

  private static boolean takesBytes(Preparation.Call call) {
    return call.function().parameters().stream()
        .anyMatch(each -> ByteInputs.pointsToBytes(each.declaredType()));
  }
}
