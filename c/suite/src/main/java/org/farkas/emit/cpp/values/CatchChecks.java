package org.farkas.emit.cpp.values;

import java.util.List;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Statement;
import org.jspecify.annotations.NullMarked;

/** Spells a check with the macros of Catch2 and doctest. */
@NullMarked
public final class CatchChecks {
  private CatchChecks() {}

  /**
   * Spells a check with the macros of the framework.
   *
   * @param fatal whether every failure must end the test
   */
  public static Statement of(Statement statement, boolean fatal) {
    if (!(statement instanceof Statement.Check(String macro, List<Expression> arguments))) {
      return statement;
    }
    String name = fatal || macro.startsWith("ASSERT_") ? "REQUIRE" : "CHECK";
    Expression actual = arguments.getFirst();
    Expression expected = arguments.getLast();
    return switch (macro.substring(macro.indexOf('_') + 1)) {
      case "TRUE" -> new Statement.Check(name, arguments);
      case "FALSE" -> new Statement.Check(name + "_FALSE", arguments);
      case "EQ" ->
          Statement.line(
              name
                  + (expected.text().matches("[^\"']*[|&^<>].*") ? "(%s == (%s));" : "(%s == %s);"),
              actual,
              expected);
      case "STREQ" -> Statement.line(name + "(std::string(%s) == %s);", actual, expected);
      case "NEAR" -> Statement.line(name + "(farkas_near(%s, %s));", actual, expected);
      case "THROW" -> new Statement.Check(name + "_THROWS_AS", arguments);
      case "ANY_THROW" -> new Statement.Check(name + "_THROWS", arguments);
      default -> statement;
    };
  }
}
