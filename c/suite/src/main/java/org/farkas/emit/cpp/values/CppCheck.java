package org.farkas.emit.cpp.values;

import static org.farkas.emit.cpp.tree.Expression.form;

import java.util.ArrayList;
import java.util.List;
import org.farkas.emit.cpp.tree.Expression;
import org.farkas.emit.cpp.tree.Expression.Call;
import org.farkas.emit.cpp.tree.Expression.Index;
import org.farkas.emit.cpp.tree.Expression.Listing;
import org.farkas.emit.cpp.tree.Expression.Member;
import org.farkas.emit.cpp.tree.Expression.Name;
import org.farkas.emit.cpp.tree.Expression.NotNull;
import org.farkas.emit.cpp.tree.Expression.Pointee;
import org.farkas.emit.cpp.tree.Expression.Text;
import org.farkas.emit.cpp.tree.PathNotation;
import org.farkas.emit.cpp.tree.Printer;
import org.farkas.emit.cpp.tree.Statement;
import org.farkas.emit.cpp.tree.Statement.Check;

/**
 * The comparison of one value.
 *
 * @param expected the other arguments of the macro
 */
public record CppCheck(Expression value, Kind kind, String expected) {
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

  CppCheck(String path, Kind kind, String expected) {
    this(PathNotation.read(path), kind, expected);
  }

  static CppCheck notNull(String pointer) {
    return new CppCheck(new NotNull(PathNotation.read(pointer)), Kind.TRUE, "");
  }

  /** The name of the value in a recording. */
  public String path() {
    return value.text();
  }

  public boolean isKnown() {
    return kind != Kind.UNKNOWN;
  }

  boolean expectsZero() {
    return kind == Kind.FALSE || CppValues.ZEROS.contains(expected);
  }

  /** What it is about; all checks of one pointer have the same subject. */
  public Expression subject() {
    return value instanceof NotNull(Expression pointer) ? pointer : value;
  }

  /** Its subject without indices: the elements of an array are compared together or not at all. */
  String topic() {
    return subject()
        .map(it -> it instanceof Index(Expression array, _) ? new Index(array, "") : it)
        .text();
  }

  static String topicOf(String path) {
    return new CppCheck(path, Kind.EQ, "").topic();
  }

  /** Whether the other value exists only if this check holds, like an element and the size. */
  boolean guards(CppCheck other) {
    return switch (value) {
      case NotNull(Expression pointer) -> other.isWithin(pointer);
      case Call(Member(Expression whole, String name), List<Expression> key) ->
          name.equals("count")
              ? other.value.nodes().contains(new Call(new Member(whole, "at"), key))
              : (name.equals("size") || name.equals("has_value"))
                  && key.isEmpty()
                  && other.isWithin(whole);
      default -> false;
    };
  }

  private boolean isWithin(Expression whole) {
    return value.nodes().stream()
        .anyMatch(
            it ->
                (it instanceof Index(Expression array, _) && array.equals(whole))
                    || it.equals(new Member(whole, "begin"))
                    || it.equals(new Pointee(whole)));
  }

  /** The statements of some checks. The elements of an array share one. */
  public static List<Statement> statements(List<CppCheck> checks) {
    List<Statement> lines = new ArrayList<>();
    for (int next = 0; next < checks.size(); ) {
      CppCheck check = checks.get(next);
      List<CppCheck> rest = checks.subList(next, checks.size());
      Expression array = check.value instanceof Index it ? it.array() : check.value;
      List<String> values = new ArrayList<>();
      while (values.size() < rest.size()
          && rest.get(values.size()).isElement(array, values.size())) {
        values.add(rest.get(values.size()).expected);
      }
      lines.add(
          values.size() >= LEAST_ELEMENTS
              ? elements(readable(array), values)
              : check.statement(rest.stream().anyMatch(check::guards) ? "ASSERT_" : "EXPECT_"));
      next += Math.max(1, values.size());
    }
    return lines;
  }

  private boolean isElement(Expression array, int index) {
    return kind == Kind.EQ
        && !expected.contains("\"")
        && value.equals(new Index(array, Integer.toString(index)));
  }

  private static Statement elements(Expression array, List<String> values) {
    String start = "EXPECT_ELEMENTS(%s, ".formatted(new Printer(name -> name, true).print(array));
    return new Check(
        "EXPECT_ELEMENTS", List.of(array, new Listing(start.length(), Expression.texts(values))));
  }

  private Statement statement(String prefix) {
    Expression actual = macroArgument(readable(subject()));
    if (value instanceof NotNull) {
      return new Check(
          prefix + Kind.TRUE,
          List.of(form(kind == Kind.TRUE ? "%s != nullptr" : "%s == nullptr", actual)));
    }
    return switch (kind) {
      case EQ, NEAR, STREQ -> new Check(prefix + kind, List.of(actual, new Text(expected)));
      case TRUE, FALSE -> new Check(prefix + kind, List.of(actual));
      case UNKNOWN -> throw new IllegalStateException("no check of " + path());
      case NAN ->
          new Check(prefix + Kind.TRUE, List.of(new Call(new Text("std::isnan"), List.of(actual))));
      case ADDRESS ->
          new Check(prefix + Kind.TRUE, List.of(form("%s == %s", actual, new Text(expected))));
    };
  }

  /** The comma in {@code Ring<int, 2>::size()} would end the argument. */
  public static Expression macroArgument(Expression value) {
    boolean comma =
        value.text().chars().takeWhile(it -> it != '(' && it != '"').anyMatch(it -> it == ',');
    return comma ? form("(%s)", value) : value;
  }

  private static Expression readable(Expression path) {
    Expression value = path.map(PrivateAccess::spelled);
    return value instanceof Pointee(Expression pointer)
            && pointer.nodes().stream().allMatch(it -> it instanceof Name || it instanceof Member)
        ? form("*%s", pointer)
        : value;
  }
}
