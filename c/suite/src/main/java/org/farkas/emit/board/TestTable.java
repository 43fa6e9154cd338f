package org.farkas.emit.board;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the table of tests from the text of a plain C suite. */
@NullMarked
public final class TestTable {
  private static final Pattern TABLE =
      Pattern.compile("(?m)^static const struct farkas_test\\w* farkas_tests\\w*\\[] = \\{$");
  private static final Pattern ROW =
      Pattern.compile(
          "(?m)^ +FARKAS_\\w+\\((?:\"(?<title>(?:[^\"\\\\]|\\\\.)*+)\"|(?<name>[^,)]+))");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([0-7]{1,3})|(.))");

  private TestTable() {}

  /** The titles of the tests in their order; empty if the text is no suite that runs on boards. */
  public static Optional<List<String>> titles(String suite) {
    Matcher table = TABLE.matcher(suite);
    if (!table.find() || !suite.contains("FARKAS_ROW")) {
      return Optional.empty();
    }
    return Optional.of(
        ROW.matcher(suite.substring(table.end()))
            .results()
            .map(
                row -> row.group("title") == null ? row.group("name") : decoded(row.group("title")))
            .toList());
  }

  /** Octal escapes are bytes of UTF-8. */
  private static String decoded(String literal) {
    String bytes =
        ESCAPE
            .matcher(
                new String(literal.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
            .replaceAll(
                escape ->
                    Matcher.quoteReplacement(
                        escape.group(1) == null
                            ? escape.group(2).replaceFirst("[nrt]", " ")
                            : Character.toString(Integer.parseInt(escape.group(1), 8))));
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }
}
