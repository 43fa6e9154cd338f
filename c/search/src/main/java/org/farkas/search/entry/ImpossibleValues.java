package org.farkas.search.entry;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.model.RunEnd;
import org.farkas.search.shrink.InputCell;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Finds inputs of a C test that no caller passes: a number outside its enumeration, a count beyond
 * its buffer, or a start and an end in different objects.
 */
@NullMarked
public final class ImpossibleValues {
  private static final int MAX_OBJECT_BYTES = 1024;

  private ImpossibleValues() {}

  /** Whether a test has some, and its function does not reject them with an error. */
  public static boolean areAccepted(InputVector inputs, NativeRun run, SourceModel source) {
    Optional<FunctionInfo> unit =
        source.function(inputs.kind().unit()).filter(it -> it.cpp().isEmpty());
    return unit.filter(it -> !rejects(it.type().result(), run)).isPresent()
        && ((inputs.layout().function().equals(unit.get().name())
                && exceedsBuffer(inputs, unit.get()))
            || IntStream.range(0, inputs.objectCount())
                .mapToObj(inputs::object)
                .filter(it -> it.sizeBytes() <= MAX_OBJECT_BYTES)
                .anyMatch(it -> leavesEnumeration(it, inputs) || hasStrayEnd(it, inputs)));
  }

  private static boolean rejects(CType result, NativeRun run) {
    return !run.end().equals(RunEnd.RETURNED)
        || run.returned()
            .filter(it -> it.sizeBytes() > 0)
            .filter(
                it ->
                    result instanceof CType.Pointer
                        ? it.targetAt(0) instanceof PointerTarget.Null
                        : result.isBool()
                            ? it.byteAt(0) == 0
                            : result.isInteger() && it.byteAt(it.sizeBytes() - 1) < 0)
            .isPresent();
  }

  /** Its parameters are the first objects. */
  private static boolean exceedsBuffer(InputVector inputs, FunctionInfo unit) {
    List<Integer> ids = IntStream.range(0, unit.parameters().size()).boxed().toList();
    return BufferArguments.of(unit, ids).stream().anyMatch(it -> !it.agreeing(inputs).isEmpty());
  }

  /** Zero stands for a member that is not set. Flags may be combined. */
  private static boolean leavesEnumeration(InputObject object, InputVector inputs) {
    return InputCell.of(object)
        .filter(it -> !it.enumerators().isEmpty() && it.cell().bitWidth() <= Long.SIZE)
        .anyMatch(
            cell -> {
              long value = cell.integer(inputs);
              long flags = cell.enumerators().stream().reduce(0L, (one, other) -> one | other);
              boolean combines = cell.enumerators().stream().allMatch(it -> Long.bitCount(it) <= 1);
              return value != 0
                  && !cell.enumerators().contains(value)
                  && !(combines && (value & ~flags) == 0);
            });
  }

  private static boolean hasStrayEnd(InputObject object, InputVector inputs) {
    List<PointerSlot> slots = object.slots();
    ObjectValue value = inputs.values().get(object.id());
    return IntStream.range(1, slots.size())
        .filter(i -> slots.get(i).path().matches("(?i).*[.>_]end_?"))
        .filter(
            i ->
                slots.get(i).type().pointee().isInteger()
                    && slots.get(i - 1).type().pointee().isInteger())
        .anyMatch(
            i ->
                slots.get(i - 1).in(value) instanceof PointerTarget.Into start
                    && slots.get(i).in(value) instanceof PointerTarget.Into end
                    && start.object() != end.object());
  }
}
