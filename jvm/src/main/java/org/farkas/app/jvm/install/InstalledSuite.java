package org.farkas.app.jvm.install;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ContentHash;
import org.jspecify.annotations.NullMarked;

/**
 * The text of a {@code <Class>FarkasTest.java}.
 *
 * <p>A suite has a record beside it. One that an earlier release installed for a single class has a
 * checksum in a comment instead, which shows whether it was edited. It lies outside any output
 * folder, so it is read here until the next installation replaces that comment. The checksum
 * ignores what Git and formatters change: line endings, white space outside literals, the order of
 * imports, the splitting of long strings, and comments at the top of the file. Those comments,
 * usually a licence, are kept when the suite is replaced.
 */
@NullMarked
public record InstalledSuite(String text) {

  private static final String STAMP = "// Farkas replaces this file unless you edit it. Checksum ";
  private static final String MARK = "// Farkas adds tests to this file, and keeps your edits.";
  private static final int CHECKSUM_DIGITS = 16;
  private static final Pattern STAMP_LINE =
      Pattern.compile(
          "(?:" + Pattern.quote(MARK) + "|" + Pattern.quote(STAMP) + "(\\p{XDigit}+))\\R");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import [^;]+;");
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'|/\\*.*?\\*/|//[^\\r\\n]*"
              + "|\\p{javaJavaIdentifierPart}+|\\S");

  /** Renames and stamps the generated suite of a class with this simple name. */
  static InstalledSuite of(String simpleName, String installedName, String generated) {
    String text = renamed(generated, simpleName + "Test", installedName);
    int imports = IMPORT.matcher(text).results().mapToInt(MatchResult::end).max().orElse(0);
    return new InstalledSuite(
        text.substring(0, imports) + "\n\n" + MARK + "\n" + text.substring(imports).stripLeading());
  }

  /** Reverses {@link #of}. */
  String asGenerated(String simpleName, String installedName) {
    return renamed(unstamped(), installedName, simpleName + "Test");
  }

  boolean isStamped() {
    return STAMP_LINE.matcher(text).find();
  }

  /** Whether Farkas wrote it, and nobody has edited it. */
  boolean isUnedited() {
    Matcher stamp = STAMP_LINE.matcher(text);
    return stamp.find() && checksum().equals(stamp.group(1));
  }

  boolean hasSameCode(InstalledSuite other) {
    return checksum().equals(other.checksum()) && text.contains(MARK) == other.text.contains(MARK);
  }

  /** This suite with the leading comments and the line endings of the one that it replaces. */
  String replacing(InstalledSuite old) {
    String body = text.substring(headerLength(text));
    return old.text.substring(0, headerLength(old.text))
        + (old.text.contains("\r\n") ? body.replaceAll("\r?\n", "\r\n") : body);
  }

  private String unstamped() {
    return STAMP_LINE.matcher(text).replaceFirst("").replace("\r\n", "\n");
  }

  private String checksum() {
    String all = unstamped();
    String code = all.substring(headerLength(all));
    List<String> imports =
        IMPORT
            .matcher(code)
            .results()
            .map(it -> it.group().replaceAll("\\s", ""))
            .sorted()
            .toList();
    List<String> tokens = new ArrayList<>();
    for (Matcher next = TOKEN.matcher(IMPORT.matcher(code).replaceAll("")); next.find(); ) {
      String token = next.group();
      if (token.startsWith("\"") && endsWithStringAndPlus(tokens)) {
        tokens.removeLast();
        String first = tokens.removeLast();
        tokens.add(first.substring(0, first.length() - 1) + token.substring(1));
      } else {
        tokens.add(isComment(token) ? token.replaceAll("[\\s*/]", "") : token);
      }
    }
    // Without separators, a comment may be split over several lines.
    return new ContentHash()
        .add(imports)
        .add(String.join("", tokens))
        .toString()
        .substring(0, CHECKSUM_DIGITS);
  }

  private static boolean endsWithStringAndPlus(List<String> tokens) {
    return tokens.size() > 1
        && tokens.getLast().equals("+")
        && tokens.get(tokens.size() - 2).startsWith("\"");
  }

  private static int headerLength(String text) {
    return TOKEN
        .matcher(text)
        .results()
        .filter(each -> !isComment(each.group()))
        .mapToInt(MatchResult::start)
        .findFirst()
        .orElse(0);
  }

  private static boolean isComment(String token) {
    return token.startsWith("//") || token.startsWith("/*");
  }

  /** A qualified name belongs to another class. */
  private static String renamed(String text, String from, String to) {
    return TOKEN
        .matcher(text)
        .replaceAll(
            each ->
                each.group().equals(from) && !text.startsWith(".", each.start() - 1)
                    ? Matcher.quoteReplacement(to)
                    : "$0");
  }
}
