package org.farkas.emit.syntax;

import java.util.List;

/** An initialiser as a tree, to be laid out in lines. */
public sealed interface Initialiser {
  /** An expression. */
  record Text(String text) implements Initialiser {}

  /** The text of an array of characters, as literals that stand side by side. */
  record Characters(List<String> literals) implements Initialiser {}

  /** Nothing but zeros, as an expression or a list. */
  record Zero(String text) implements Initialiser {
    /** What an aggregate of zeros is initialised with, unless it stands inside another. */
    public static final Zero AGGREGATE = new Zero("{0}");
  }

  /** A list in braces; never empty. */
  record Braces(List<Item> items) implements Initialiser {
    private List<Item> collapsed() {
      return items.stream().map(Item::collapsed).toList();
    }
  }

  /**
   * One entry of a list.
   *
   * @param designator {@code .member} or {@code [3]}; empty for the next element
   */
  record Item(String designator, Initialiser value) {
    /** The same with {@code .a.b = 1} for {@code .a = {.b = 1}}. */
    Item collapsed() {
      if (designator.startsWith(".")
          && value instanceof Braces(List<Item> items)
          && items.size() == 1
          && items.getFirst().designator.startsWith(".")) {
        return new Item(designator + items.getFirst().designator, items.getFirst().value)
            .collapsed();
      }
      return this;
    }

    String prefix() {
      return designator.isEmpty() ? "" : designator + " = ";
    }
  }

  /**
   * The text, with further lines where it does not fit.
   *
   * @param column where the text starts
   * @param indent of the line on which it starts
   */
  default String layOut(int column, int indent) {
    String flat = flat();
    if (column + flat.length() < CodeText.WIDTH) {
      return flat;
    }
    return switch (this) {
      case Text text -> text.text();
      case Zero zero -> zero.text();
      case Characters characters ->
          String.join("\n" + " ".repeat(indent + CodeText.INDENT), characters.literals());
      case Braces braces -> {
        StringBuilder out = new StringBuilder("{");
        int used = CodeText.WIDTH;
        for (Item item : braces.collapsed()) {
          String one = item.prefix() + item.value().flat();
          if (used + one.length() + 2 < CodeText.WIDTH) {
            out.append(' ').append(one).append(',');
            used += one.length() + 2;
          } else {
            int start = indent + CodeText.INDENT;
            out.append('\n').append(" ".repeat(start)).append(item.prefix());
            out.append(item.value().layOut(start + item.prefix().length(), start)).append(',');
            used = start + one.length() + 1;
          }
        }
        yield out.append('\n').append(" ".repeat(indent)).append('}').toString();
      }
    };
  }

  /** The text on one line. */
  default String flat() {
    return switch (this) {
      case Text text -> text.text();
      case Zero zero -> zero.text();
      case Characters characters -> String.join(" ", characters.literals());
      case Braces braces -> {
        StringBuilder out = new StringBuilder("{");
        String separator = "";
        for (Item item : braces.collapsed()) {
          out.append(separator).append(item.prefix()).append(item.value().flat());
          separator = ", ";
        }
        yield out.append('}').toString();
      }
    };
  }
}
