package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.search.shrink.DistinctNumbers;
import org.farkas.search.shrink.DistinctNumbers.Group;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.strategy.strengthen.Judge.Baseline;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the used numbers of one test small values that differ from each other and from 0 and 1, as
 * far as a condition allows. With equal or neutral operands, most mistakes give the right result.
 */
@NullMarked
final class DistinctValues {

  /** Each round may reach inputs that the last did not, such as the next character of a string. */
  private static final int ROUNDS = 3;

  private static final int SMALL = 127;
  private static final int ROOM = 8;
  private static final int MAX_POINTERS = 8;
  private static final int MAX_VALUES = 32;
  private static final int MAX_VALUES_PER_OBJECT = 16;

  private final Judge judge;
  private final UsedInputs used;
  private final Entry entry;
  private final Predicate<InputVector> holds;
  private final Set<Object> done = new HashSet<>();
  private final Set<String> markedArrays = new HashSet<>();
  private final Set<Double> taken = new HashSet<>();
  private final Map<Integer, Integer> perObject = new HashMap<>();
  private InputVector best;
  private int values;
  private boolean changed;

  private DistinctValues(
      Judge judge, UsedInputs used, Entry entry, Predicate<InputVector> holds, InputVector start) {
    this.judge = judge;
    this.used = used;
    this.entry = entry;
    this.holds = holds;
    this.best = start;
  }

  /** Inputs of which the condition holds; the same ones if no value can change. */
  static InputVector of(
      InputVector inputs, Judge judge, UsedInputs used, Entry entry, Predicate<InputVector> holds) {
    InputVector grown = UsedInputs.grown(inputs, ROOM);
    DistinctValues search =
        new DistinctValues(
            judge, used, entry, holds, grown.equals(inputs) || holds.test(grown) ? grown : inputs);
    search.giveObjects();
    search.giveCopiedPointers();
    for (int round = 0; round < ROUNDS && search.round(); round++) {}
    search.avoidWrapping();
    if (!search.changed) {
      return inputs;
    }
    return judge
        .baseline(search.best)
        .map(test -> UsedInputs.trimmed(test, inputs))
        .filter(holds)
        .orElse(search.best);
  }

  /** A parameter that is NULL without need points to an object, which the test can check. */
  private void giveObjects() {
    for (InputObject object : best.layout().objects()) {
      if (object.origin() instanceof InputObject.Parameter
          && object.elementType() instanceof CType.Pointer pointer
          && (UsedInputs.isNumber(pointer.pointee())
              || (pointer.pointee() instanceof CType.Record
                  && entry.task.function().cpp().isEmpty()
                  && !best.kind().isPrepared()))) {

        for (PointerSlot slot : object.slots()) {
          InputPointer parameter = new InputPointer(object.id(), slot);
          if (parameter.isNull(best)
              && slot.choices().size() > 1
              && slot.choices().get(1) instanceof PointerTarget.Into own) {
            attempt(parameter.with(best, own));
          }
        }
      }
    }
  }

  /** A pointer that the function merely returns, copies or passes on points to something. */
  private void giveCopiedPointers() {
    Optional<Baseline> start = judge.baseline(best);
    List<InputPointer> pointers = start.map(used::nullPointers).orElse(List.of());
    long addresses = start.map(DistinctValues::addresses).orElse(0L);
    for (InputPointer pointer : pointers.stream().limit(MAX_POINTERS).toList()) {
      if (pointer.object() < best.objectCount() && !entry.task.budget().exhausted()) {
        InputVector filled = pointer.filled(best);
        long more = judge.baseline(filled).map(DistinctValues::addresses).orElse(0L);
        // One more is the pointer itself.
        addresses = more > addresses + 1 && attempt(filled) ? more : addresses;
      }
    }
  }

  /** How many pointers are not NULL after a run, or in the calls of its callbacks. */
  private static long addresses(Baseline test) {
    Stream<ObjectValue> passed =
        test.calls().stream()
            .filter(
                call ->
                    StubNames.isPointerStub(call.function()) || CppStub.isCallback(call.function()))
            .flatMap(call -> call.values().values().stream())
            .map(ObservedCall.Contents::value);
    return Stream.concat(
            Stream.concat(test.result().returned().stream(), test.result().after().stream())
                .map(it -> it.value()),
            passed)
        .flatMap(value -> value.pointers().values().stream())
        .filter(target -> !(target instanceof PointerTarget.Null))
        .count();
  }

  /** Returns whether there were new cells. */
  private boolean round() {
    Optional<Baseline> test = judge.baseline(best);
    if (test.isEmpty()) {
      return false;
    }
    InputVector planned = test.get().original.planned();
    EntryChoices choices = used.choices(planned);
    SequencedMap<Object, List<InputCell>> fresh = new LinkedHashMap<>();
    for (InputCell cell : used.cells(test.get().original)) {
      Object key = key(cell, planned, test.get());
      if (!done.contains(key)
          && !choices.steers(cell)
          && !choices.belongsToOutput(cell)
          && !isInWrittenStructure(cell, planned)
          && needsValue(cell, test.get())) {
        fresh.computeIfAbsent(key, _ -> new ArrayList<>()).add(cell);
      }
    }
    done.addAll(fresh.keySet());
    List<Group> dull = new ArrayList<>();
    for (List<InputCell> cells : fresh.values()) {
      InputCell first = cells.getFirst();
      if (isDull(first, planned)
          && values < MAX_VALUES
          && perObject.merge(first.object(), 1, Integer::sum) <= MAX_VALUES_PER_OBJECT) {
        dull.add(new Group(cells, values++));
      }
    }
    InputVector before = best;
    InputVector distinct =
        DistinctNumbers.of(
            planned,
            dull,
            entry.plain,
            each -> !entry.task.budget().exhausted() && holds.test(each));
    best = distinct.equals(planned) ? before : distinct;
    changed |= !distinct.equals(planned);
    return !best.equals(before);
  }

  /**
   * Calls of a stub with the same arguments get the same result, so that the test still passes when
   * the code asks less often.
   */
  private static Object key(InputCell cell, InputVector inputs, Baseline test) {
    if (inputs.object(cell.object()).origin() instanceof InputObject.StubResult result) {
      Optional<ObservedCall> call =
          test.calls().stream()
              .filter(each -> each.function().equals(result.function()))
              .skip(result.call())
              .findFirst();
      return List.of(call, cell.cell().bitOffset(), cell.bits(inputs));
    }
    return List.of(cell.object(), cell.cell().bitOffset());
  }

  /**
   * Numbers in all structures that stubs write would fill a test; survivors get those they need.
   */
  private static boolean isInWrittenStructure(InputCell cell, InputVector inputs) {
    InputObject object = inputs.object(cell.object());
    return object.origin() instanceof InputObject.StubOutput
        && object.elementType() instanceof CType.Record;
  }

  /** What the code only overwrites needs a value to show that write; in an array, one does. */
  private boolean needsValue(InputCell cell, Baseline test) {
    if (!UsedInputs.isOverwritten(cell, test)) {
      return true;
    }
    ObjectValue after = test.result().after().get(cell.object()).value();
    // A single character in the midst of a text member is hard to read.
    return !(cell.character()
            && test.inputs.object(cell.object()).elementType() instanceof CType.Record)
        && after.sizeBytes() == test.inputs.values().get(cell.object()).sizeBytes()
        && cell.cell().get(after) == cell.bits(test.inputs)
        && markedArrays.add(cell.cell().path().replaceAll("\\[\\d+]", ""));
  }

  /** A size from which the code subtracts becomes so large that the difference is positive. */
  private void avoidWrapping() {
    Optional<Baseline> start = judge.baseline(best);
    long wraps = start.map(DistinctValues::wrapped).orElse(0L);
    for (InputCell cell :
        wraps == 0 ? List.<InputCell>of() : used.cells(start.orElseThrow().original)) {
      if (wraps > 0 && cell.in(best) && cell.length() && !entry.task.budget().exhausted()) {
        InputVector larger =
            cell.with(best, cell.encode(cell.cell().bitWidth() > Byte.SIZE ? 256 : 64));
        long left = judge.baseline(larger).map(DistinctValues::wrapped).orElse(wraps);
        wraps = left < wraps && attempt(larger) ? left : wraps;
      }
    }
  }

  /** How many results and arguments of stubs lie just below zero, or below a power of two. */
  private static long wrapped(Baseline test) {
    return Stream.concat(
            test.result().returned().stream().map(it -> it.value()),
            test.calls().stream()
                .flatMap(it -> it.values().values().stream())
                .map(ObservedCall.Contents::value))
        .filter(
            it ->
                it.sizeBytes() >= Integer.BYTES
                    && it.sizeBytes() <= Long.BYTES
                    && it.bits(Byte.SIZE, 24) == 0xff_ffff)
        .count();
  }

  private boolean isDull(InputCell cell, InputVector inputs) {
    double value = cell.real(inputs);
    if (cell.truth() || !cell.enumerators().isEmpty()) {
      return value == 0 && !cell.truth();
    }
    return value == 0 || Math.abs(value) == 1 || !(Math.abs(value) <= SMALL) || !taken.add(value);
  }

  private boolean attempt(InputVector candidate) {
    if (candidate.equals(best) || entry.task.budget().exhausted() || !holds.test(candidate)) {
      return false;
    }
    best = candidate;
    changed = true;
    return true;
  }
}
