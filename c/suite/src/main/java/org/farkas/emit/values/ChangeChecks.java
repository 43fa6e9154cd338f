package org.farkas.emit.values;

import java.util.BitSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.FloatingLiterals;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.exec.observe.Accesses;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Checks the parts of a watched object that a call has changed; see {@link Watches}. */
@NullMarked
public final class ChangeChecks {
  /** An array with more changed elements is compared as a whole. */
  private static final int MAX_SINGLE_ELEMENTS = 4;

  private final Comparisons comparisons;
  private final CodeText out;
  private final SkippedBytes.Mask skipped;

  /** The bytes that have changed or hold no comparable value. */
  private final BitSet touched;

  private final Set<Accesses.Span> written;
  private final BitSet changedBits;

  private ChangeChecks(
      Comparisons comparisons,
      CodeText out,
      SkippedBytes.Mask skipped,
      BitSet touched,
      BitSet changedBits,
      Set<Accesses.Span> written) {
    this.changedBits = changedBits;
    this.written = written;
    this.comparisons = comparisons;
    this.out = out;
    this.skipped = skipped;
    this.touched = touched;
  }

  /**
   * Writes the checks.
   *
   * @param comparisons of the value after the call, writing to {@code out}
   */
  public static void write(
      Place place,
      BitSet changedBits,
      SkippedBytes.Mask skipped,
      Comparisons comparisons,
      Set<Accesses.Span> written,
      CodeText out) {
    CType type = place.array() ? new CType.Array(place.element(), place.count()) : place.element();
    BitSet touched = skipped.bytes();
    changedBits.stream().forEach(bit -> touched.set(bit / Byte.SIZE));
    touched.and(Watches.valueBytes(type));
    new ChangeChecks(comparisons, out, skipped, touched, changedBits, written)
        .part(type, 0, new Lvalue(place.name(), 0));
  }

  private boolean touched(long offset, long sizeBytes) {
    int next = touched.nextSetBit(Math.toIntExact(offset));
    return next >= 0 && next < offset + sizeBytes;
  }

  private void part(CType type, long offset, Lvalue actual) {
    if (!touched(offset, type.sizeBytes()) || byBitFields(type, offset, actual)) {
      return;
    }
    if (type instanceof CType.Record union && hasWrittenMember(union, offset)) {
      CType.Field field = comparisons.writtenMember(union, offset, written).orElseThrow();
      BitSet rest = touched.get((int) offset, (int) (offset + union.sizeBytes()));
      rest.andNot(Watches.valueBytes(field.type()));
      if (!rest.isEmpty()) {
        out.line(OwnNames.mark("farkas_ignore(") + actual.text() + ");");
      }
      part(field.type(), offset, actual.member(field, offset));
    } else if (type instanceof CType.Record record && byMembers(record, offset)) {
      for (CType.Field field : record.fields()) {
        long at = offset + field.offsetBits() / Byte.SIZE;
        if (!field.bitField()) {
          part(field.type(), at, actual.member(field, at));
        }
      }
    } else if (type instanceof CType.Array array && byElements(array, offset)) {
      for (long i = 0; i < array.count(); i++) {
        long at = offset + i * array.element().sizeBytes();
        part(array.element(), at, actual.element(i, at));
      }
    } else if (isScalar(type)
        && (!skipped.touches(offset, type.sizeBytes()) || isInexact(type, offset))) {
      comparisons.changed(type, offset, actual.text());
    } else if (isShortBuffer(type) && !skipped.touches(offset, type.sizeBytes())) {
      comparisons.part(type, offset, OwnNames.mark("farkas_changed_bytes(") + actual.text() + ")");
    } else {
      out.line(OwnNames.mark("farkas_ignore(") + actual.text() + ");");
      comparisons.part(type, offset, actual.text());
    }
  }

  /**
   * Checks the changed members of a structure with bit-fields, if they explain the whole change.
   */
  private boolean byBitFields(CType type, long offset, Lvalue actual) {
    if (!(type instanceof CType.Record record)
        || actual.readOnly()
        || actual.startBytes() != offset
        || Lvalue.hasConstMember(type)
        || skipped.touches(offset, type.sizeBytes())) {
      return false;
    }
    if (record.union()) {
      return comparisons
          .namedMembers(record)
          .anyMatch(
              it ->
                  it.type().sizeBytes() == type.sizeBytes()
                      && byBitFields(it.type(), offset, actual.member(it, offset)));
    }
    BitSet changed =
        changedBits.get((int) offset * Byte.SIZE, (int) (offset + type.sizeBytes()) * Byte.SIZE);
    if (!UnionMembers.hasBitFieldsFor(record, changed)) {
      return false;
    }
    for (CType.Field field : record.fields()) {
      long at = offset + field.offsetBits() / Byte.SIZE;
      if (field.bitField()
          && !changed
              .get((int) field.offsetBits(), (int) field.offsetBits() + field.bitWidth())
              .isEmpty()) {
        comparisons.changedBits(field, offset, actual.text());
      } else if (!field.bitField() && !field.name().isEmpty()) {
        part(field.type(), at, actual.member(field, at));
      }
    }
    return true;
  }

  /** Whether a type is an array of bytes that takes one check. */
  private static boolean isShortBuffer(CType type) {
    return type instanceof CType.Array(CType.Int element, long count)
        && element.sizeBytes() == 1
        && count >= 2
        && count <= 256;
  }

  private boolean isInexact(CType type, long offset) {
    return type instanceof CType.Floating
        && skipped.tolerance(offset, type.sizeBytes()).isPresent();
  }

  /** Bit-fields and unnamed members have no address, so their whole structure is compared. */
  private boolean byMembers(CType.Record record, long offset) {
    return !record.union()
        && record.fields().stream()
            .filter(
                field ->
                    field.bitField()
                        || (field.name().isEmpty()
                            && !hasWrittenMember(
                                field.type(), offset + field.offsetBits() / Byte.SIZE)))
            .noneMatch(
                field -> {
                  long bits =
                      field.bitField() ? field.bitWidth() : Byte.SIZE * field.type().sizeBytes();
                  long first = field.offsetBits() / Byte.SIZE;
                  return touched(
                      offset + first, Math.ceilDiv(field.offsetBits() + bits, Byte.SIZE) - first);
                });
  }

  private boolean hasWrittenMember(CType type, long offset) {
    return type instanceof CType.Record union
        && union.union()
        && comparisons
            .writtenMember(union, offset, written)
            .filter(it -> !it.name().isEmpty())
            .isPresent();
  }

  private boolean byElements(CType.Array array, long offset) {
    long size = array.element().sizeBytes();
    boolean text = array.element().isChar();
    return !text
        && LongStream.range(0, array.count()).filter(i -> touched(offset + i * size, size)).count()
            <= MAX_SINGLE_ELEMENTS;
  }

  private static boolean isScalar(CType type) {
    return type.isInteger()
        || type instanceof CType.Pointer
        || (type instanceof CType.Floating floating && FloatingLiterals.supports(floating));
  }
}
