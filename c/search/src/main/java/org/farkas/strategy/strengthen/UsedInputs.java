package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.strategy.strengthen.Judge.Baseline;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/**
 * The parts of a test's inputs that its run reads or writes. Only these get other values, so that
 * the test stays short.
 */
@NullMarked
final class UsedInputs {
  private static final int MAX_OBJECT_BYTES = 16 << 10;

  /** Of a structure that is passed or returned whole, only the first numbers count as used. */
  private static final int MAX_PASSED_CELLS = 16;

  private final IdentityHashMap<InputObject, List<ScalarCell>> cellsOf = new IdentityHashMap<>();
  private final SourceModel source;

  UsedInputs(SourceModel source) {
    this.source = source;
  }

  EntryChoices choices(InputVector inputs) {
    return new EntryChoices(source, inputs);
  }

  /** The numbers, parameters first. They include the results of calls that had no plan. */
  List<InputCell> cells(MutantRuns.Original test) {
    return cells(test.planned(), id -> accessed(test, id));
  }

  /** Also the numbers that only a mutant may read. */
  List<InputCell> allCells(InputVector inputs) {
    BitSet all = new BitSet();
    all.set(0, MAX_OBJECT_BYTES);
    return cells(inputs, _ -> all);
  }

  private List<InputCell> cells(InputVector inputs, IntFunction<BitSet> bytesOf) {
    List<InputCell> used = new ArrayList<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      BitSet accessed = bytesOf.apply(id);
      if (!varies(object) || (accessed.isEmpty() && !isPassed(object))) {
        continue;
      }
      List<ScalarCell> cells = cellsOf.computeIfAbsent(object, ScalarCell::of);
      int count = cells.size() - (object.terminated() ? 1 : 0);
      ObjectValue value = inputs.values().get(id);
      for (int i = 0; i < count; i++) {
        ScalarCell cell = cells.get(i);
        boolean seen = isPassed(object) ? i < MAX_PASSED_CELLS : overlaps(accessed, cell);
        if (seen
            && cell.bitWidth() <= Long.SIZE
            && object.slots().stream().noneMatch(slot -> slot.hides(cell, value))) {
          used.add(new InputCell(id, cell));
        }
      }
    }
    return choices(inputs).relevant(used);
  }

  /** The numbers that differ from those of earlier inputs, or from zero where these lack them. */
  List<InputCell> changed(InputVector inputs, InputVector earlier) {
    List<InputCell> changed = new ArrayList<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      if (id >= earlier.objectCount()
          || !inputs.values().get(id).equals(earlier.values().get(id))) {
        for (ScalarCell scalar : cellsOf.computeIfAbsent(inputs.object(id), ScalarCell::of)) {
          InputCell cell = new InputCell(id, scalar);
          if (scalar.bitWidth() <= Long.SIZE
              && cell.bits(inputs) != (cell.in(earlier) ? cell.bits(earlier) : 0)) {
            changed.add(cell);
          }
        }
      }
    }
    return changed;
  }

  /** The inputs with the earlier values in the cells that the run does not use. */
  InputVector withoutUnusedChanges(Baseline test, InputVector earlier) {
    InputVector inputs = test.inputs;
    for (InputCell cell : changed(inputs, earlier)) {
      if (!isPassed(inputs.object(cell.object()))
          && !overlaps(accessed(test.original, cell.object()), cell.cell())) {
        inputs = cell.with(inputs, cell.isAlike(inputs, earlier) ? cell.bits(earlier) : 0);
      }
    }
    return inputs;
  }

  /** The pointers that have a choice. */
  List<InputPointer> pointers(MutantRuns.Original test) {
    InputVector inputs = test.planned();
    List<InputPointer> used = new ArrayList<>();
    Set<Integer> unused = PreparedInputs.unused(inputs);
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      BitSet accessed = accessed(test, id);
      for (PointerSlot slot : varies(object) ? object.slots() : List.<PointerSlot>of()) {
        if (slot.choices().size() > 1
            && !unused.contains(id)
            && (isPassed(object) || accessed.get(Math.toIntExact(slot.offsetBytes())))) {
          used.add(new InputPointer(id, slot));
        }
      }
    }
    return used;
  }

  /** The used pointers that are NULL, and could lead to an object of their own or to a function. */
  List<InputPointer> nullPointers(Baseline test) {
    return pointers(test.original).stream()
        .filter(each -> each.isNull(test.original.planned()))
        .filter(each -> !(each.slot().choices().get(1) instanceof PointerTarget.Beyond))
        .toList();
  }

  /** The pointers that are NULL only in the earlier inputs. */
  static List<InputPointer> setSince(InputVector inputs, InputVector earlier) {
    return InputPointer.of(inputs)
        .filter(
            each ->
                each.slot().choices().contains(new PointerTarget.Null()) && !each.isNull(inputs))
        .filter(each -> each.object() >= earlier.objectCount() || each.isNull(earlier))
        .toList();
  }

  /** The inputs with room for so many elements in each array of numbers whose size is a guess. */
  static InputVector grown(InputVector inputs, int count) {
    InputVector grown = inputs;
    for (int id = 0; id < inputs.objectCount(); id++) {
      if (isResizable(inputs.object(id)) && inputs.object(id).count() < count) {
        grown = grown.resized(id, count);
      }
    }
    return grown;
  }

  /**
   * The inputs without the elements that were added to an earlier version and are not used. An
   * array keeps one spare element, which shows an access behind the last one.
   */
  static InputVector trimmed(Baseline test, InputVector earlier) {
    InputVector trimmed = test.inputs;
    for (int id = 0; id < Math.min(earlier.objectCount(), trimmed.objectCount()); id++) {
      InputObject object = trimmed.object(id);
      if (object.count() > earlier.object(id).count()) {
        long size = object.elementType().sizeBytes();
        long used = Math.ceilDiv(accessed(test.original, id).length(), size);
        long filled =
            Math.ceilDiv(BitSet.valueOf(trimmed.values().get(id).bytes()).length(), 8 * size);
        long count =
            object.terminated()
                ? Math.max(used, filled + 1)
                : Math.max(filled, used > 1 ? used + 1 : used);
        trimmed =
            trimmed.resized(id, Math.clamp(count, earlier.object(id).count(), object.count()));
      }
    }
    return trimmed;
  }

  /** The inputs with one number for each array of which a run uses no more. Buffers stay. */
  static InputVector withSingleNumbers(Baseline test) {
    InputVector result = test.inputs;
    for (InputObject object : test.inputs.layout().objects()) {
      if (isResizable(object)
          && object.count() > 1
          && !object.terminated()
          && !object.elementType().isByte()
          && accessed(test.original, object.id()).length() <= object.elementType().sizeBytes()
          && test.inputs.values().stream()
              .flatMap(it -> it.pointers().values().stream())
              .noneMatch(
                  it ->
                      it instanceof PointerTarget.Into(int id, long offset)
                          && id == object.id()
                          && offset != 0)) {
        result = result.resized(object.id(), 1);
      }
    }
    return result;
  }

  /** Whether a run writes a number in memory before it reads it. */
  static boolean isOverwritten(InputCell cell, Baseline test) {
    return cell.object() < test.inputs.objectCount()
        && !isPassed(test.inputs.object(cell.object()))
        && !overlaps(test.original.readFirst().get(cell.object()), cell.cell());
  }

  static boolean isResizable(InputObject object) {
    return varies(object)
        && object.origin() instanceof InputObject.Pointee
        && object.guessedCount()
        && !object.sparse()
        && isNumber(object.elementType());
  }

  static boolean isNumber(CType type) {
    return type instanceof CType.Int || type instanceof CType.Floating;
  }

  private static BitSet accessed(MutantRuns.Original test, int id) {
    List<BitSet> all = test.accessed();
    return id < all.size() ? all.get(id) : new BitSet();
  }

  private static boolean overlaps(BitSet bytes, ScalarCell cell) {
    int next = bytes.nextSetBit(Math.toIntExact(cell.bitOffset() / Byte.SIZE));
    return next >= 0 && next * (long) Byte.SIZE < cell.bitOffset() + cell.bitWidth();
  }

  private static boolean varies(InputObject object) {
    return !object.holdsInput()
        && object.sizeBytes() <= MAX_OBJECT_BYTES
        && !(object.origin() instanceof InputObject.InitialVariable);
  }

  private static boolean isPassed(InputObject object) {
    return object.origin() instanceof InputObject.Parameter
        || object.origin() instanceof InputObject.StubResult
        || object.origin() instanceof InputObject.StubOutput;
  }
}
