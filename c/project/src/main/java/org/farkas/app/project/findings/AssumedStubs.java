package org.farkas.app.project.findings;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.search.Finding;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Tells whether a fault depends on what its test lets a stub return or write. */
@NullMarked
public final class AssumedStubs {
  private static final int MAX_VARIED = 16;

  private AssumedStubs() {}

  /** The functions whose stubs its run calls, or has planned results for. */
  public static Set<String> calledStubs(Finding finding) {
    return Stream.concat(
            finding.run().stubCalls().entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(Map.Entry::getKey),
            finding.inputs().stubCalls().stream().map(StubCall::function))
        .collect(Collectors.toSet());
  }

  /** The test is simplified, so a number that is not zero matters. */
  static boolean areNeededBy(Finding finding, Machine machine) {
    if (calledStubs(finding).isEmpty()) {
      return false;
    }
    InputVector inputs = machine.withCalls(finding.inputs(), AssumedState.MAX_INSTRUCTIONS);
    return finding.kind().equals(UndefinedKind.DIVISION_BY_ZERO.label())
        || inputs.dynamicObjects().stream()
            .filter(each -> !isCallback(each))
            .anyMatch(each -> !isZero(inputs.values().get(each.id())))
        || inputs.dynamicObjects().stream()
            .filter(each -> each.elementType() instanceof CType.Int && !isCallback(each))
            .limit(MAX_VARIED)
            .anyMatch(each -> zeroIsData(finding, inputs, each, machine));
  }

  /** Whether 1 avoids the fault on the same path. A status of 1 would take another path. */
  private static boolean zeroIsData(
      Finding finding, InputVector inputs, InputObject number, Machine machine) {
    InputVector one =
        inputs.withValue(number.id(), inputs.values().get(number.id()).withBits(0, Byte.SIZE, 1));
    if (AssumedState.repeats(finding, one, machine)) {
      return false;
    }
    Trace before = AssumedState.course(inputs, machine).trace();
    return AssumedState.course(one, machine).trace().commonPrefix(before) == before.size();
  }

  private static boolean isZero(ObjectValue value) {
    return IntStream.range(0, value.sizeBytes()).allMatch(i -> value.byteAt(i) == 0);
  }

  /** A function that the caller passes, such as one that compares keys, may return 1 or -1. */
  private static boolean isCallback(InputObject object) {
    return object.origin() instanceof InputObject.StubResult result
        && StubNames.isPointerStub(result.function());
  }
}
