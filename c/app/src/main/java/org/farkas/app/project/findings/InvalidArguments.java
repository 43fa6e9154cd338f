package org.farkas.app.project.findings;

import java.util.List;
import java.util.stream.LongStream;
import org.farkas.exec.library.LengthNames;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.search.Finding;
import org.farkas.search.shrink.PlainValues;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PreparedInputs;
import org.farkas.testcase.ScalarCell;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Tells whether a fault depends on a number that callers are probably not meant to pass. */
@NullMarked
final class InvalidArguments {
  private InvalidArguments() {}

  static boolean areNeededBy(Finding finding, Machine machine) {
    // Other values tell nothing about a fault that only a sanitizer sees.
    boolean followed = !AssumedState.isBeyond(finding, machine);
    return AssumedState.reachable(finding.inputs()).stream()
        .filter(each -> each.origin() instanceof InputObject.Parameter)
        .anyMatch(
            each ->
                isOutOfRange(finding, each) || (followed && isUnchecked(finding, each, machine)));
  }

  /** A negative number, or a value that its enumeration lacks. */
  private static boolean isOutOfRange(Finding finding, InputObject argument) {
    double number = number(finding, argument);
    return argument.elementType() instanceof CType.Enumeration type
        ? type.constants().stream().noneMatch(each -> each.value() == number)
        : number < 0;
  }

  /**
   * Whether another value avoids the fault, although no decision before the fault looks at it. Such
   * an index or shift has a precondition. Divisors and lengths are different: they often come from
   * outside, and must be checked.
   */
  private static boolean isUnchecked(Finding finding, InputObject argument, Machine machine) {
    if (finding.kind().equals(UndefinedKind.DIVISION_BY_ZERO.label())
        || argument.sizeBytes() > Long.BYTES
        || PreparedInputs.withoutValue(finding.inputs()).contains(argument.id())
        || (LengthNames.isLength(argument.name()) && number(finding, argument) > 0)) {
      return false;
    }
    List<InputVector> others =
        otherBits(argument)
            .mapToObj(
                bits ->
                    finding
                        .inputs()
                        .withValue(
                            argument.id(),
                            finding
                                .inputs()
                                .values()
                                .get(argument.id())
                                .withBits(0, Byte.SIZE * (int) argument.sizeBytes(), bits)))
            .toList();
    if (others.stream().allMatch(each -> AssumedState.repeats(finding, each, machine))) {
      return false;
    }
    Trace before = AssumedState.course(finding.inputs(), machine).trace();
    return others.stream()
        .allMatch(
            each ->
                AssumedState.course(each, machine).trace().commonPrefix(before) == before.size());
  }

  private static LongStream otherBits(InputObject argument) {
    return switch (argument.elementType()) {
      case CType.Int type when type.kind() != CType.IntKind.BOOL ->
          LongStream.of(0, 1, 10, ScalarCell.of(argument).getFirst().greatest().longValue());
      case CType.Floating _ ->
          LongStream.of(-1000, 0, 1, 1000)
              .map(
                  each ->
                      argument.sizeBytes() == Float.BYTES
                          ? Float.floatToIntBits((float) each)
                          : Double.doubleToLongBits((double) each));
      default -> LongStream.empty();
    };
  }

  /** The value of an integer; 0 for any other object. */
  static double number(Finding finding, InputObject object) {
    if (!object.elementType().isInteger() || object.sizeBytes() > Long.BYTES) {
      return 0;
    }
    ScalarCell cell = ScalarCell.of(object).getFirst();
    return PlainValues.integer(cell, cell.get(finding.inputs().values().get(object.id())))
        .doubleValue();
  }
}
