package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.reduce.Reducer;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.search.shrink.UnplannedObjects;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/**
 * Removes the set-up of a strengthened test that changes nothing which it covers, checks or kills:
 * members, variables, objects, and the rows and outputs of stubs.
 */
@NullMarked
final class SetUpReduction {
  private final Judge judge;
  private final Suite suite;
  private final Suite.Test test;
  private final Budget budget;
  private InputVector inputs;

  SetUpReduction(Judge judge, Suite suite, Suite.Test test, Budget budget) {
    this.judge = judge;
    this.suite = suite;
    this.test = test;
    this.budget = budget;
    this.inputs = test.baseline.inputs;
  }

  void run() {
    List<UnaryOperator<InputVector>> afterFree =
        inputs.stubCalls().stream()
            .filter(
                it -> it.result().isEmpty() && it.function().matches("(?i).*(free|destroy|delete)"))
            .flatMap(it -> Stream.ofNullable(it.outputs().get(0)))
            .<UnaryOperator<InputVector>>map(id -> it -> withoutOutput(it, id))
            .toList();
    if (!afterFree.isEmpty()) {
      replace(afterFree);
    }
    reduce(parts());
    reduce(flags());
  }

  /** Kills take many runs to check, so each part is checked for them only if all together fail. */
  private void reduce(List<UnaryOperator<InputVector>> parts) {
    List<UnaryOperator<InputVector>> idle = removable(parts, this::isAlike);
    if (!idle.isEmpty() && !replace(idle)) {
      List<UnaryOperator<InputVector>> fewer =
          removable(idle, each -> isAlike(each) && suite.keeps(test, each));
      if (!fewer.isEmpty()) {
        replace(fewer);
      }
    }
  }

  private boolean replace(List<UnaryOperator<InputVector>> removed) {
    boolean replaced = suite.replace(test, UnplannedObjects.removed(without(removed)));
    inputs = test.baseline.inputs;
    return replaced;
  }

  /** Each makes 1 or -1 of a number, in case that the code uses it only as a flag or error code. */
  private List<UnaryOperator<InputVector>> flags() {
    return IntStream.range(0, inputs.objectCount())
        .mapToObj(inputs::object)
        .filter(this::hasLines)
        .flatMap(InputCell::of)
        .filter(
            it ->
                it.cell().bitWidth() <= Long.SIZE
                    && it.cell().type() instanceof CType.Int
                    && Math.abs(it.integer(inputs)) > 1)
        .filter(it -> !it.cell().path().endsWith("]") && !it.length())
        .<UnaryOperator<InputVector>>map(
            cell -> it -> cell.with(it, cell.encode(Long.signum(cell.integer(inputs)))))
        .toList();
  }

  private boolean hasLines(InputObject object) {
    return !inputs.values().get(object.id()).equals(ObjectValue.zero(object.sizeBytes()))
        && switch (object.origin()) {
          case InputObject.Global _, InputObject.Fixed _, InputObject.StubResult _ -> true;
          case InputObject.Pointee _ -> object.elementType() instanceof CType.Record;
          default -> false;
        };
  }

  /** Each removes one part. */
  private List<UnaryOperator<InputVector>> parts() {
    List<UnaryOperator<InputVector>> parts = new ArrayList<>();
    // The rows of a stub that fails stay, even if it would fail without them.
    Set<String> later = new HashSet<>();
    test.entry.statedFailures(inputs).forEach(call -> later.add(call.function()));
    for (StubCall call : inputs.stubCalls().reversed()) {
      call.outputs().tailMap(0).keySet().forEach(at -> parts.add(outputRemoval(call, at)));
      if (!call.function().startsWith(CppStub.PREFIX) && later.add(call.function())) {
        parts.add(
            it ->
                it.withStubCalls(
                    it.stubCalls().stream()
                        .filter(other -> !other.function().equals(call.function()))
                        .toList()));
      }
    }
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      if (object.origin() instanceof InputObject.StubOutput
          && object.slots().isEmpty()
          && !inputs.values().get(id).equals(ObjectValue.zero(object.sizeBytes()))) {
        parts.add(it -> it.withValue(object.id(), ObjectValue.zero(object.sizeBytes())));
      }
      if (hasLines(object)) {
        InputCell.of(object)
            .filter(it -> it.cell().bitWidth() <= Long.SIZE && it.bits(inputs) != 0)
            .forEach(cell -> parts.add(it -> cell.with(it, 0)));
        object.slots().stream()
            .filter(slot -> slot.choices().contains(new PointerTarget.Null()))
            .filter(
                _ ->
                    !object.elementType().isScalar()
                        || !(object.origin() instanceof InputObject.StubResult))
            .map(slot -> new InputPointer(object.id(), slot))
            .filter(
                it ->
                    it.in(inputs) instanceof PointerTarget.Into
                        || it.in(inputs) instanceof PointerTarget.Function)
            .forEach(pointer -> parts.add(it -> pointer.with(it, new PointerTarget.Null())));
      }
    }
    return parts;
  }

  /**
   * Removes an output together with those of the earlier calls that give the same result. Otherwise
   * a variable that is declared in a loop would keep the earlier output, which only works by luck.
   */
  private UnaryOperator<InputVector> outputRemoval(StubCall call, int parameter) {
    List<Integer> outputs =
        inputs.stubCalls().stream()
            .filter(it -> it.function().equals(call.function()) && it.call() <= call.call())
            .filter(it -> resultOf(it).equals(resultOf(call)))
            .flatMap(it -> Stream.ofNullable(it.outputs().get(parameter)))
            .toList();
    return whole -> {
      InputVector rest = whole;
      for (int id : outputs) {
        rest = withoutOutput(rest, id);
      }
      return rest;
    };
  }

  private Optional<ObjectValue> resultOf(StubCall call) {
    return call.result().stream().map(id -> inputs.values().get(id)).findFirst();
  }

  private static InputVector withoutOutput(InputVector inputs, int object) {
    List<StubCall> calls = new ArrayList<>();
    for (StubCall call : inputs.stubCalls()) {
      SortedMap<Integer, Integer> rest = new TreeMap<>(call.outputs());
      rest.values().remove(object);
      calls.add(new StubCall(call.function(), call.call(), call.result(), rest));
    }
    return inputs.withStubCalls(calls);
  }

  private List<UnaryOperator<InputVector>> removable(
      List<UnaryOperator<InputVector>> parts, Predicate<InputVector> holds) {
    List<UnaryOperator<InputVector>> removed = new ArrayList<>();
    Reducer.inHalves(
        parts,
        more ->
            more.isEmpty()
                || budget.exhausted()
                || (holds.test(without(Stream.concat(removed.stream(), more.stream()).toList()))
                    && removed.addAll(more)));
    return removed;
  }

  private boolean isAlike(InputVector other) {
    return judge
            .baseline(other)
            .filter(
                run ->
                    judge.assertSame(test.baseline, run)
                        && IntStream.range(0, inputs.objectCount())
                            .allMatch(id -> changesAlike(run, id)))
            .isPresent()
        && test.entry.course(other).filter(test.course::equals).isPresent();
  }

  /** Whether the call still changes what it did, and to the same values. */
  private boolean changesAlike(Judge.Baseline run, int id) {
    ObjectValue before = inputs.values().get(id);
    ObjectValue after = test.baseline.result().after().get(id).value();
    ObjectValue otherBefore = run.inputs.values().get(id);
    ObjectValue otherAfter = run.result().after().get(id).value();
    return IntStream.range(0, Math.min(before.sizeBytes(), after.sizeBytes()))
        .allMatch(
            at ->
                isSame(before, after, at)
                    || (isSame(after, otherAfter, at) && !isSame(otherBefore, otherAfter, at)));
  }

  private static boolean isSame(ObjectValue one, ObjectValue other, int at) {
    return one.byteAt(at) == other.byteAt(at) && one.targetAt(at).equals(other.targetAt(at));
  }

  private InputVector without(List<UnaryOperator<InputVector>> parts) {
    InputVector result = inputs;
    for (UnaryOperator<InputVector> part : parts) {
      result = part.apply(result);
    }
    return result;
  }
}
