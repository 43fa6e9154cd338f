package org.farkas.testcase.calls;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.source.RepeatedCalls;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** Reads and sets how often a test makes each of its calls; see {@link RepeatedCalls}. */
@NullMarked
public final class Repetitions {
  private Repetitions() {}

  /** Whether an object is the array of these numbers. */
  public static boolean holdsTimes(InputObject object) {
    return object.origin() instanceof InputObject.Global global
        && global.irName().equals(RepeatedCalls.TIMES);
  }

  /** How often a test makes one of its calls, which are counted from 0. */
  public static int times(InputVector inputs, int step) {
    return array(inputs)
        .map(
            array ->
                (int) inputs.values().get(array.id()).bits((long) step * Short.SIZE, Short.SIZE))
        .orElse(1);
  }

  /** All calls of a test. */
  public static int calls(InputVector inputs) {
    return IntStream.range(0, inputs.kind().calls()).map(step -> times(inputs, step)).sum();
  }

  /** The inputs of repeated calls with other numbers. */
  public static InputVector with(InputVector inputs, List<Integer> times) {
    InputObject array = array(inputs).orElseThrow();
    ObjectValue value = ObjectValue.zero(array.sizeBytes());
    for (int step = 0; step < times.size(); step++) {
      value = value.withBits((long) step * Short.SIZE, Short.SIZE, times.get(step));
    }
    return inputs.with(array, value);
  }

  private static Optional<InputObject> array(InputVector inputs) {
    return inputs.layout().objects().stream().filter(Repetitions::holdsTimes).findFirst();
  }

  /** Whether an object is an argument of a call that the test makes zero times. */
  public static boolean isUnusedArgument(InputVector inputs, InputObject object) {
    if (!(object.origin() instanceof InputObject.Parameter(int index)) || array(inputs).isEmpty()) {
      return false;
    }
    long all =
        inputs.layout().objects().stream()
            .filter(it -> it.origin() instanceof InputObject.Parameter)
            .count();
    return times(inputs, (int) (index / (all / inputs.kind().calls()))) == 0;
  }
}
