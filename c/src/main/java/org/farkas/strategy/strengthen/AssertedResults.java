package org.farkas.strategy.strengthen;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Snapshot;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares the run of a mutant with the original one, in what a written test asserts. */
@NullMarked
final class AssertedResults {
  /** Tests check the arguments of so many calls of each stub. */
  private static final int CHECKED_CALLS = 8;

  private final AssertedCalls asserted;
  private final Set<String> variables;

  AssertedResults(SourceModel source, AssertedCalls asserted) {
    this.asserted = asserted;
    this.variables =
        source.variables().stream()
            .filter(
                each ->
                    each.enclosingFunction().isEmpty() && !each.hidden() && !each.leftToLibrary())
            .map(VariableInfo::irName)
            .collect(Collectors.toSet());
  }

  boolean differInResults(InputVector inputs, ConcreteRun before, ConcreteRun after) {
    return before.end().getClass() != after.end().getClass()
        || differ(before.returned().orElse(null), after.returned().orElse(null))
        || IntStream.range(0, Math.min(before.after().size(), inputs.objectCount()))
            .filter(id -> isChecked(inputs.object(id)))
            .anyMatch(id -> differ(before.after().get(id), after.after().get(id)))
        || variables.stream()
            .anyMatch(name -> differ(before.variables().get(name), after.variables().get(name)));
  }

  /** Whether a mutant returns bytes without a value where the original returns a known one. */
  static boolean losesResult(ConcreteRun before, ConcreteRun after) {
    return unknownBytes(after) > unknownBytes(before);
  }

  private static int unknownBytes(ConcreteRun run) {
    return run.returned().map(result -> result.unknownBytes().cardinality()).orElse(0);
  }

  boolean differInCalls(InputVector inputs, List<ObservedCall> before, List<ObservedCall> after) {
    return !before.equals(after)
        && Stream.concat(before.stream(), after.stream())
            .map(ObservedCall::function)
            .distinct()
            .anyMatch(stub -> differ(inputs, stub, callsOf(stub, before), callsOf(stub, after)));
  }

  private boolean differ(
      InputVector inputs, String stub, List<ObservedCall> before, List<ObservedCall> after) {
    List<ObservedCall> checked = before.subList(0, Math.min(before.size(), CHECKED_CALLS));
    return asserted.isCommand(stub, inputs)
        ? before.size() != after.size() || !checked.equals(after.subList(0, checked.size()))
        : checked.stream().anyMatch(call -> !call.arguments().isEmpty() && !after.contains(call));
  }

  private static List<ObservedCall> callsOf(String stub, List<ObservedCall> all) {
    return all.stream().filter(call -> call.function().equals(stub)).toList();
  }

  /** Variables are compared by name. */
  private static boolean isChecked(InputObject object) {
    return !object.holdsInput()
        && (object.origin() instanceof InputObject.Pointee
            || object.origin() instanceof InputObject.Fixed);
  }

  private static boolean differ(@Nullable Snapshot before, @Nullable Snapshot after) {
    if (before == null || after == null || before.value().equals(after.value())) {
      return false;
    }
    BitSet unknown = before.unknownBytes();
    unknown.or(after.unknownBytes());
    ObjectValue one = before.value();
    ObjectValue other = after.value();
    return IntStream.range(0, Math.min(one.sizeBytes(), other.sizeBytes()))
            .anyMatch(i -> one.byteAt(i) != other.byteAt(i) && !unknown.get(i))
        || one.pointers().keySet().stream()
            .filter(offset -> !unknown.get(Math.toIntExact(offset)))
            .anyMatch(at -> !Objects.equals(one.pointers().get(at), other.pointers().get(at)));
  }
}
