package org.farkas.source.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A statement of a test. */
public sealed interface Statement {
  /** The declaration of a variable; the rest follows the name, such as {@code [2] = {}}. */
  record Declaration(Expression type, String name, Expression rest) implements Statement {}

  record Assignment(Expression target, Expression value) implements Statement {}

  /** Sets the first elements of an array, and the others to zero. */
  record Fill(Expression array, List<String> values) implements Statement {}

  /** A call or another expression; {@code discards} casts its value to {@code void}. */
  record Evaluation(Expression value, boolean discards) implements Statement {}

  record Block(List<Statement> body) implements Statement {}

  /** An assertion, such as {@code EXPECT_EQ}. */
  record Check(String macro, List<Expression> arguments) implements Statement {}

  /** A line that is printed without a further semicolon. */
  record Line(Expression code) implements Statement {}

  static Statement line(String pattern, Expression... parts) {
    return new Line(
        parts.length == 0 ? new Expression.Text(pattern) : Expression.form(pattern, parts));
  }

  static List<Statement> lines(List<String> texts) {
    return texts.stream().map(Statement::line).toList();
  }

  /** Replaces each statement, within blocks too, by some others. */
  static List<Statement> expand(List<Statement> all, Function<Statement, List<Statement>> change) {
    return all.stream()
        .<Statement>flatMap(
            it ->
                it instanceof Block(List<Statement> body)
                    ? Stream.of(new Block(expand(body, change)))
                    : change.apply(it).stream())
        .toList();
  }

  /** Applies a change to each of its whole expressions. */
  default Statement map(UnaryOperator<Expression> change) {
    return switch (this) {
      case Declaration it ->
          new Declaration(change.apply(it.type()), it.name(), change.apply(it.rest()));
      case Assignment it -> new Assignment(change.apply(it.target()), change.apply(it.value()));
      case Fill it -> new Fill(change.apply(it.array()), it.values());
      case Evaluation it -> new Evaluation(change.apply(it.value()), it.discards());
      case Block it -> new Block(it.body().stream().map(each -> each.map(change)).toList());
      case Check it -> new Check(it.macro(), it.arguments().stream().map(change).toList());
      case Line it -> new Line(change.apply(it.code()));
    };
  }

  default Statement replace(Expression old, Expression with) {
    return map(it -> it.replace(old, with));
  }

  default Stream<Expression> expressions() {
    List<Expression> all = new ArrayList<>();
    map(
        it -> {
          all.add(it);
          return it;
        });
    return all.stream();
  }

  /** This statement, or those within it if it is a block. */
  default Stream<Statement> flat() {
    return this instanceof Block(List<Statement> body)
        ? body.stream().flatMap(Statement::flat)
        : Stream.of(this);
  }
}
