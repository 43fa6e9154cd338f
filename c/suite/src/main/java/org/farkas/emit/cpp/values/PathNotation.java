package org.farkas.emit.cpp.values;

import java.util.List;
import org.farkas.base.text.CLexer;
import org.farkas.source.tree.Expression;

/**
 * Reads the notation in which observer.h reports the parts of a value, such as {@code
 * (*result.at("a")).items[0]}.
 */
final class PathNotation {
  private static final String NOT_NULL = " != nullptr";

  private PathNotation() {}

  /** The expression whose {@linkplain Expression#text text} is the path. */
  static Expression read(String path) {
    String masked = CLexer.masked(path);
    int open = masked.length();
    int depth = 0;
    while (open > 0
        && (depth > 0 || (open == masked.length() && ")]".indexOf(masked.charAt(open - 1)) >= 0))) {
      char next = masked.charAt(--open);
      depth += ")]".indexOf(next) >= 0 ? 1 : "([".indexOf(next) >= 0 ? -1 : 0;
    }
    if (open == masked.length()) {
      int dot = masked.lastIndexOf('.');
      return dot < 0
          ? new Expression.Name(path)
          : new Expression.Member(read(path.substring(0, dot)), path.substring(dot + 1));
    }
    String start = path.substring(0, open);
    String inner = path.substring(open + 1, path.length() - 1);
    if (path.endsWith("]")) {
      return new Expression.Index(read(start), inner);
    } else if (start.endsWith(".operator") && inner.isEmpty()) {
      return new Expression.Member(read(start.substring(0, start.lastIndexOf('.'))), "operator()");
    } else if (start.equals("std::next")) {
      int comma = inner.lastIndexOf(", ");
      return new Expression.Call(
          new Expression.Text(start),
          List.of(
              read(inner.substring(0, comma)), new Expression.Text(inner.substring(comma + 2))));
    } else if (start.startsWith("std::get<") && !start.contains("(")) {
      return new Expression.Call(new Expression.Text(start), List.of(read(inner)));
    } else if (!start.isEmpty()) {
      return new Expression.Call(
          read(start), inner.isEmpty() ? List.of() : List.of(new Expression.Text(inner)));
    } else if (inner.endsWith(NOT_NULL)) {
      return new Expression.NotNull(read(inner.substring(0, inner.length() - NOT_NULL.length())));
    }
    return inner.startsWith("*")
        ? new Expression.Pointee(read(inner.substring(1)))
        : new Expression.Text(path);
  }
}
