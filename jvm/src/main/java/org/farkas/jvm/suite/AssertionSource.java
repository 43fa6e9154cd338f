package org.farkas.jvm.suite;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.sequence.Catalog;
import org.jspecify.annotations.NullMarked;

/** Writes the JUnit assertion for a snapshot. */
@NullMarked
final class AssertionSource {
  private final Catalog catalog;
  private final TypeNames types;

  AssertionSource(Catalog catalog, TypeNames types) {
    this.catalog = catalog;
    this.types = types;
  }

  /**
   * One statement.
   *
   * @param type the static type of {@code actual}
   * @param earlier the expression of a step, by its index
   */
  String of(Messages.Snapshot expected, String actual, Class<?> type, IntFunction<String> earlier) {
    Object value = expected.value();
    String notNull = "assertNotNull(" + actual + ");";
    return switch (expected.form()) {
      case NULL -> "assertNull(" + actual + ");";
      case NOT_NULL, NONE -> notNull;
      case LITERAL -> literal(Objects.requireNonNull(value), actual, type);
      case TEXT -> "assertEquals(%s, %s.toString());".formatted(JavaLiterals.of(value), actual);
      case SAME ->
          "assertSame(%s, %s);"
              .formatted(earlier.apply((Integer) Objects.requireNonNull(value)), actual);
      case ENUM -> {
        List<?> names = (List<?>) Objects.requireNonNull(value);
        yield catalog
            .unit()
            .classPath()
            .find(String.valueOf(names.getFirst()))
            .filter(catalog.visibility()::allows)
            .map(
                each ->
                    "assertEquals(%s.%s, %s);".formatted(types.of(each), names.getLast(), actual))
            .orElse(notNull);
      }
      case SIZE ->
          type.isArray()
              ? "assertEquals(%s, %s.length);".formatted(value, actual)
              : Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
                  ? "assertEquals(%s, %s.size());".formatted(value, actual)
                  : notNull;
      case ELEMENTS ->
          !type.isArray()
              ? notNull
              : "assertArrayEquals(new %s {%s}, %s);"
                  .formatted(
                      types.of(type),
                      ((List<?>) Objects.requireNonNull(value))
                          .stream().map(JavaLiterals::of).collect(Collectors.joining(", ")),
                      actual);
    };
  }

  /** The last digits of a floating result may differ between processors. */
  private static String literal(Object value, String actual, Class<?> type) {
    if (type == boolean.class) {
      return (value.equals(true) ? "assertTrue(" : "assertFalse(") + actual + ");";
    }
    String tolerance = "";
    if ((type == double.class || type == float.class)
        && value instanceof Number number
        && Double.isFinite(number.doubleValue())
        && number.toString().length() > 8) {
      int exponent = (int) Math.floor(Math.log10(Math.abs(number.doubleValue())));
      tolerance =
          type == float.class
              ? ", 1e" + Math.max(-37, exponent - 5) + "f"
              : ", 1e" + Math.max(-300, exponent - 10);
    }
    return "assertEquals(%s, %s%s);".formatted(JavaLiterals.of(value), actual, tolerance);
  }
}
