package org.farkas.emit.values;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.farkas.base.ExtendedFloat;
import org.farkas.exec.observe.Accesses;
import org.farkas.source.CType;
import org.farkas.source.TypeBytes;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;

/** Which member of a union stands for its contents. */
final class UnionMembers {
  private static final double LEAST_REAL = 1e-9;
  private static final double MOST_REAL = 1e18;

  private UnionMembers() {}

  /**
   * The first member that fills the union and has a value bit wherever the contents have a set bit;
   * a member with the union's pointers, where there are any; scalars go before other members, and
   * floating numbers that look like some before the integers that they would be.
   */
  static Optional<CType.Field> choose(
      CType.Record union, ObjectValue value, long offsetBytes, Set<String> named) {
    return union.fields().stream()
        .filter(
            field ->
                !field.bitField()
                    && (field.type().sizeBytes() == union.sizeBytes() || isNamed(field, named)))
        .filter(field -> holds(field, union, value, offsetBytes))
        .filter(field -> hasLiterals(field.type(), value, offsetBytes))
        .min(preference(value, offsetBytes, named));
  }

  /** The smallest member that holds the contents. It has no byte that an initialiser has left. */
  static Optional<CType.Field> smallest(
      CType.Record union, ObjectValue value, long offsetBytes, Set<String> named) {
    return union.fields().stream()
        .filter(field -> !field.bitField() && holds(field, union, value, offsetBytes))
        .filter(field -> hasLiterals(field.type(), value, offsetBytes))
        .min(
            Comparator.comparingLong((CType.Field field) -> field.type().sizeBytes())
                .thenComparing(preference(value, offsetBytes, named)));
  }

  /** The member whose parts are what a run has written to a union. */
  static Optional<CType.Field> written(
      CType.Record union,
      ObjectValue value,
      long offsetBytes,
      Set<Accesses.Span> spans,
      Set<String> named) {
    List<Accesses.Span> inside =
        spans.stream()
            .filter(
                it ->
                    it.offset() >= offsetBytes
                        && it.offset() + it.bytes() <= offsetBytes + union.sizeBytes())
            .toList();
    return union.fields().stream()
        .filter(
            field ->
                !field.bitField()
                    && isNamed(field, named)
                    && hasLiterals(field.type(), value, offsetBytes))
        .filter(
            field ->
                inside.stream()
                    .allMatch(
                        it ->
                            it.bytes() == union.sizeBytes()
                                || it.offset() - offsetBytes + it.bytes()
                                    <= field.type().sizeBytes()))
        .filter(
            field ->
                value
                    .pointers()
                    .subMap(offsetBytes, offsetBytes + field.type().sizeBytes())
                    .entrySet()
                    .stream()
                    .allMatch(
                        it ->
                            it.getValue() instanceof PointerTarget.Null
                                || TypeBytes.pointers(field.type())
                                    .get((int) (it.getKey() - offsetBytes))))
        .filter(_ -> !inside.isEmpty())
        .min(
            Comparator.comparingLong(
                    (CType.Field field) ->
                        inside.stream()
                            .filter(
                                it ->
                                    Subobjects.path(
                                            field.type(),
                                            it.offset() - offsetBytes,
                                            part ->
                                                part.sizeBytes() == it.bytes()
                                                    && part.isScalar()
                                                    && (!(part instanceof CType.Pointer)
                                                        || value
                                                            .pointers()
                                                            .containsKey(it.offset())))
                                        .isEmpty())
                            .count())
                .thenComparing(preference(value, offsetBytes, named)));
  }

  private static Comparator<CType.Field> preference(
      ObjectValue value, long offsetBytes, Set<String> named) {
    return Comparator.comparing((CType.Field field) -> !isNamed(field, named))
        .thenComparingInt(field -> rank(field.type(), value, offsetBytes));
  }

  /** Whether a structure has bit-fields, and a member with a name for each of these bits. */
  static boolean hasBitFieldsFor(CType.Record record, BitSet bits) {
    BitSet rest = (BitSet) bits.clone();
    record.fields().stream()
        .filter(it -> !it.name().isEmpty())
        .forEach(
            it ->
                rest.clear(
                    (int) it.offsetBits(),
                    (int)
                        (it.offsetBits()
                            + (it.bitField()
                                ? it.bitWidth()
                                : it.type().sizeBytes() * Byte.SIZE))));
    return rest.isEmpty()
        && record.fields().stream().anyMatch(CType.Field::bitField)
        && record.fields().stream()
            .allMatch(it -> it.bitField() ? it.bitWidth() < Long.SIZE : !it.name().isEmpty());
  }

  /** The member for an initialiser, which lists only the bit-fields that are set. */
  static Optional<CType.Field> toSet(
      CType.Record union, ObjectValue value, long offsetBytes, Set<String> named) {
    return union.fields().stream()
        .filter(
            it ->
                isNamed(it, named)
                    && it.type() instanceof CType.Record flags
                    && !flags.union()
                    && flags.sizeBytes() == union.sizeBytes()
                    && flags.fields().stream().allMatch(CType.Field::bitField)
                    && holds(it, union, value, offsetBytes))
        .findFirst()
        .or(() -> choose(union, value, offsetBytes, named));
  }

  static boolean isNamed(CType.Field field, Set<String> named) {
    return field.name().isEmpty()
        ? field.type() instanceof CType.Record inner
            && inner.fields().stream().anyMatch(it -> isNamed(it, named))
        : named.contains(field.name());
  }

  /**
   * Whether the contents are values of a type: not all bits are a {@code long double} or a {@code
   * _Bool}. A union within makes its own choice.
   */
  private static boolean hasLiterals(CType type, ObjectValue value, long offsetBytes) {
    return switch (type) {
      case CType.Floating floating when floating.valueBits() == ExtendedFloat.BITS -> {
        BigInteger bits = value.number(offsetBytes * Byte.SIZE, ExtendedFloat.BITS);
        yield ExtendedFloat.ofBits(bits).bits().equals(bits);
      }
      case CType.Int integer ->
          integer.kind() != CType.IntKind.BOOL
              || value.bits(offsetBytes * Byte.SIZE, Byte.SIZE) <= 1;
      case CType.Array(CType element, long count) ->
          LongStream.range(0, count)
              .allMatch(i -> hasLiterals(element, value, offsetBytes + i * element.sizeBytes()));
      case CType.Record record ->
          record.union()
              || record.fields().stream()
                  .filter(field -> !field.bitField())
                  .allMatch(
                      field ->
                          hasLiterals(
                              field.type(), value, offsetBytes + field.offsetBits() / Byte.SIZE));
      case CType.Void _,
          CType.Enumeration _,
          CType.Floating _,
          CType.Pointer _,
          CType.Function _,
          CType.Opaque _ ->
          true;
    };
  }

  private static int rank(CType type, ObjectValue value, long offsetBytes) {
    return switch (type) {
      case CType.Floating floating when looksReal(floating, value, offsetBytes) -> 0;
      case CType.Int _, CType.Enumeration _ -> 1;
      default -> 2;
    };
  }

  /** Bits that are a number of ordinary size, but would be a very large integer. */
  private static boolean looksReal(CType.Floating type, ObjectValue value, long offsetBytes) {
    int bits = type.valueBits();
    if (bits != Integer.SIZE && bits != Long.SIZE || type.sizeBytes() != bits / Byte.SIZE) {
      return false;
    }
    long whole = value.bits(offsetBytes * Byte.SIZE, bits);
    double real =
        bits == Long.SIZE ? Double.longBitsToDouble(whole) : Float.intBitsToFloat((int) whole);
    return Math.abs(real) >= LEAST_REAL && Math.abs(real) <= MOST_REAL;
  }

  /** Whether some union in the type has a first member that is smaller than the union. */
  static boolean firstMemberMayLeaveBytes(CType type) {
    return switch (type) {
      case CType.Array array -> firstMemberMayLeaveBytes(array.element());
      case CType.Record record ->
          record.union()
                  && !record.fields().isEmpty()
                  && record.fields().getFirst().type().sizeBytes() < record.sizeBytes()
              || record.fields().stream().anyMatch(f -> firstMemberMayLeaveBytes(f.type()));
      case CType.Void _,
          CType.Int _,
          CType.Enumeration _,
          CType.Floating _,
          CType.Pointer _,
          CType.Function _,
          CType.Opaque _ ->
          false;
    };
  }

  private static boolean holds(
      CType.Field field, CType.Record union, ObjectValue value, long offsetBytes) {
    BitSet pointers = TypeBytes.pointers(field.type());
    for (long at : value.pointers().subMap(offsetBytes, offsetBytes + union.sizeBytes()).keySet()) {
      if (!pointers.get(Math.toIntExact(at - offsetBytes))) {
        return false;
      }
    }
    if (field.type() instanceof CType.Record flags
        && !flags.union()
        && !flags.fields().isEmpty()
        && flags.fields().stream().anyMatch(CType.Field::bitField)
        && flags.sizeBytes() == union.sizeBytes()
        && value.pointers().subMap(offsetBytes, offsetBytes + union.sizeBytes()).isEmpty()) {
      // An initialiser leaves the bits without a name undefined.
      BitSet all = new BitSet();
      all.set(0, (int) union.sizeBytes() * Byte.SIZE);
      return hasBitFieldsFor(flags, all);
    }
    BitSet values = TypeBytes.values(field.type());
    for (int i = 0; i < union.sizeBytes(); i++) {
      if (value.byteAt(Math.toIntExact(offsetBytes + i)) != 0 && !values.get(i)) {
        return false;
      }
    }
    return true;
  }
}
