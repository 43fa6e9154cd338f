package org.farkas.jvm.generate;

import java.util.Optional;
import org.farkas.jvm.sequence.JdkTypes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts between the boxed primitive types. */
@NullMarked
public final class Numbers {
  private Numbers() {}

  /** A number or character as a number. */
  public static Optional<Number> of(@Nullable Object value) {
    return value instanceof Character letter
        ? Optional.of((int) letter)
        : value instanceof Number number ? Optional.of(number) : Optional.empty();
  }

  static boolean isFloating(Object value) {
    return value instanceof Double || value instanceof Float;
  }

  /** The value as a cast to a numeric type or {@code char} gives it. */
  public static Object as(Class<?> type, Number value) {
    return switch (JdkTypes.boxed(type).getSimpleName()) {
      case "Byte" -> value.byteValue();
      case "Short" -> value.shortValue();
      case "Character" -> (char) value.intValue();
      case "Integer" -> value.intValue();
      case "Long" -> value.longValue();
      case "Float" -> value.floatValue();
      default -> value.doubleValue();
    };
  }

  /** The sum, in the type of the first operand. */
  static Object plus(Object value, Number delta) {
    Number number = of(value).orElseThrow();
    return isFloating(value)
        ? as(value.getClass(), number.doubleValue() + delta.doubleValue())
        : as(value.getClass(), number.longValue() + delta.longValue());
  }
}
