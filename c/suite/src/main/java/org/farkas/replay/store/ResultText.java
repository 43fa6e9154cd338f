package org.farkas.replay.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import org.farkas.base.ContentHash;
import org.farkas.source.CType;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;

/**
 * Values in words. The same value always gives the same words, and other values others, except that
 * all addresses of what is no input, function or variable read the same. Numbers stand in decimal
 * (every NaN is NaN), text in quotes, everything else as hexadecimal digits in memory order.
 */
final class ResultText {
  /** Longer values are told by their beginning and a digest. */
  private static final int MAX_CHARACTERS = 300;

  private static final int BEGINNING_CHARACTERS = 64;

  private final InputVector inputs;

  /**
   * @param inputs name what pointers point to
   */
  ResultText(InputVector inputs) {
    this.inputs = inputs;
  }

  /** The words for one element or several of a type; empty if nothing can be compared. */
  Optional<String> of(CType element, ObjectValue value, BitSet skipped) {
    if (opaque(element) || value.sizeBytes() == 0 || skipped.nextClearBit(0) >= value.sizeBytes()) {
      return Optional.empty();
    }
    boolean single = skipped.isEmpty() && value.sizeBytes() == element.sizeBytes();
    CType number = element instanceof CType.Enumeration it ? it.underlying() : element;
    int bits = value.sizeBytes() * Byte.SIZE;
    boolean real = number instanceof CType.Floating it && ScalarCell.varies(it);
    if (single && bits <= Long.SIZE && (real || number instanceof CType.Int)) {
      return Optional.of(new ScalarCell(0, bits, bits, number, "").text(value));
    }
    return Optional.of(
        shortened(
            text(element, value)
                .filter(_ -> skipped.isEmpty())
                .orElseGet(
                    () -> digits(value, skipped, pointerBytes(element).orElse(Long.BYTES)))));
  }

  /** A printable string with nothing but zeros behind it. */
  private static Optional<String> text(CType type, ObjectValue value) {
    CType element = type instanceof CType.Array array ? array.element() : type;
    if (!(element instanceof CType.Int integer) || integer.kind() != CType.IntKind.CHAR) {
      return Optional.empty();
    }
    byte[] bytes = value.bytes();
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == 0) {
      length--;
    }
    for (int i = 0; i < length; i++) {
      if (bytes[i] < ' ' || bytes[i] > '~' || bytes[i] == '"') {
        return Optional.empty();
      }
    }
    return Optional.of(
        '"' + new String(Arrays.copyOf(bytes, length), StandardCharsets.US_ASCII) + '"');
  }

  /** The size of the pointers in a type, if it has any. */
  private static Optional<Integer> pointerBytes(CType type) {
    return switch (type) {
      case CType.Pointer pointer -> Optional.of((int) pointer.sizeBytes());
      case CType.Array array -> pointerBytes(array.element());
      case CType.Record record ->
          record.fields().stream()
              .flatMap(field -> pointerBytes(field.type()).stream())
              .findFirst();
      case CType.Void _,
          CType.Int _,
          CType.Enumeration _,
          CType.Floating _,
          CType.Function _,
          CType.Opaque _ ->
          Optional.empty();
    };
  }

  private String digits(ObjectValue value, BitSet skipped, int pointerBytes) {
    StringBuilder text = new StringBuilder();
    byte[] bytes = value.bytes();
    for (int i = 0; i < value.sizeBytes(); ) {
      SortedMap<Long, PointerTarget> later = value.pointers().tailMap((long) i);
      int plain = (int) Math.min(bytes.length, later.isEmpty() ? bytes.length : later.firstKey());
      plain = skipped.nextSetBit(i) < 0 ? plain : Math.min(plain, skipped.nextSetBit(i));
      if (plain > i) {
        text.append(HexFormat.of().formatHex(bytes, i, plain));
        i = plain;
        continue;
      }

      PointerTarget target = value.pointers().get((long) i);
      int end = target == null ? i + 1 : Math.min(value.sizeBytes(), i + pointerBytes);
      int unknown = skipped.nextSetBit(i);
      if (unknown >= 0 && unknown < end) {
        text.append("??".repeat(end - i));

      } else {
        text.append('<').append(target(target)).append('>');
      }
      i = end;
    }
    return text.toString();
  }

  private String target(PointerTarget target) {
    return switch (target) {
      case PointerTarget.Null _ -> "NULL";
      case PointerTarget.Into into ->
          "into %s at byte %d".formatted(inputs.object(into.object()).name(), into.offsetBytes());
      case PointerTarget.Function function -> function.name();
      case PointerTarget.Variable variable ->
          "into %s at byte %d".formatted(variable.irName(), variable.offsetBytes());
      case PointerTarget.Raw _,
          PointerTarget.Elsewhere _,
          PointerTarget.Beyond _,
          PointerTarget.Number _ ->
          "elsewhere";
    };
  }

  private static String shortened(String text) {
    return text.length() <= MAX_CHARACTERS
        ? text
        : "%s... (SHA-256 %s)"
            .formatted(
                text.substring(0, BEGINNING_CHARACTERS),
                ContentHash.ofBytes(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static boolean opaque(CType type) {
    return switch (type) {
      case CType.Opaque _, CType.Void _, CType.Function _ -> true;
      case CType.Array array -> opaque(array.element());
      case CType.Record record -> record.fields().stream().anyMatch(field -> opaque(field.type()));
      case CType.Int _, CType.Enumeration _, CType.Floating _, CType.Pointer _ -> false;
    };
  }
}
