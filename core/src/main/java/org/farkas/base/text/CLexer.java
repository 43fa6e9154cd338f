package org.farkas.base.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The one lexer of C and C++ text. It works on offsets, and accepts any text: decoded, or with one
 * byte in each char. Each punctuation character is a token.
 */
@NullMarked
public final class CLexer {
  /** The byte order mark of UTF-8, with one byte in each char. */
  private static final String UNDECODED_MARK = "\u00ef\u00bb\u00bf";

  private static final Set<String> RAW_PREFIXES = Set.of("R", "LR", "uR", "UR", "u8R");
  private static final Pattern RAW_DELIMITER = Pattern.compile("\"([^\\s()\\\\\"]{0,16})\\(");

  /**
   * An identifier, a number, a literal or one other character.
   *
   * @param directive the index of the {@code #} that starts its directive; -1 outside directives
   */
  public record Token(String text, int start, int directive) {
    public int end() {
      return start + text.length();
    }
  }

  private CLexer() {}

  public static List<Token> tokens(String text) {
    List<Token> tokens = new ArrayList<>();
    int directive = -1;
    boolean lineStart = true;
    for (int at = 0, end; at < text.length(); at = end) {
      end = endOfBlank(text, at);
      if (text.charAt(at) == '\n') {
        directive = -1;
        lineStart = true;
      } else if (end == at) {
        end = endOfToken(text, at);
        directive = lineStart && text.charAt(at) == '#' ? tokens.size() : directive;
        tokens.add(new Token(text.substring(at, end), at, directive));
        lineStart = false;
      }
    }
    return tokens;
  }

  /** The tokens, with a blank or a line end wherever one changes the meaning. */
  public static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    List<Token> tokens = tokens(text);
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      Token last = tokens.get(Math.max(0, i - 1));
      boolean afterMacroName =
          token.directive() >= 0 && i == token.directive() + 3 && token.text().equals("(");
      if (last.directive() != token.directive()) {
        words.add("\n");
      } else if (last.end() < token.start()
          && (afterMacroName
              || (last.text().equals(token.text()) && "+-&".contains(token.text())))) {
        words.add(" ");
      }
      words.add(token.text());
    }
    return words;
  }

  /** The text of each directive, from its {@code #} to its last token. */
  public static List<String> directives(String text) {
    List<Token> tokens = tokens(text);
    List<String> directives = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      int hash = tokens.get(i).directive();
      if (hash >= 0 && (i + 1 == tokens.size() || tokens.get(i + 1).directive() != hash)) {
        directives.add(text.substring(tokens.get(hash).start(), tokens.get(i).end()));
      }
    }
    return directives;
  }

  /** The text with spaces in place of comments, literals and line splices. Offsets stay. */
  public static String masked(String text) {
    char[] chars = text.toCharArray();
    for (int at = 0, end; at < text.length(); at = end) {
      int blank = endOfBlank(text, at);
      end = blank > at ? blank : endOfToken(text, at);
      boolean literal = text.charAt(end - 1) == '"' || text.charAt(end - 1) == '\'';
      if (end > at + 1 && (blank > at || literal)) {
        Arrays.fill(chars, at, end, ' ');
      }
    }
    return new String(chars);
  }

  /**
   * The end of the white-space character, comment, line splice or byte order mark at an offset. It
   * is the offset itself if a token starts there.
   */
  public static int endOfBlank(String text, int at) {
    char first = text.charAt(at);
    if (first == '/' && text.startsWith("*", at + 1)) {
      int close = text.indexOf("*/", at + 2);
      return close < 0 ? text.length() : close + 2;
    } else if (first == '/' && text.startsWith("/", at + 1)) {
      return next(text, at, '\n');
    } else if (text.startsWith("\\\n", at) || text.startsWith("\\\r\n", at)) {
      return text.indexOf('\n', at) + 1;
    } else if (at == 0 && text.startsWith(UNDECODED_MARK)) {
      return UNDECODED_MARK.length();
    }
    return first == ' ' || (first >= '\t' && first <= '\r') || first == '\uFEFF' ? at + 1 : at;
  }

  /** The end of the token at an offset. A quote that its line does not close is a token itself. */
  public static int endOfToken(String text, int at) {
    char first = text.charAt(at);
    if (first == '"' || first == '\'') {
      int close = next(text, at + 1, first);
      boolean closed = close < text.length() && text.charAt(close) == first;
      return closed && (first == '"' || close > at + 1) ? close + 1 : at + 1;
    }
    int end = at + 1;
    if (first >= '0' && first <= '9') {
      while (isInNumber(text, end) || (text.startsWith("'", end) && isInNumber(text, end + 1))) {
        end++;
      }
    } else if (isInWord(first)) {
      while (end < text.length() && isInWord(text.charAt(end))) {
        end++;
      }
      if (text.startsWith("\"", end) && RAW_PREFIXES.contains(text.substring(at, end))) {
        return endOfRawString(text, end);
      }
    }
    return end;
  }

  /** Characters beyond ASCII count as letters. */
  public static boolean isInWord(char c) {
    return c >= 0x80 || c == '_' || c == '$' || Character.isLetterOrDigit(c);
  }

  private static boolean isInNumber(String text, int at) {
    char c = at < text.length() ? text.charAt(at) : ' ';
    return c == '.' || (c < 0x80 && c != '$' && isInWord(c));
  }

  private static int endOfRawString(String text, int quote) {
    Matcher delimiter = RAW_DELIMITER.matcher(text).region(quote, text.length());
    if (!delimiter.lookingAt()) {
      return quote;
    }
    String closer = ")" + delimiter.group(1) + '"';
    int close = text.indexOf(closer, delimiter.end());
    return close < 0 ? quote : close + closer.length();
  }

  /** The offset of the next such character or line break that no backslash escapes. */
  private static int next(String text, int from, char wanted) {
    int at = from;
    while (at < text.length() && text.charAt(at) != wanted && text.charAt(at) != '\n') {
      at += text.charAt(at) != '\\' ? 1 : text.startsWith("\r\n", at + 1) ? 3 : 2;
    }
    return Math.min(at, text.length());
  }
}
