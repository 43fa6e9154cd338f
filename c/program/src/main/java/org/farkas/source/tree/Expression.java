package org.farkas.source.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An expression of a test. Only what a pass or the printer must recognise has its own node. */
public sealed interface Expression {
  /** A variable. The name of a global one starts with {@code ::}. */
  record Name(String name) implements Expression {}

  /** A literal, a type, or a fixed piece of a {@link Form}. */
  record Text(String code) implements Expression {}

  record Member(Expression object, String name) implements Expression {}

  record Index(Expression array, String index) implements Expression {}

  record Call(Expression callee, List<Expression> arguments) implements Expression {}

  record Pointee(Expression pointer) implements Expression {}

  record NotNull(Expression pointer) implements Expression {}

  /** Values with commas between them, on several lines if they do not fit after the column. */
  record Listing(int column, List<Expression> values) implements Expression {}

  /** Any other expression, as a sequence of pieces. */
  record Form(List<Expression> pieces) implements Expression {}

  /** The form with these parts in place of each {@code %s}. */
  static Expression form(String pattern, Expression... parts) {
    return form(pattern, "%s", List.of(parts));
  }

  /** The form with these parts in place of each mark. */
  static Expression form(String pattern, String mark, List<Expression> parts) {
    String[] texts = pattern.split(Pattern.quote(mark), -1);
    List<Expression> pieces = new ArrayList<>();
    for (int i = 0; i < texts.length; i++) {
      if (!texts[i].isEmpty()) {
        pieces.add(new Text(texts[i]));
      }
      if (i + 1 < texts.length) {
        pieces.add(parts.get(i));
      }
    }
    return pieces.size() == 1 ? pieces.getFirst() : new Form(pieces);
  }

  /** A list of values between two texts. */
  static Expression wrapped(String start, List<Expression> values, String end) {
    return new Form(List.of(new Text(start), new Listing(start.length(), values), new Text(end)));
  }

  static List<Expression> texts(List<String> codes) {
    return codes.stream().<Expression>map(Text::new).toList();
  }

  /** The call of a method that has no parameters. */
  default Expression call(String method) {
    return new Call(new Member(this, method), List.of());
  }

  /**
   * The members that a path reads, from its variable on, with the arguments of those that it calls.
   * A subscript and the step to a pointee are none.
   */
  default List<String> steps() {
    return switch (this) {
      case Member(Expression object, String name) -> after(object, name);
      case Call(Member(Expression object, String name), List<Expression> arguments) ->
          after(object, new Call(new Name(name), arguments).text());
      case Call(Text _, List<Expression> arguments) when !arguments.isEmpty() ->
          arguments.getFirst().steps();
      case Call it -> it.callee().steps();
      case Index it -> it.array().steps();
      case Pointee it -> it.pointer().steps();
      case NotNull it -> it.pointer().steps();
      case Name _, Text _, Listing _, Form _ -> List.of();
    };
  }

  private static List<String> after(Expression object, String step) {
    return Stream.concat(object.steps().stream(), Stream.of(step)).toList();
  }

  default List<Expression> pieces() {
    return List.of(this);
  }

  /** Whether the first piece is a text with this prefix. */
  default boolean startsWith(String prefix) {
    return pieces().getFirst() instanceof Text(String code) && code.startsWith(prefix);
  }

  /** Applies a change to each node, from the leaves up. */
  default Expression map(UnaryOperator<Expression> change) {
    Function<List<Expression>, List<Expression>> all =
        list -> list.stream().map(it -> it.map(change)).toList();
    return change.apply(
        switch (this) {
          case Name _, Text _ -> this;
          case Member it -> new Member(it.object().map(change), it.name());
          case Index it -> new Index(it.array().map(change), it.index());
          case Call it -> new Call(it.callee().map(change), all.apply(it.arguments()));
          case Pointee it -> new Pointee(it.pointer().map(change));
          case NotNull it -> new NotNull(it.pointer().map(change));
          case Listing it -> new Listing(it.column(), all.apply(it.values()));
          case Form it -> new Form(all.apply(it.pieces()));
        });
  }

  default Expression replace(Expression old, Expression with) {
    return map(it -> it.equals(old) ? with : it);
  }

  /** All nodes, from the leaves up. */
  default List<Expression> nodes() {
    List<Expression> nodes = new ArrayList<>();
    map(
        it -> {
          nodes.add(it);
          return it;
        });
    return nodes;
  }

  /** Its code with the names that cannot be mistaken. */
  default String text() {
    return Printer.EXACT.print(this);
  }
}
