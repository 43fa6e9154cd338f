package org.farkas.app.rerun;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.replay.store.StoredResults;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Names the parts of a C++ entry's result that have changed. That result is stored as bytes. */
@NullMarked
final class CppDifferences {
  private CppDifferences() {}

  /** One difference for each member; the given one if it is not about such a result. */
  static Stream<StoredResults.Difference> split(
      FunctionInfo function, StoredResults.Difference whole) {
    String actual = whole.actual().orElse("");
    if (function.cpp().isEmpty()
        || !whole.what().equals("returned value")
        || !(function.type().result() instanceof CType.Record record)
        || actual.length() != 2 * record.sizeBytes()
        || actual.length() != whole.expected().length()) {
      return Stream.of(whole);
    }
    List<StoredResults.Difference> parts =
        record.fields().stream()
            .map(
                each ->
                    new StoredResults.Difference(
                        each.name(), text(each, whole.expected()), Optional.of(text(each, actual))))
            .filter(each -> !each.actual().equals(Optional.of(each.expected())))
            .toList();
    return parts.isEmpty() ? Stream.of(whole) : parts.stream();
  }

  /** An integer in decimal; anything else as its bytes. */
  private static String text(CType.Field field, String bytes) {
    int start = (int) (2 * field.offsetBits() / Byte.SIZE);
    String own = bytes.substring(start, start + 2 * (int) field.type().sizeBytes());
    CType type = field.type() instanceof CType.Enumeration it ? it.underlying() : field.type();
    if (!(type instanceof CType.Int integer) || !own.matches("\\p{XDigit}+")) {
      return own;
    }
    int unused = Long.SIZE - own.length() * 4;
    long highest = Long.reverseBytes(Long.parseUnsignedLong(own, 16) << unused) << unused;
    return integer.signed()
        ? Long.toString(highest >> unused)
        : Long.toUnsignedString(highest >>> unused);
  }
}
