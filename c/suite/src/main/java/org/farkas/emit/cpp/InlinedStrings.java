package org.farkas.emit.cpp;

import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Form;
import org.farkas.source.tree.Expression.Listing;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Declaration;

/** Replaces the variable of a constant string by its literal, where a test names it only once. */
final class InlinedStrings {
  private InlinedStrings() {}

  /**
   * The statements without those variables.
   *
   * @param literals by the names of the variables
   */
  static List<Statement> of(List<Statement> statements, Map<String, String> literals) {
    List<Statement> lines = new ArrayList<>(statements);
    // The compiler may give equal literals one address.
    Set<String> inlined = new HashSet<>();
    literals.forEach(
        (name, literal) -> {
          Expression use = literal.equals("\"\"") ? form("&%s", new Name(name)) : new Name(name);
          List<Expression> naming =
              lines.stream()
                  .flatMap(Statement::expressions)
                  .filter(it -> TreeWords.of(it).anyMatch(name::equals))
                  .toList();
          if (naming.size() == 1
              && TreeWords.of(naming.getFirst()).filter(name::equals).count() == 1
              && naming.getFirst().nodes().contains(use)
              && naming.getFirst().nodes().stream().noneMatch(it -> needsVariable(it, use))
              && inlined.add(literal)) {
            lines.removeIf(
                it -> it instanceof Declaration variable && variable.name().equals(name));
            lines.replaceAll(it -> it.replace(use, new Text(literal)));
          }
        });
    return lines;
  }

  /** Whether a node compares addresses, or has the string as an operand or in braces. */
  private static boolean needsVariable(Expression node, Expression use) {
    return switch (node) {
      case Text(String code) -> code.contains("== ");
      case Listing it -> it.values().contains(use);
      case Form(List<Expression> pieces) when pieces.contains(use) -> {
        int at = pieces.indexOf(use);
        yield at == 0
            || Stream.of("(", ", ", "= ").noneMatch(pieces.get(at - 1).text()::endsWith)
            || (at + 1 < pieces.size()
                && Stream.of(",", ")").noneMatch(pieces.get(at + 1)::startsWith));
      }
      default -> node.equals(new Pointee(use));
    };
  }
}
