package org.farkas.emit.values;

import java.util.Arrays;
import java.util.List;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.source.CType;
import org.farkas.testcase.ObservedCall.Contents;
import org.jspecify.annotations.NullMarked;

/**
 * Collects the conditions of {@code expect_call} on one argument. They omit bit-fields, unions, and
 * long arrays of anything but bytes.
 */
@NullMarked
public record CallConditions(
    Addresses addresses, Contents contents, ValueSpelling spelling, List<String> conditions)
    implements ValueChecks {
  private static final int MAX_ELEMENTS = 8;

  @Override
  public void value(CType type, String member) {
    part(type, 0, new Lvalue(member, 0));
  }

  @Override
  public void knownBytes(String array, int from, int to) {
    int end = Math.min(to, from + contents.knownBytes(from));
    if (end > from) {
      byte[] bytes = Arrays.copyOfRange(contents.value().bytes(), from, end);
      add("farkas_with_bytes", array, Comparisons.literal(bytes));
    }
  }

  private void part(CType type, int offset, Lvalue actual) {
    int size = Math.toIntExact(type.sizeBytes());
    SkippedBytes.Mask skipped = SkippedBytes.Mask.of(contents);
    switch (type) {
      case CType.Int _, CType.Enumeration _ when contents.knownBytes(offset) >= size ->
          add("farkas_with", actual.text(), expected(type, offset));
      case CType.Floating _ when size <= Double.BYTES && size >= Float.BYTES -> {
        String expected = expected(type, offset);
        if (!expected.matches("-?[0-9].*")) {
          return; // NaN equals nothing
        }
        if (!skipped.touches(offset, size)) {
          add("farkas_with", actual.text(), expected);
        }
        skipped
            .tolerance(offset, size)
            .ifPresent(
                each ->
                    add(
                        "farkas_with_near",
                        actual.text(),
                        expected + ", " + Comparisons.tolerance(each)));
      }
      case CType.Pointer pointer when !skipped.touches(offset, size) ->
          addresses
              .of(contents.value().targetAt(offset), pointer)
              .ifPresent(expected -> add("farkas_with", actual.text(), expected));
      case CType.Array array when array.element().sizeBytes() == 1 ->
          knownBytes(actual.text(), offset, offset + size);
      case CType.Array array when array.count() <= MAX_ELEMENTS -> {
        for (int i = 0; i < array.count(); i++) {
          int at = offset + i * Math.toIntExact(array.element().sizeBytes());
          part(array.element(), at, actual.element(i, at));
        }
      }
      case CType.Record record when !record.union() -> {
        for (CType.Field field : record.fields()) {
          int at = offset + Math.toIntExact(field.offsetBits() / Byte.SIZE);
          if (!field.bitField()) {
            part(field.type(), at, actual.member(field, at));
          }
        }
      }
      default -> {}
    }
  }

  private String expected(CType type, long offset) {
    return spelling.scalar(
        type, contents.value(), offset * Byte.SIZE, Math.toIntExact(type.sizeBytes() * Byte.SIZE));
  }

  private void add(String macro, String member, String expected) {
    conditions.add(OwnNames.mark("%s(%s, %s)".formatted(macro, member, expected)));
  }
}
