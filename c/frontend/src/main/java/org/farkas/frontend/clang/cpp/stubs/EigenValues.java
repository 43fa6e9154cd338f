package org.farkas.frontend.clang.cpp.stubs;

import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** Writes the values of Eigen for stubs. Its default constructors leave them uninitialised. */
@NullMarked
final class EigenValues {
  private static final int MOST_COEFFICIENTS = 16;
  private static final int DYNAMIC_SIZE = 3;
  private static final Pattern DIMENSIONS =
      Pattern.compile("Eigen::(?:Matrix|Array)<[^,]+, (-?\\d{1,4}), (-?\\d{1,4}).*");
  private static final Pattern TRANSFORM = Pattern.compile("Eigen::Transform<[^,]+, ([23]),.*");

  private EigenValues() {}

  /** Zeros, or the identity of a rotation; empty for all other types. */
  static Optional<String> zero(CXType type) {
    String name = CppNames.unqualified(type);
    Matcher matrix = DIMENSIONS.matcher(name);
    if (matrix.matches()) {
      boolean fixed = !matrix.group(1).startsWith("-") && !matrix.group(2).startsWith("-");
      return Optional.of(fixed ? "%1$s(%1$s::Zero())".formatted(name) : name + "()");
    }
    return Optional.of(name + "::Identity()")
        .filter(_ -> CppTypes.template(type).matches("Eigen::(Transform|Quaternion|Rotation2D)"));
  }

  /**
   * Statements that return a value whose first coefficients are planned.
   *
   * @param coefficient the expression for the n-th one
   */
  static Optional<String> planned(CXType type, IntFunction<String> coefficient) {
    String name = CppNames.unqualified(type);
    Matcher matrix = DIMENSIONS.matcher(name);
    if (matrix.matches()) {
      int rows = size(matrix.group(1));
      int columns = size(matrix.group(2));
      String start = "%1$s::Zero(%2$d, %3$d)".formatted(name, rows, columns);
      return Optional.of(filled(name, start, "data()", rows * columns, coefficient));
    }
    Matcher transform = TRANSFORM.matcher(name);
    int count = transform.matches() ? Integer.parseInt(transform.group(1)) : 4;
    return Optional.of(transform.matches() ? "translation()" : "coeffs()")
        .filter(_ -> transform.matches() || name.startsWith("Eigen::Quaternion<"))
        .map(part -> filled(name, name + "::Identity()", part, count, coefficient));
  }

  private static int size(String dimension) {
    return dimension.startsWith("-") ? DYNAMIC_SIZE : Integer.parseInt(dimension);
  }

  private static String filled(
      String type, String start, String part, int count, IntFunction<String> coefficient) {
    return IntStream.range(0, Math.min(count, MOST_COEFFICIENTS))
        .mapToObj(i -> "value.%s[%d] += %s; ".formatted(part, i, coefficient.apply(i)))
        .collect(Collectors.joining("", "%s value = %s; ".formatted(type, start), "return value;"));
  }
}
