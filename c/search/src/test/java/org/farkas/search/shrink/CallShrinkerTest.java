package org.farkas.search.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.source.RepeatedCalls;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.calls.CountedSteps;
import org.farkas.testcase.calls.InputRole;
import org.farkas.testcase.calls.Repetitions;
import org.junit.jupiter.api.Test;

class CallShrinkerTest {
  private static final CType.Int SHORT = new CType.Int("short", 16, true, CType.IntKind.OTHER, 2);
  private static final InputVector REPEATED =
      InputVector.of(
          new InputLayout(
              "f",
              List.of(
                  new InputObject(
                      0,
                      new InputObject.Global(RepeatedCalls.TIMES),
                      "times",
                      SHORT,
                      3,
                      false,
                      false,
                      false,
                      List.of())),
              1),
          List.of(ObjectValue.zero(6)));

  private static List<Integer> counts(InputVector inputs) {
    return IntStream.range(0, 3).mapToObj(step -> Repetitions.times(inputs, step)).toList();
  }

  private static List<Integer> shortened(boolean joinable, Predicate<List<Integer>> holds) {
    CountedSteps calls =
        new CountedSteps(List.of(40, 40, 40), each -> Repetitions.with(REPEATED, each), joinable);
    return counts(CallShrinker.shortened(calls, each -> holds.test(counts(each))));
  }

  @Test
  void needlessStepsGoAndTheOthersRepeatAsLittleAsTheyCan() {
    assertThat(shortened(false, it -> it.get(0) >= 17 && it.get(2) >= 1)).containsExactly(17, 0, 1);
  }

  @Test
  void stepsOfOneFunctionAreJoined() {
    Predicate<List<Integer>> enough = it -> it.get(0) + it.get(1) + it.get(2) >= 100;

    assertThat(shortened(true, enough)).containsExactly(100, 0, 0);
    assertThat(shortened(false, enough)).containsExactly(40, 40, 20);
  }

  @Test
  void theArrayOfRepetitionsIsNoValue() {
    assertThat(InputRole.of(REPEATED.object(0))).isEqualTo(InputRole.COUNT);
  }
}
