package org.farkas.library.api;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * The lists of further arguments with which tests call a variadic function. A list is a word with a
 * letter for each argument.
 */
@NullMarked
final class VariableArguments {
  static final char INTEGER = 'i';
  static final char LONG = 'l';
  static final char REAL = 'd';
  static final char TEXT = 's';
  static final char NULL = 'n';
  static final char ADDRESS = 'a';
  static final char UNKNOWN = '?';

  private static final List<String> USUAL = List.of("", "i", "s", "sn", "d", "l");
  private static final int MAX_OF_EXAMPLES = 4;
  private static final int MAX_ARGUMENTS = 6;

  private VariableArguments() {}

  /** The usual lists, and those that the project's examples use most. */
  static List<String> of(FunctionInfo function, UsageExamples examples) {
    int fixed = function.type().parameters().size();
    Stream<String> used =
        examples.argumentKindsOf(function.spelling()).stream()
            .filter(it -> it.length() > fixed && it.length() <= fixed + MAX_ARGUMENTS)
            .map(it -> it.substring(fixed))
            .filter(it -> it.indexOf(UNKNOWN) < 0)
            .collect(Collectors.groupingBy(it -> it, Collectors.counting()))
            .entrySet()
            .stream()
            .sorted(
                Map.Entry.<String, Long>comparingByValue()
                    .reversed()
                    .thenComparing(Map.Entry.comparingByKey()))
            .limit(MAX_OF_EXAMPLES)
            .map(Map.Entry::getKey);
    return Stream.concat(USUAL.stream(), used).distinct().toList();
  }

  /** A cell has eight bytes, so that it can take any number that the function stores. */
  static CType typeOf(int letter) {
    CType wide = new CType.Int("long", Long.SIZE, true, CType.IntKind.OTHER, Long.BYTES);
    return switch (letter) {
      case INTEGER -> CType.Int.INT;
      case LONG -> wide;
      case REAL -> new CType.Floating("double", Double.SIZE, Double.BYTES, Double.BYTES);
      case TEXT -> new CType.Pointer(CType.Int.CHAR, true, Long.BYTES);
      case ADDRESS -> new CType.Pointer(wide, false, Long.BYTES);
      default -> new CType.Pointer(new CType.Opaque("void", 0, 1, "only NULL"), false, Long.BYTES);
    };
  }
}
