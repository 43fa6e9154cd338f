package org.farkas.frontend.clang.dialect;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Passes the operand of each cast to a pointer through {@code FARKAS_DEVICE()}, also in macros. It
 * sees only tokens, so it may miss a cast: the result must be tried before a board runs it.
 */
@NullMarked
public final class DeviceCasts {
  private static final Pattern POINTER_TYPEDEF =
      Pattern.compile(
          "(?:\\btypedef\\b[^;{}()]*|}[\\s\\w]*)\\*\\s*(?:(?:const|volatile)\\s+)*(\\w+)\\s*;");
  private static final Set<String> QUALIFIERS = Set.of("const", "volatile", "restrict", "__IO");
  private static final Set<String> BEFORE_EXPRESSIONS = Set.of("return", "case", "else", "do");
  private static final Set<String> PREFIXES = Set.of("*", "&", "+", "-", "~", "!", "sizeof");

  private final Set<String> pointerTypes = new HashSet<>();

  /** Learns the names of pointer types from all files of a program. */
  public DeviceCasts(Collection<String> texts) {
    texts.forEach(
        text ->
            POINTER_TYPEDEF.matcher(text).results().forEach(it -> pointerTypes.add(it.group(1))));
  }

  /** The edited text, with every line in its place. */
  public String redirected(String text) {
    TokenEdits tokens = new TokenEdits(text);
    Map<Integer, String> suffixes = new HashMap<>();
    for (int open = 0; open < tokens.size(); open++) {
      if (!tokens.at(open).equals("(") || !tokens.isCode(open) || !startsOperand(tokens, open)) {
        continue;
      }
      int close = tokens.closing(open);
      int last = isPointerType(tokens, open, close) ? endOfOperand(tokens, close + 1) : -1;
      if (last >= 0 && tokens.together(open, last) && mayBeAddress(tokens, close + 1, last)) {
        suffixes.merge(close, "FARKAS_DEVICE(", String::concat);
        suffixes.merge(last, ")", String::concat);
      }
    }
    suffixes.forEach((at, suffix) -> tokens.replace(at, at, tokens.at(at) + suffix));
    return tokens.edited();
  }

  /** Whether a parenthesis begins an expression, and no list of arguments or parameters. */
  private static boolean startsOperand(TokenEdits tokens, int open) {
    if (!tokens.together(open, open - 1) || !tokens.isCode(open - 1)) {
      return true;
    }
    if (tokens.isIdentifier(open - 1)) {
      return BEFORE_EXPRESSIONS.contains(tokens.at(open - 1));
    }
    return !(tokens.at(open - 1) + tokens.at(open - 3) + tokens.at(open - 4)).equals(")*(");
  }

  /** {@code (T *)}, {@code (T (*)[4])} or the name of a pointer type. */
  private boolean isPointerType(TokenEdits tokens, int open, int close) {
    if (close < 0 || !tokens.isIdentifier(open + 1)) {
      return false;
    }
    int last = close - 1;
    while (QUALIFIERS.contains(tokens.at(last))) {
      last--;
    }
    if (tokens.at(last).equals("]")) {
      return tokens.spelling(open, close).replace(" ", "").contains("(*)[");
    }
    return tokens.at(last).equals("*")
        || (pointerTypes.contains(tokens.at(last))
            && IntStream.range(open + 1, last).allMatch(tokens::isIdentifier));
  }

  /** Skips operands that are clearly pointers or zero, since the macro repeats its argument. */
  private boolean mayBeAddress(TokenEdits tokens, int first, int last) {
    String start = tokens.at(first);
    if (start.equals("(")) {
      int close = tokens.closing(first);
      return close == last
          ? mayBeAddress(tokens, first + 1, last - 1)
          : !isPointerType(tokens, first, close);
    }
    return !start.equals("&")
        && !start.startsWith("\"")
        && !start.startsWith("__attribute")
        && !(first == last && (start.equals("0") || start.equals("NULL")));
  }

  /** The last token of the cast expression that starts at an index; -1 if none does. */
  private int endOfOperand(TokenEdits tokens, int first) {
    int at = first;
    while (PREFIXES.contains(tokens.at(at))) {
      at++;
    }
    if (tokens.at(at).equals("(")) {
      int close = tokens.closing(at);
      boolean cast =
          close >= 0
              && tokens.together(at, close + 1)
              && (startsPrimary(tokens, close + 1)
                  || (isPointerType(tokens, at, close) && PREFIXES.contains(tokens.at(close + 1))));
      return cast ? endOfOperand(tokens, close + 1) : endOfPostfix(tokens, close);
    }
    return startsPrimary(tokens, at) ? endOfPostfix(tokens, at) : -1;
  }

  private static boolean startsPrimary(TokenEdits tokens, int at) {
    return tokens.isIdentifier(at) || tokens.isNumber(at) || tokens.at(at).equals("(");
  }

  private static int endOfPostfix(TokenEdits tokens, int primary) {
    int last = primary;
    while (last >= 0 && tokens.together(last, last + 1)) {
      String next = tokens.at(last + 1);
      String pair = tokens.together(last, last + 2) ? tokens.spelling(last + 1, last + 2) : "";
      if (next.equals("(") || next.equals("[")) {
        last = tokens.closing(last + 1, next, next.equals("(") ? ")" : "]");
      } else if (pair.equals("->") || pair.equals("##")) {
        last += 3;
      } else if (next.equals(".") || pair.equals("++") || pair.equals("--")) {
        last += 2;
      } else {
        break;
      }
    }
    return last;
  }
}
