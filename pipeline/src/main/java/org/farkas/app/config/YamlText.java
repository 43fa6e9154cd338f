package org.farkas.app.config;

import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** Handles characters that look like spaces, for which the YAML parser names no cause. */
@NullMarked
final class YamlText {
  /** A quoted scalar or a comment, which may hold any character, or else a suspect character. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<![^\\s\\[{,:])(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^']++|'')*+')|(?<!\\S)#.*"
              + "|(?<suspect>[\\t\\p{Zs}\\u200B\\u2060\\uFEFF\\uFFFD&&[^ ]])");

  private static final Pattern NO_CONTENT = Pattern.compile("\\s*(#.*)?");

  private YamlText() {}

  /**
   * The text with spaces in place of the tabs that YAML allows and the parser refuses.
   *
   * @throws DiagnosticException for a tab in indentation, for an unquoted no-break space or similar
   *     character, and for bytes that are not UTF-8
   */
  static String cleaned(String text, Path file) {
    StringBuilder cleaned = new StringBuilder();
    int number = 0;
    int openBrackets = 0;
    for (String line : text.lines().toList()) {
      number++;
      if (!NO_CONTENT.matcher(line).matches()) {
        cleaned.append(cleaned(line, openBrackets > 0, file, number));
        openBrackets += bracketBalance(TOKEN.matcher(line).replaceAll(""));
      }
      cleaned.append('\n');
    }
    return cleaned.toString();
  }

  private static String cleaned(String line, boolean inBrackets, Path file, int number) {
    StringBuilder cleaned = new StringBuilder(line);
    for (Matcher token = TOKEN.matcher(line); token.find(); ) {
      int at = token.start();
      SourceSpan where = new SourceSpan(file.toString(), number, at + 1);
      char first = line.charAt(at);
      if (first != '#' && token.group().contains("\uFFFD")) {
        throw ConfigurationFile.wrong(where, "this line is not UTF-8", "save the file as UTF-8");
      }
      if (first == '\t') {
        if (!inBrackets && line.substring(0, at).isBlank()) {
          throw ConfigurationFile.wrong(
              where, "this line is indented with a tab", "YAML allows only spaces there");
        }
        cleaned.setCharAt(at, ' ');
      } else if (token.group("suspect") != null && !insideWord(line, at)) {
        String name = Character.getName(first).toLowerCase(Locale.ROOT);
        throw ConfigurationFile.wrong(
            where,
            "this line has a %s (U+%04X)".formatted(name, (int) first),
            "replace it with an ordinary space, or delete it");
      }
    }
    return cleaned.toString();
  }

  /** Such a character may be part of a file name. */
  private static boolean insideWord(String line, int at) {
    return at > 0
        && at + 1 < line.length()
        && Character.isLetterOrDigit(line.charAt(at - 1))
        && Character.isLetterOrDigit(line.charAt(at + 1));
  }

  private static int bracketBalance(String text) {
    return text.chars().map(c -> c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0).sum();
  }
}
