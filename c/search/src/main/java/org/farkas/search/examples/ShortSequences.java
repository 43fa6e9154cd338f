package org.farkas.search.examples;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.source.Preparation;
import org.farkas.testcase.InputVector;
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
    List<Preparation.Step> operations =
        preparation.steps().stream().filter(step -> step.times().isPresent()).toList();
    InputVector none = arguments;
    for (Preparation.Step step : operations) {
      none = with(none, step.times(), 0);
    }
    List<InputVector> all = new ArrayList<>(List.of(none));
    Set<String> known = new HashSet<>();
    for (Preparation.Step step : operations.reversed()) {
      for (int i = 0; i < step.calls().size(); i++) {
        Preparation.Call call = step.calls().get(i);
        if (takesBytes(call) && known.add(call.function().name())) {
          all.add(with(with(none, step.times(), 1), step.choice(), i));
        }
      }
    }
    return all;
  }

  private static boolean takesBytes(Preparation.Call call) {
    return call.function().parameters().stream()
        .anyMatch(each -> ByteInputs.pointsToBytes(each.declaredType()));
  }

  private static InputVector with(
      InputVector inputs, Optional<Preparation.Input> control, long number) {
    return control
        .map(
            each ->
                inputs.withValue(
                    each.index(),
                    inputs.values().get(each.index()).withBits(0, Short.SIZE, number)))
        .orElse(inputs);
  }
}
