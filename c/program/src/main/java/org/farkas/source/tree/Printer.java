package org.farkas.source.tree;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Form;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Listing;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;

/**
 * Writes the tree as C++.
 *
 * @param names spells the types and global names in a leaf
 * @param plain whether it prefers {@code p->x} to {@code (*p).x}, and {@code a[i]} to {@code
 *     a.operator[](i)}
 */
public record Printer(UnaryOperator<String> names, boolean plain) {
  /** Changes no name. Lines are measured in this form, so all printers break them alike. */
  public static final Printer EXACT = new Printer(UnaryOperator.identity(), false);

  private static final int LINE_WIDTH = 92;
  private static final Pattern PLAIN_INDEX = Pattern.compile("[\\w:.-]+|\"\\w*\"");

  /** The statements as the body of a function or block. */
  public String body(List<Statement> statements) {
    return statements.stream()
        .flatMap(this::lines)
        .map("  %s\n"::formatted)
        .collect(Collectors.joining());
  }

  /** The lines of a statement; one with a long list has line breaks of its own. */
  public Stream<String> lines(Statement statement) {
    return switch (statement) {
      case Statement.Declaration(Expression type, String name, Expression rest) -> {
        String start = print(type);
        yield Stream.of(
            start
                + (start.endsWith("*") || start.endsWith("&") ? "" : " ")
                + name
                + print(rest)
                + ";");
      }
      case Statement.Assignment it ->
          Stream.of(print(it.target()) + " = " + print(it.value()) + ";");
      case Statement.Fill(Expression array, List<String> values) ->
          Stream.of(
              print(
                  Expression.wrapped(
                      "FARKAS_FILL(%s, ".formatted(array.text()), Expression.texts(values), ");")));
      case Statement.Evaluation it ->
          Stream.of((it.discards() ? "(void)" : "") + print(it.value()) + ";");
      case Statement.Block it -> block("{", it.body());
      case Statement.Check it -> Stream.of(it.macro() + arguments(it.arguments()) + ";");
      case Statement.Line it -> Stream.of(print(it.code()));
    };
  }

  private Stream<String> block(String start, List<Statement> body) {
    Stream<String> inner = body.stream().flatMap(this::lines).map(it -> "  " + it);
    return Stream.concat(Stream.concat(Stream.of(start), inner), Stream.of("}"));
  }

  public String print(Expression expression) {
    return switch (expression) {
      case Name it -> names.apply(it.name());
      case Text it -> names.apply(it.code());
      case Member it -> member(it.object(), it.name());
      case Index it -> print(it.array()) + "[" + names.apply(it.index()) + "]";
      case Call it -> call(it);
      case Pointee it -> "(*" + print(it.pointer()) + ")";
      case NotNull it -> "(" + print(it.pointer()) + " != nullptr)";
      case Listing it -> listing(it);
      case Form it -> form(it.pieces());
    };
  }

  private String member(Expression object, String name) {
    return plain
            && object instanceof Pointee(Expression pointer)
            && isChain(pointer)
            && !name.startsWith("operator")
        ? print(pointer) + "->" + names.apply(name)
        : print(object) + "." + names.apply(name);
  }

  /** Whether it consists of variables, members, and calls that take only variables. */
  private static boolean isChain(Expression value) {
    return value.nodes().stream()
        .allMatch(it -> it instanceof Name || it instanceof Member || it instanceof Call);
  }

  private String call(Call call) {
    if (plain && call.callee() instanceof Member(Expression object, String name)) {
      if (name.equals("operator()")) {
        return print(object) + arguments(call.arguments());
      }
      if (name.equals("operator[]")
          && call.arguments().size() == 1
          && PLAIN_INDEX.matcher(call.arguments().getFirst().text()).matches()) {
        return print(object) + "[" + print(call.arguments().getFirst()) + "]";
      }
    }
    return print(call.callee()) + arguments(call.arguments());
  }

  private String arguments(List<Expression> values) {
    return values.stream().map(this::argument).collect(Collectors.joining(", ", "(", ")"));
  }

  /** An element of a range needs no parentheses here, and the first one needs no step. */
  private String argument(Expression value) {
    if (plain
        && value instanceof Pointee(Call next)
        && next.callee().equals(new Text("std::next"))
        && isChain(next.arguments().getFirst())) {
      return "*"
          + print(
              next.arguments().getLast().equals(new Text("0"))
                  ? next.arguments().getFirst()
                  : next);
    }
    return print(value);
  }

  private String form(List<Expression> pieces) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < pieces.size(); i++) {
      boolean object =
          i + 1 < pieces.size()
              && pieces.get(i + 1) instanceof Text it
              && it.code().startsWith(".");
      out.append(
          object
              ? member(pieces.get(i), pieces.get(++i).text().substring(1))
              : print(pieces.get(i)));
    }
    return out.toString();
  }

  private String listing(Listing list) {
    StringBuilder out = new StringBuilder();
    StringBuilder exact = new StringBuilder(" ".repeat(list.column()));
    for (Expression value : list.values()) {
      String text = value.text();
      boolean full = exact.length() - exact.lastIndexOf("\n") + text.length() > LINE_WIDTH;
      String comma = out.isEmpty() ? "" : full ? ",\n      " : ", ";
      exact.append(comma).append(text);
      out.append(comma).append(print(value));
    }
    return out.toString();
  }
}
