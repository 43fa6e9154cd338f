package org.farkas.jvm.mutants;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.jvm.classes.JavaLiterals;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The values that mutants return instead of a method's result. */
@NullMarked
final class ReturnedValues {
  /** By the name of a type, the factory of its empty value. */
  private static final Map<String, String> EMPTY =
      Map.of(
          "java/util/List", "java/util/Collections.emptyList",
          "java/util/Set", "java/util/Collections.emptySet",
          "java/util/Map", "java/util/Collections.emptyMap",
          "java/util/Optional", "java/util/Optional.empty");

  /** A value as {@link Change.Returned} has it, and both expressions as source text. */
  record Replacement(String original, @Nullable Object value, String text) {}

  private ReturnedValues() {}

  /** The plainest values of a type that an expression does not always have. */
  static List<Replacement> instead(Type type, String expression) {
    return of(type, expression).filter(each -> !each.text().equals(each.original())).toList();
  }

  private static Stream<Replacement> of(Type type, String expression) {
    if (type.getSort() == Type.BOOLEAN) {
      String original =
          expression.equals("1") ? "true" : expression.equals("0") ? "false" : expression;
      return Stream.of(new Replacement(original, 1, "true"), new Replacement(original, 0, "false"));
    }
    if (type.getSort() < Type.ARRAY) {
      boolean zero = expression.equals(JavaLiterals.of(number(type, 0)));
      Object value = number(type, zero ? 1 : 0);
      return Stream.of(new Replacement(expression, value, JavaLiterals.of(value)));
    }
    if (type.equals(Type.getType(String.class))) {
      return Stream.of(new Replacement(expression, "", "\"\""));
    }
    String[] factory = EMPTY.getOrDefault(type.getInternalName(), "").split("\\.", -1);
    return Stream.of(
        factory.length == 1 || expression.matches("empty(List|Set|Map)?\\(\\)|of\\(\\)")
            ? new Replacement(expression, null, "null")
            : new Replacement(
                expression,
                new Handle(Opcodes.H_INVOKESTATIC, factory[0], factory[1], "()" + type, false),
                factory[1] + "()"));
  }

  /** A constant of a primitive type, as the JVM's stack holds it. */
  static Object number(Type type, int value) {
    return switch (type.getSort()) {
      case Type.LONG -> (long) value;
      case Type.FLOAT -> (float) value;
      case Type.DOUBLE -> (double) value;
      default -> value;
    };
  }
}
