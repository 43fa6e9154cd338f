package org.farkas.report.html;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the comments, literals and keywords of C and Java. */
@NullMarked
final class Highlighter {
  static final char PLAIN = ' ';
  static final char COMMENT = 'c';
  static final char STRING = 's';
  private static final char KEYWORD = 'k';
  private static final char NUMBER = 'd';

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)(/\\*.*?\\*/|//[^\\n]*)"
              + "|(\"\"\"\\n.*?\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*+\"|'(?:\\\\.|[^'\\\\\\n])*+')"
              + "|(\\d[\\w.]*)|(#[ \\t]*[a-z]+|@\\w+)|(\\w+)");

  private static final String SHARED =
      "break case char continue default do double else enum false float for if int long return"
          + " short static switch true void volatile while ";
  private static final Set<String> C =
      words(
          "_Bool auto bool const extern goto inline register restrict signed sizeof struct typedef"
              + " union unsigned");
  private static final Set<String> JAVA =
      words(
          "abstract assert boolean byte catch class extends final finally implements import"
              + " instanceof interface new null package private protected public record super"
              + " synchronized this throw throws try var yield");

  private Highlighter() {}

  private static Set<String> words(String own) {
    return Set.of((SHARED + own).split(" ", -1));
  }

  /** For each line, a string of the same length that has the class of each character. */
  static List<String> classes(String fileName, List<String> lines) {
    Set<String> keywords = fileName.endsWith(".java") ? JAVA : C;
    String text = String.join("\n", lines);
    char[] classes = new char[text.length()];
    Arrays.fill(classes, PLAIN);
    Matcher token = TOKEN.matcher(text);
    while (token.find()) {
      Arrays.fill(classes, token.start(), token.end(), classOf(token, keywords));
    }
    List<String> result = new ArrayList<>();
    int start = 0;
    for (String line : lines) {
      result.add(new String(classes, start, line.length()));
      start += line.length() + 1;
    }
    return result;
  }

  private static char classOf(Matcher token, Set<String> keywords) {
    if (token.start(1) >= 0) {
      return COMMENT;
    }
    if (token.start(2) >= 0) {
      return STRING;
    }
    if (token.start(3) >= 0) {
      return NUMBER;
    }
    return token.start(4) >= 0 || keywords.contains(token.group()) ? KEYWORD : PLAIN;
  }
}
