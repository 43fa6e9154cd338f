package org.farkas.strategy.strengthen;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.machine.Snapshot;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.exec.observe.Observation;
import org.farkas.ir.MutantSwitch;
import org.farkas.source.CppStub;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares the run of a mutant with the original one, in what a written test asserts. */
@NullMarked
final class AssertedResults {

  private final AssertedCalls calls;
  private final int checkedCalls;
  private final Set<String> variables;

  AssertedResults(SourceModel source, AssertedCalls calls) {
    this.calls = calls;
    this.checkedCalls = AssertedCalls.checkedCalls(source.language());
    this.variables =
        source.variables().stream()
            .filter(
                each ->
                    each.enclosingFunction().isEmpty() && !each.hidden() && !each.leftToLibrary())
            .map(VariableInfo::irName)
            .collect(Collectors.toCollection(HashSet::new));
    variables.add(MutantSwitch.OBJECT_STATE);
  }

  /** Whether some check fails. The cheap comparisons come first. */
  boolean differ(InputVector inputs, MutantRuns.Run before, MutantRuns.Run after) {
    return resultsDiffer(inputs, before.result(), after.result())
        || callsDiffer(inputs, before.calls(), after.calls())
        || (before.printed().filter(text -> !text.isEmpty()).isPresent()
            && after.printed().isPresent()
            && !before.printed().equals(after.printed()))
        || (before.end().isPresent()
            && after.end().isPresent()
            && endsDiffer(inputs, before.end().get(), after.end().get()));
  }

  /** Whether a mutant returns bytes without a value where the original returns a known one. */
  static boolean losesResult(ConcreteRun before, ConcreteRun after) {
    return unknownBytes(after) > unknownBytes(before);
  }

  private static int unknownBytes(ConcreteRun run) {
    return run.returned().map(result -> result.unknownBytes().cardinality()).orElse(0);
  }

  private boolean resultsDiffer(InputVector inputs, ConcreteRun before, ConcreteRun after) {
    return before.end().getClass() != after.end().getClass()
        || snapshotsDiffer(before.returned().orElse(null), after.returned().orElse(null))
        || IntStream.range(0, Math.min(before.after().size(), inputs.objectCount()))
            .filter(id -> isChecked(inputs.object(id)))
            .anyMatch(id -> snapshotsDiffer(before.after().get(id), after.after().get(id)))
        || before.variables().keySet().stream()
            .filter(variables::contains)
            .anyMatch(it -> snapshotsDiffer(before.variables().get(it), after.variables().get(it)));
  }

  private boolean endsDiffer(InputVector inputs, Observation.End before, Observation.End after) {
    return contentsDiffer(before.returned().orElse(null), after.returned().orElse(null))
        || !after.freed().containsAll(before.freed())
        || before.objects().keySet().stream()
            .filter(id -> id >= inputs.objectCount() || isChecked(inputs.object(id)))
            .anyMatch(id -> contentsDiffer(before.objects().get(id), after.objects().get(id)));
  }

  private boolean callsDiffer(
      InputVector inputs, List<ObservedCall> before, List<ObservedCall> after) {
    return !before.equals(after)
        && Stream.concat(before.stream(), after.stream())
            .map(ObservedCall::function)
            .distinct()
            .anyMatch(it -> callsDiffer(inputs, it, callsOf(it, before), callsOf(it, after)));
  }

  private boolean callsDiffer(
      InputVector inputs, String stub, List<ObservedCall> before, List<ObservedCall> after) {
    int checked = Math.min(before.size(), checkedCalls);
    if (calls.isCommand(stub, inputs)) {
      return (calls.all() || !CppStub.isDebugOutput(stub, inputs.layout().function()))
          && (before.size() != after.size()
              || IntStream.range(0, checked)
                  .anyMatch(i -> argumentsDiffer(before.get(i), after.get(i))));
    }
    return before.stream()
        .limit(checked)
        .filter(call -> !call.values().isEmpty())
        .anyMatch(call -> after.stream().allMatch(other -> argumentsDiffer(call, other)));
  }

  private static boolean argumentsDiffer(ObservedCall before, ObservedCall after) {
    return before.values().keySet().stream()
        .anyMatch(
            i ->
                contentsDiffer(before.values().get(i), after.values().get(i))
                    || contentsDiffer(before.pointees().get(i), after.pointees().get(i)));
  }

  private static List<ObservedCall> callsOf(String stub, List<ObservedCall> all) {
    return all.stream().filter(call -> call.function().equals(stub)).toList();
  }

  private boolean isChecked(InputObject object) {
    return !object.holdsInput()
        && (object.origin() instanceof InputObject.Pointee
            || object.origin() instanceof InputObject.Fixed
            || object.variable().filter(variables::contains).isPresent());
  }

  private static boolean snapshotsDiffer(@Nullable Snapshot one, @Nullable Snapshot other) {
    return one != null
        && other != null
        && !one.value().equals(other.value())
        && bytesDiffer(one.value(), one.unknownBytes(), other.value(), other.unknownBytes());
  }

  private static boolean contentsDiffer(@Nullable Contents one, @Nullable Contents other) {
    return one != null
        && other != null
        && !one.value().equals(other.value())
        && bytesDiffer(one.value(), one.unknown(), other.value(), other.unknown());
  }

  private static boolean bytesDiffer(
      ObjectValue one, BitSet unknown, ObjectValue other, BitSet unknownInOther) {
    IntPredicate known = at -> !unknown.get(at) && !unknownInOther.get(at);
    return IntStream.range(0, Math.min(one.sizeBytes(), other.sizeBytes()))
            .anyMatch(
                at ->
                    one.byteAt(at) != other.byteAt(at)
                        && known.test(at)
                        && !(mayBeZero(one, at) && mayBeZero(other, at)))
        || Stream.concat(one.pointers().keySet().stream(), other.pointers().keySet().stream())
            .filter(at -> known.test(Math.toIntExact(at)))
            .anyMatch(at -> !pointer(one, at).equals(pointer(other, at)));
  }

  /** Whether a byte may hold the sign of a floating-point zero, which checks ignore. */
  private static boolean mayBeZero(ObjectValue value, int at) {
    int start = at + 1 - Float.BYTES;
    return start % Float.BYTES == 0 && value.bits((long) start * Byte.SIZE, Float.SIZE - 1) == 0;
  }

  private static PointerTarget pointer(ObjectValue value, long offset) {
    return value.pointers().getOrDefault(offset, new PointerTarget.Null());
  }
}
