package org.farkas.emit.cpp;

import java.util.stream.Stream;
import org.farkas.emit.syntax.WordsOfText;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Text;

/** Finds the names in a tree of C++ code. */
final class TreeWords {
  private TreeWords() {}

  /** The identifiers of an expression's variables, members and texts. */
  static Stream<String> of(Expression expression) {
    return expression.nodes().stream()
        .map(
            it ->
                switch (it) {
                  case Name(String name) -> name;
                  case Text(String code) -> code;
                  case Member(_, String name) -> name;
                  default -> "";
                })
        .flatMap(it -> WordsOfText.of(it).stream());
  }
}
