package org.farkas.emit.cpp.values;

import java.util.List;
import java.util.regex.Pattern;
import org.farkas.emit.syntax.TestTables;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Statement;
import org.jspecify.annotations.NullMarked;

/** Marks the literals of a C++ statement as cells of {@link TestTables}. */
@NullMarked
public final class TableCells {
  private static final Pattern LITERAL =
      Pattern.compile("-?\\d[\\w.]*|true|false|'(\\\\?.)'|\"(\\\\.|[^\"\\\\])*+\"");

  private TableCells() {}

  public static Statement marked(Statement statement) {
    if (statement instanceof Statement.Check it && it.macro().endsWith("EQ")) {
      return new Statement.Check(
          it.macro(),
          List.of(
              marked(it.arguments().getFirst(), "argument"),
              marked(it.arguments().getLast(), "expected")));
    }
    String name =
        switch (statement) {
          case Statement.Declaration it ->
              it.name().equals(CppObjects.RESULT) ? "argument" : it.name();
          case Statement.Assignment it -> it.target().text();
          default -> "argument";
        };
    return statement.map(it -> marked(it, name));
  }

  private static Expression marked(Expression whole, String name) {
    // The printer chooses the form of an index by its value.
    if (whole.nodes().stream()
        .anyMatch(
            it ->
                it.equals(new Expression.Text("std::next"))
                    || (it instanceof Expression.Member member
                        && member.name().equals("operator[]")))) {
      return whole;
    }
    return whole.map(
        it ->
            it instanceof Expression.Text(String code) && LITERAL.matcher(code).matches()
                ? new Expression.Text(TestTables.cell(name, code))
                : it);
  }
}
