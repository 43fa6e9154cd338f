package org.farkas.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.SourceSpan;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.exec.observe.Observation;
import org.farkas.model.RunEnd;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.junit.jupiter.api.Test;

/** The checks for {@code int f(int *p)}, which may call {@code send} and {@code ask}. */
class TestPlannerTest {
  private static final CType.Int INT = new CType.Int("int", 32, true, CType.IntKind.OTHER, 4);
  private static final RunEnd EXIT = new RunEnd(RunEnd.Kind.EXITED, 1);

  private record Run(
      RunEnd end, ObservedValue returned, ObservedValue pointee, List<ObservedCall> calls)
      implements Outcome {
    @Override
    public Optional<ObservedValue> result() {
      return Optional.of(returned);
    }

    @Override
    public Optional<ObservedValue> object(InputObject object) {
      return Optional.of(pointee);
    }

    @Override
    public Optional<ObservedValue> variable(String name) {
      return Optional.empty();
    }

    @Override
    public Set<String> variables() {
      return Set.of();
    }

    @Override
    public Optional<Observation.End> details() {
      return Optional.empty();
    }

    @Override
    public Optional<String> printed() {
      return Optional.empty();
    }

    @Override
    public Map<String, Integer> callCounts() {
      return calls.stream().collect(Collectors.toMap(ObservedCall::function, _ -> 1, Integer::sum));
    }

    @Override
    public Optional<List<String>> callOrder() {
      return Optional.of(calls.stream().map(ObservedCall::function).toList());
    }

    @Override
    public List<ObservedCall> callsOf(String stub) {
      return calls.stream().filter(each -> each.function().equals(stub)).toList();
    }
  }

  private static ObjectValue number(int value) {
    return ObjectValue.zero(4).withBits(0, 32, value);
  }

  private static ObservedValue known(int value) {
    return new ObservedValue(number(value), new BitSet(), Optional.empty());
  }

  private static Run leaving(int result, int pointee) {
    return new Run(RunEnd.RETURNED, known(result), known(pointee), List.of());
  }

  private static Run calling(String stub, int... arguments) {
    return new Run(
        RunEnd.RETURNED,
        known(0),
        known(0),
        IntStream.of(arguments)
            .mapToObj(
                each ->
                    new ObservedCall(
                        stub,
                        Map.of(0, new Contents(number(each), new BitSet(), new BitSet(), false)),
                        Map.of(),
                        false))
            .toList());
  }

  private static TestPlan plan(Run run, boolean constant) {
    CType.Pointer type = new CType.Pointer(INT, constant, 8);
    PointerTarget target = new PointerTarget.Into(1, 0);
    List<InputObject> objects =
        List.of(
            new InputObject(
                0,
                new InputObject.Parameter(0),
                "p",
                type,
                1,
                false,
                false,
                false,
                List.of(new PointerSlot(0, "p", type, List.of(target), false))),
            new InputObject(
                1, new InputObject.Pointee(0, 0), "*p", INT, 1, false, false, false, List.of()));
    InputVector inputs =
        new InputVector(
            new InputLayout("f", objects, 1),
            List.of(),
            List.of(ObjectValue.zero(8).withPointer(0, target), number(0)),
            List.of(),
            List.of());
    SourceModel source =
        new SourceModel(
            Path.of("a.c"),
            List.of(
                new FunctionInfo(
                    "f",
                    new CType.Function(INT, List.of(type), false, true),
                    List.of(new FunctionInfo.Parameter("p", type)),
                    false,
                    true,
                    false,
                    false,
                    SourceSpan.UNKNOWN)),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            8);
    return new TestPlanner(source, new AssertedCalls(false, Set.of("send"), false), List.of())
        .plan(inputs, run);
  }

  @Test
  void anotherResultOrObjectFailsTheTest() {
    TestPlan plan = plan(leaving(1, 2), false);
    assertThat(plan.failsIn(leaving(1, 2))).isFalse();
    assertThat(plan.failsIn(leaving(3, 2))).isTrue();
    assertThat(plan.failsIn(leaving(1, 3))).isTrue();
  }

  @Test
  void unknownBytesAreNotCompared() {
    ObservedValue partly =
        new ObservedValue(number(0x105), BitSet.valueOf(new long[] {1}), Optional.empty());
    TestPlan plan = plan(new Run(RunEnd.RETURNED, partly, known(0), List.of()), false);
    assertThat(plan.failsIn(leaving(0x107, 0))).isFalse();
    assertThat(plan.failsIn(leaving(0x205, 0))).isTrue();
  }

  @Test
  void aConstantIsCheckedOnlyIfItChanges() {
    assertThat(plan(leaving(0, 0), true).states()).isEmpty();
    assertThat(plan(leaving(0, 4), true).states()).containsOnlyKeys(1);
    assertThat(plan(leaving(0, 0), false).states()).containsOnlyKeys(1);
  }

  @Test
  void commandsAreCountedAndOrdered() {
    TestPlan plan = plan(calling("send", 1, 2), false);
    assertThat(plan.failsIn(calling("send", 1, 2))).isFalse();
    assertThat(plan.failsIn(calling("send", 2, 1))).isTrue();
    assertThat(plan.failsIn(calling("send", 1, 2, 2))).isTrue();
  }

  @Test
  void queriesMayBeRepeatedAndReordered() {
    TestPlan plan = plan(calling("ask", 1, 2), false);
    assertThat(plan.failsIn(calling("ask", 2, 2, 1))).isFalse();
    assertThat(plan.failsIn(calling("ask", 1, 1))).isTrue();
  }

  @Test
  void onlyAnUnexpectedCommandFailsTheTest() {
    TestPlan plan = plan(leaving(0, 0), false);
    assertThat(plan.failsIn(calling("send", 1))).isTrue();
    assertThat(plan.failsIn(calling("ask", 1))).isFalse();
  }

  @Test
  void aTestThatExitsChecksOnlyItsStatus() {
    TestPlan plan = plan(new Run(EXIT, known(0), known(0), List.of()), false);
    assertThat(plan.failsIn(new Run(EXIT, known(5), known(5), calling("send", 1).calls())))
        .isFalse();
    assertThat(
            plan.failsIn(new Run(new RunEnd(RunEnd.Kind.EXITED, 2), known(0), known(0), List.of())))
        .isTrue();
  }

  @Test
  void theIdDependsOnTheScenarioAndNotOnTheChecks() {
    TestPlan plan = plan(leaving(1, 2), false);
    TestPlan other = plan.planner().plan(plan.inputs().withValue(1, number(7)), leaving(1, 2));
    assertThat(plan.id())
        .contains("110ee597854f")
        .isEqualTo(plan(leaving(3, 4), false).id())
        .isNotEqualTo(other.id());
  }
}
