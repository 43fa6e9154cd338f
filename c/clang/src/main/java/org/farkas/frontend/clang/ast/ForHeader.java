package org.farkas.frontend.clang.ast;

import java.util.ArrayList;
import java.util.List;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.clang.text.SourceLexer;

/**
 * The parts of a {@code for} statement. libclang leaves missing parts out, so which child is the
 * condition follows from the two semicolons in the text.
 */
public final class ForHeader {
  private ForHeader() {}

  /** The child that is the condition; null if there is none. */
  public static AstNode condition(AstNode loop, String text) {
    List<Integer> semicolons = semicolons(text, loop.start());
    List<AstNode> children = loop.children();
    for (AstNode child : children.subList(0, children.size() - 1)) {
      if (semicolons.size() == 2
          && child.start() > semicolons.get(0)
          && child.start() < semicolons.get(1)) {
        return child;
      }
    }
    return null;
  }

  /** Whether a child is the part before the first semicolon. */
  public static boolean initialises(AstNode loop, AstNode child, String text) {
    List<Integer> semicolons = semicolons(text, loop.start());
    return !semicolons.isEmpty() && child.start() < semicolons.getFirst();
  }

  /** Offsets of the semicolons that stand in no inner parentheses, braces or literals. */
  private static List<Integer> semicolons(String text, int start) {
    List<Integer> found = new ArrayList<>();
    int depth = 0;
    for (int at = start;
        at < text.length();
        at = SourceLexer.nextToken(text, CLexer.endOfToken(text, at))) {
      char c = text.charAt(at);
      if (c == '(' || c == '{' || text.startsWith("<%", at)) {
        depth++;
      } else if ((c == ')' || c == '}' || text.startsWith("%>", at)) && --depth == 0) {
        break;
      } else if (c == ';' && depth == 1) {
        found.add(at);
      }
    }
    return found;
  }
}
