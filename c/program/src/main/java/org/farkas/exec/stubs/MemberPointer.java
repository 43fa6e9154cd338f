package org.farkas.exec.stubs;

import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.List;
import java.util.Optional;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.jspecify.annotations.NullMarked;

/**
 * The places of the members that a {@link PointsIntoItself} names, in bytes.
 *
 * @param pointer the offset of the pointer
 * @param array the offset of the array
 */
@NullMarked
public record MemberPointer(int pointer, int array, int arrayBytes) {
  /** Empty unless the function has a writable structure with such members. */
  public static Optional<MemberPointer> of(CType.Function type, PointsIntoItself fact) {
    List<CType.Field> fields = members(type, fact.structure());
    return fields.stream()
        .filter(
            each ->
                each.name().equals(fact.pointer())
                    && !each.constant()
                    && StubAnalysis.isBytePointer(each.type()))
        .flatMap(
            pointer ->
                fields.stream()
                    .filter(each -> each.name().equals(fact.array()) && isByteArray(each.type()))
                    .map(
                        array ->
                            new MemberPointer(
                                offset(pointer), offset(array), (int) array.type().sizeBytes())))
        .findFirst();
  }

  /** The members of the writable structure that a parameter or the result points to. */
  static List<CType.Field> members(CType.Function type, int structure) {
    CType holder =
        structure >= 0 && structure < type.parameters().size()
            ? type.parameters().get(structure)
            : structure == RESULT ? type.result() : new CType.Void();
    return holder instanceof CType.Pointer pointer
            && !pointer.pointeeConst()
            && pointer.pointee() instanceof CType.Record record
            && !record.union()
        ? record.fields()
        : List.of();
  }

  static boolean isByteArray(CType type) {
    return type instanceof CType.Array array
        && array.count() > 0
        && StubAnalysis.isByte(array.element());
  }

  private static int offset(CType.Field field) {
    return Math.toIntExact(field.offsetBits() / Byte.SIZE);
  }
}
