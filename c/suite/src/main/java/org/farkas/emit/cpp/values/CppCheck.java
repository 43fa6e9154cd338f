package org.farkas.emit.cpp.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The comparison of one value.
 *
 * @param path the expression for the value
 * @param expected the other arguments of the macro
 */
@NullMarked
public record CppCheck(String path, Kind kind, String expected) {
  private static final Pattern ELEMENT = Pattern.compile("(.*)\\[(\\d+)]");
  private static final Pattern NOT_NULL = Pattern.compile("\\((.*) != nullptr\\)");
  private static final Pattern GUARD = Pattern.compile("(.*)\\.(?:size|has_value)\\(\\)");
  private static final Pattern KEY = Pattern.compile("(.*)\\.count(\\(.+\\))");
  private static final int LEAST_ELEMENTS = 2;

  public enum Kind {
    EQ,
    NEAR,
    STREQ,
    TRUE,
    FALSE,
    NAN,
    ADDRESS,
    /** The machine knows that the value means nothing, whatever a recording shows. */
    UNKNOWN
  }

  static CppCheck notNull(String pointer) {
    return new CppCheck("(%s != nullptr)".formatted(pointer), Kind.TRUE, "");
  }

  public boolean isKnown() {
    return kind != Kind.UNKNOWN;
  }

  boolean expectsZero() {
    return kind == Kind.FALSE || expected.matches(CppValues.ZERO);
  }

  /** What it is about; all checks of one pointer have the same subject. */
  public String subject() {
    Matcher pointer = NOT_NULL.matcher(path);
    return pointer.matches() ? pointer.group(1) : path;
  }

  /** Its subject without indices: the elements of an array are compared together or not at all. */
  String topic() {
    return subject().replaceAll("\\[\\d+]", "[]");
  }

  static String topicOf(String path) {
    return new CppCheck(path, Kind.EQ, "").topic();
  }

  /** Whether the other value exists only if this check holds, like an element and the size. */
  boolean guards(CppCheck other) {
    Matcher key = KEY.matcher(path);
    if (key.matches()) {
      return other.path.contains(key.group(1) + ".at" + key.group(2));
    }
    Matcher guard = GUARD.matcher(path);
    String whole = guard.matches() ? guard.group(1) : subject();
    return !whole.equals(path)
        && List.of(whole + "[", whole + ".begin()", "(*" + whole + ")").stream()
            .anyMatch(other.path::contains);
  }

  /** The statements of some checks. The elements of an array share one. */
  public static List<String> statements(List<CppCheck> checks) {
    List<String> lines = new ArrayList<>();
    int next = 0;
    while (next < checks.size()) {
      CppCheck check = checks.get(next);
      List<CppCheck> rest = checks.subList(next, checks.size());
      Optional<String> array = check.arrayAt(0);
      int count = 0;
      while (array.isPresent()
          && count < rest.size()
          && rest.get(count).arrayAt(count).equals(array)) {
        count++;
      }
      if (count >= LEAST_ELEMENTS) {
        List<String> values = rest.stream().limit(count).map(CppCheck::expected).toList();
        lines.add(
            CppValues.wrapped(
                "EXPECT_ELEMENTS(%s, ".formatted(readable(array.orElseThrow())), values, ");"));
        next += count;
      } else {
        lines.add((rest.stream().anyMatch(check::guards) ? "ASSERT_" : "EXPECT_") + check.call());
        next++;
      }
    }
    return lines;
  }

  private Optional<String> arrayAt(int index) {
    return Optional.of(ELEMENT.matcher(path))
        .filter(it -> kind == Kind.EQ && !expected.contains("\"") && it.matches())
        .filter(it -> it.group(2).equals(Integer.toString(index)))
        .map(it -> it.group(1));
  }

  private String call() {
    String value = macroArgument(readable(subject()));
    if (!subject().equals(path)) {
      return "TRUE(%s %s nullptr);".formatted(value, kind == Kind.TRUE ? "!=" : "==");
    }
    return switch (kind) {
      case EQ, NEAR, STREQ -> "%s(%s, %s);".formatted(kind, value, expected);
      case TRUE, FALSE -> "%s(%s);".formatted(kind, value);
      case UNKNOWN -> throw new IllegalStateException("no check of " + path);
      case NAN -> "TRUE(std::isnan(%s));".formatted(value);
      case ADDRESS -> "TRUE(%s == %s);".formatted(value, expected);
    };
  }

  /** The comma in {@code Ring<int, 2>::size()} would end the argument. */
  public static String macroArgument(String expression) {
    return expression.matches("(?s)[^(\"]*,.*") ? "(" + expression + ")" : expression;
  }

  private static String readable(String path) {
    return PrivateAccess.spelled(path)
        .replaceFirst("^\\(\\*([\\w.:]+)\\)\\.", "$1->")
        .replaceFirst("^\\((\\*[\\w.:]+)\\)$", "$1");
  }
}
