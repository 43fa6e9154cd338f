package org.farkas.emit.cpp.values;

import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.List;
import org.farkas.plan.CppCheck;
import org.farkas.plan.CppCheck.Kind;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Listing;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Check;

/** Writes the comparisons of a C++ test as assertions. */
public final class CheckStatements {
  private static final int LEAST_ELEMENTS = 2;

  private CheckStatements() {}

  /** The statements of some checks. The elements of an array share one. */
  public static List<Statement> of(List<CppCheck> checks) {
    List<Statement> lines = new ArrayList<>();
    for (int next = 0; next < checks.size(); ) {
      CppCheck check = checks.get(next);
      List<CppCheck> rest = checks.subList(next, checks.size());
      Expression array = check.value() instanceof Index it ? it.array() : check.value();
      List<String> values = new ArrayList<>();
      while (values.size() < rest.size()
          && isElement(rest.get(values.size()), array, values.size())) {
        values.add(rest.get(values.size()).expected());
      }
      lines.add(
          values.size() >= LEAST_ELEMENTS
              ? elements(readable(array), values)
              : statement(check, rest.stream().anyMatch(check::guards) ? "ASSERT_" : "EXPECT_"));
      next += Math.max(1, values.size());
    }
    return lines;
  }

  private static boolean isElement(CppCheck check, Expression array, int index) {
    return check.kind() == Kind.EQ
        && !check.expected().contains("\"")
        && check.value().equals(new Index(array, Integer.toString(index)));
  }

  private static Statement elements(Expression array, List<String> values) {
    String start = "EXPECT_ELEMENTS(%s, ".formatted(new Printer(name -> name, true).print(array));
    return new Check(
        "EXPECT_ELEMENTS", List.of(array, new Listing(start.length(), Expression.texts(values))));
  }

  private static Statement statement(CppCheck check, String prefix) {
    Kind kind = check.kind();
    Expression actual = macroArgument(readable(check.subject()));
    if (check.value() instanceof NotNull) {
      return new Check(
          prefix + Kind.TRUE,
          List.of(form(kind == Kind.TRUE ? "%s != nullptr" : "%s == nullptr", actual)));
    }
    return switch (kind) {
      case EQ, NEAR, STREQ -> new Check(prefix + kind, List.of(actual, new Text(check.expected())));
      case TRUE, FALSE -> new Check(prefix + kind, List.of(actual));
      case UNKNOWN -> throw new IllegalStateException("no check of " + check.path());
      case NAN ->
          new Check(prefix + Kind.TRUE, List.of(new Call(new Text("std::isnan"), List.of(actual))));
      case ADDRESS ->
          new Check(
              prefix + Kind.TRUE, List.of(form("%s == %s", actual, new Text(check.expected()))));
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
