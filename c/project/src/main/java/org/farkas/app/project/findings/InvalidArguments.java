package org.farkas.app.project.findings;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.farkas.exec.library.LengthNames;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.search.Finding;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.PlainValues;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.calls.PreparedInputs;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Tells whether a fault depends on a number that callers are probably not meant to pass. */
@NullMarked
final class InvalidArguments {
  private static final int MAX_MEMBERS = 16;

  private InvalidArguments() {}

  static boolean areNeededBy(Finding finding, Set<Integer> structures, Machine machine) {
    // Other values tell nothing about a fault that only a sanitizer sees.
    boolean followed = !AssumedState.isBeyond(finding, machine);
    return AssumedState.reachable(finding.inputs()).stream()
        .flatMap(
            each ->
                structures.contains(each.id())
                    ? InputCell.of(each)
                        .filter(it -> it.bits(finding.inputs()) != 0)
                        .limit(MAX_MEMBERS)
                    : each.origin() instanceof InputObject.Parameter
                            && each.elementType().isNumber()
                        ? InputCell.of(each)
                        : Stream.empty())
        .filter(each -> each.cell().bitWidth() <= Long.SIZE)
        .anyMatch(
            each ->
                isOutOfRange(finding, each) || (followed && isUnchecked(finding, each, machine)));
  }

  /** A negative number, or a value that its enumeration lacks. */
  private static boolean isOutOfRange(Finding finding, InputCell argument) {
    double number = argument.floating() ? 0 : argument.real(finding.inputs());
    return argument.cell().type() instanceof CType.Enumeration type
        ? type.constants().stream().noneMatch(each -> each.value() == number)
        : number < 0;
  }

  /**
   * Whether another value avoids the fault, although no decision before the fault looks at it. Such
   * an index or shift has a precondition. Divisors and lengths are different: they often come from
   * outside, and must be checked.
   */
  private static boolean isUnchecked(Finding finding, InputCell argument, Machine machine) {
    if (finding.kind().equals(UndefinedKind.DIVISION_BY_ZERO.label())
        || PreparedInputs.withoutValue(finding.inputs()).contains(argument.object())
        || (finding.inputs().object(argument.object()).elementType().isInteger()
            && LengthNames.isLength(argument.cell().path())
            && argument.real(finding.inputs()) > 0)) {
      return false;
    }
    List<InputVector> others =
        otherBits(argument).mapToObj(bits -> argument.with(finding.inputs(), bits)).toList();
    if (others.stream().allMatch(each -> AssumedState.repeats(finding, each, machine))) {
      return false;
    }
    Trace before = AssumedState.course(finding.inputs(), machine).trace();
    return others.stream()
        .allMatch(
            each ->
                AssumedState.course(each, machine).trace().commonPrefix(before) == before.size());
  }

  private static LongStream otherBits(InputCell argument) {
    return switch (argument.cell().type()) {
      case CType.Int type when type.kind() != CType.IntKind.BOOL ->
          LongStream.of(0, 1, 10, argument.cell().greatest().longValue());
      case CType.Floating _ ->
          LongStream.of(-1000, 0, 1, 1000)
              .map(
                  each ->
                      argument.cell().bitWidth() == Float.SIZE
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
