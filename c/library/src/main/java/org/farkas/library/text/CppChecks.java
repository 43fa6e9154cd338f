package org.farkas.library.text;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.library.text.LibraryTest.Expectation;
import org.farkas.source.CType;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Statement;
import org.jspecify.annotations.NullMarked;

/** One check of a test of a C++ library. */
@NullMarked
final class CppChecks {
  private CppChecks() {}

  /**
   * Checks a value.
   *
   * @param subject the expression that has it
   * @param maker the parameter or result that it is, or is a member of
   * @param pointers gives the address of a variable's object
   */
  static Statement of(
      Expectation check,
      String subject,
      ApiParameter maker,
      UnaryOperator<String> pointers,
      LibraryApi api) {
    PoolType pooled = api.types().get(maker.type());
    CType type =
        pooled.fields().stream()
            .filter(it -> it.name().equals(check.member()))
            .map(CType.Field::type)
            .findFirst()
            .orElse(maker.pointee());
    String actual = operand(subject);
    String value = check.value();
    // The contents of a string, a stream or a container.
    String text =
        pooled
            .cpp()
            .map(CppInterface.Type::text)
            .filter(it -> !it.isEmpty() && check.member().isEmpty())
            .map(it -> it.replace("$0", actual))
            .orElse("");
    String bytes = "farkas_bytes(%s, %d)".formatted(actual, check.sizeBytes());
    return switch (check.kind()) {
      case NUMBER ->
          type.isBool()
              ? macro(value.equals("false") ? "EXPECT_FALSE" : "EXPECT_TRUE", actual)
              : macro("EXPECT_EQ", actual, argument(CppLiterals.expected(value, type)));
      case REAL -> near(actual, Double.parseDouble(value), type);
      case NULL -> macro("EXPECT_TRUE", actual + " == nullptr");
      case NOT_NULL ->
          macro(check.variable().isEmpty() ? "EXPECT_TRUE" : "ASSERT_TRUE", actual + " != nullptr");
      case SAME -> macro("EXPECT_TRUE", actual + " == " + pointers.apply(value));
      case ITEM -> macro("EXPECT_TRUE", actual + " == farkas_item(" + value + ")");
      case TEXT ->
          text.isEmpty()
              ? macro("EXPECT_STREQ", actual, ValueText.string(value))
              : macro("EXPECT_EQ", text, string(value));
      case CALLS -> macro("EXPECT_EQ", actual, string(value));
      case PRINTS ->
          macro(
              "EXPECT_EQ",
              "farkas_printed(%s, [&] { %s; })".formatted(check.member(), subject)
                  + (check.sizeBytes() == 0 ? "" : ".substr(0, %d)".formatted(check.sizeBytes())),
              string(value));
      case BYTES -> macro("EXPECT_EQ", bytes, string(value));
      case CHECKSUM, DEVICE ->
          macro(
              "EXPECT_EQ",
              "farkas_checksum(%s)".formatted(text.isEmpty() ? bytes : "std::string(" + text + ")"),
              value + "u");
      case FILE, LONG_FILE -> throw new IllegalArgumentException("a check of C: " + check.kind());
      case IGNORED ->
          new Statement.Line(
              new Expression.Text(discarded(subject) + "; " + LibraryTest.IGNORED_COMMENT));
      case THROWS ->
          check.member().isEmpty()
              ? macro("EXPECT_ANY_THROW", discarded(subject))
              : value.isEmpty()
                  ? macro("EXPECT_THROW", discarded(subject), check.member())
                  : macro(
                      "EXPECT_THROW_MESSAGE",
                      discarded(subject),
                      check.member(),
                      ValueText.string(value));
    };
  }

  private static String string(String data) {
    return CppLiterals.string(data, "std::string", false);
  }

  private static Statement near(String actual, double expected, CType type) {
    if (Double.isNaN(expected)) {
      return macro("EXPECT_TRUE", "std::isnan(" + actual + ")");
    }
    String text = CppLiterals.number(Double.toString(expected), type, false);
    double share = type.sizeBytes() == Float.BYTES ? 1e-5 : 1e-9;
    return Double.isInfinite(expected)
        ? macro("EXPECT_EQ", actual, text)
        : macro(
            "EXPECT_NEAR",
            actual,
            text
                + ", "
                + String.format(
                    Locale.ROOT, "%.0e", share * (expected == 0 ? 1 : Math.abs(expected))));
  }

  /** What stands outside all parentheses and literals. */
  private static String outside(String code) {
    String rest = code.replaceAll("(?s)\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'", "");
    for (String last = ""; !rest.equals(last); ) {
      last = rest;
      rest = rest.replaceAll("\\([^()]*+\\)", "");
    }
    return rest;
  }

  /** It can stand in a macro, and beside an operator. */
  private static String operand(String code) {
    return outside(code).replaceAll("<[^,]*>", "").matches("(?s).*[ ,].*")
        ? "(" + code + ")"
        : code;
  }

  private static String argument(String code) {
    return outside(code).contains(",") ? "(" + code + ")" : code;
  }

  /** As a statement, {@code T(x)} would declare a variable. */
  private static String discarded(String code) {
    return "(void)" + operand(code);
  }

  private static Statement macro(String name, String... arguments) {
    return new Statement.Check(name, Expression.texts(List.of(arguments)));
  }
}
