package org.farkas.emit.cpp.values;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.farkas.source.CType;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** An argument of a stub in one run. Integers and real numbers have 64 bits. */
@NullMarked
public record RecordedArgument(Kind kind, String hex) {
  /** Finds the name of a C or C++ file in a text. */
  public static final Pattern SOURCE_FILE = Pattern.compile("\\w\\.[ch](pp|c|xx)?\\b");

  /** It equals no argument that a run has recorded. */
  static final RecordedArgument UNKNOWN = new RecordedArgument(Kind.ADDRESS, "unknown");

  public enum Kind {
    INTEGER,
    REAL,
    CHARACTERS,
    INTEGERS,
    NULL,
    /** A pointer with the bytes that follow it, which may go beyond its object. */
    BUFFER,
    /** A pointer whose target is not compared. */
    ADDRESS
  }

  public byte[] bytes() {
    return HexFormat.of().parseHex(hex);
  }

  /** Whether a text seems to hold {@code __FILE__}, which differs between builds. */
  public boolean namesSourceFile() {
    return SOURCE_FILE.matcher(new String(bytes(), StandardCharsets.ISO_8859_1)).find();
  }

  public List<Long> numbers() {
    return numbers(Long.SIZE, true).boxed().toList();
  }

  private LongStream numbers(int widthBits, boolean signed) {
    ObjectValue all = new ObjectValue(bytes(), new TreeMap<>());
    int unused = signed ? Long.SIZE - widthBits : 0;
    return LongStream.range(0, (long) all.sizeBytes() * Byte.SIZE / widthBits)
        .map(i -> (all.bits(i * widthBits, widthBits) << unused) >> unused);
  }

  /** What the stub of a suite keeps of a buffer, if it reads so many elements. */
  public RecordedArgument elements(CType element, int count) {
    if (count == 0) {
      return new RecordedArgument(Kind.ADDRESS, "");
    }
    CType.Int type = element instanceof CType.Int it ? it : CType.Int.OCTET;
    LongStream first = numbers((int) type.sizeBytes() * Byte.SIZE, type.signed()).limit(count);
    return type.spelling().equals("char")
        ? new RecordedArgument(
            Kind.CHARACTERS, hex.substring(0, 2 * (int) first.takeWhile(each -> each != 0).count()))
        : new RecordedArgument(
            Kind.INTEGERS,
            first
                .map(Long::reverseBytes)
                .mapToObj(HexFormat.of()::toHexDigits)
                .collect(Collectors.joining()));
  }
}
