package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.app.committed.text.Tokens;
import org.farkas.library.text.RowSheet;
import org.farkas.rows.Argument;
import org.jspecify.annotations.NullMarked;

/** Finds the rows in the text of a test, in any layout, and changes their expected texts. */
@NullMarked
final class RowLines {
  /** A macro with the loop would take a third of the time that a C++ suite needs to compile. */
  private static final String PRINT =
      """
      int farkas_format(void *, const char *, ...) __asm__("fprintf");
      int farkas_flush_file(void *) __asm__("fflush");
      static __attribute__((unused)) void farkas_print_row(void *file, int number, const char *text) {
        farkas_format(file, "\\n@row %d ", number);
        while (*text) farkas_format(file, "%02x", *text++ & 255);
        farkas_format(file, ".\\n");
        farkas_flush_file(file);
      }
      #define FARKAS_RECORD FARKAS_PRINT
      #define FARKAS_PRINT(number, ...) do { ROW_RUN(__VA_ARGS__); \
      farkas_print_row(FARKAS_RESULTS, number, row_text()); } while (0)
      """;

  /**
   * It stands before code whose rows print their results in place of comparing them. GoogleTest
   * takes the standard error of a test in a process of its own, so C++ prints to a copy. It needs
   * no header, because the suite may configure those.
   */
  static final String RECORDING =
      """
      #ifdef __cplusplus
      int farkas_copy_file(int) __asm__("dup");
      void *farkas_open_file(int, const char *) __asm__("fdopen");
      static void *const farkas_results = farkas_open_file(farkas_copy_file(2), "w");
      #define FARKAS_RESULTS farkas_results
      #else
      #define FARKAS_RESULTS stderr
      #endif
      """
          + PRINT;

  private static final Pattern RESULT = Pattern.compile("@row (\\d{1,7}) ((?:[0-9a-f]{2})*+)\\.");

  private final String source;
  private final Tokens tokens;
  private final List<Line> lines = new ArrayList<>();

  /**
   * One row, by the indexes of its tokens.
   *
   * @param comma that of its closing parenthesis if it has no expected text
   */
  private record Line(int name, int comma, int close) {}

  RowLines(String source) {
    this.source = source;
    this.tokens = new Tokens(source);
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.is(i, "ROW") && tokens.is(i + 1, "(") && !tokens.is(i - 1, "define")) {
        int close = tokens.next(i + 2, ")");
        if (close < tokens.size()) {
          lines.add(new Line(i, tokens.next(i + 2, ",", ")"), close));
        }
      }
    }
  }

  /** Takes a line of a recording program. Returns false if it is none. */
  static boolean take(String line, Map<Integer, String> results) {
    Matcher result = RESULT.matcher(line);
    if (result.matches()) {
      results.put(Integer.valueOf(result.group(1)), Argument.decoded(result.group(2)));
    }
    return result.matches();
  }

  /** How many rows a text has, also those whose results are not compared. */
  static int count(String source) {
    return (int)
        new Tokens(source)
            .texts()
            .filter(it -> it.equals("ROW") || it.equals("ROW_THAT_VARIES"))
            .count();
  }

  int size() {
    return lines.size();
  }

  /** The line of a row in the text, from 1. */
  long lineOf(int row) {
    return 1
        + source
            .substring(0, tokens.start(lines.get(row).name))
            .chars()
            .filter(it -> it == '\n')
            .count();
  }

  String callOf(int row) {
    Line line = lines.get(row);
    return source
        .substring(tokens.start(line.name + 2), tokens.start(line.comma))
        .strip()
        .replaceAll("\\s*\\R\\s*", " ");
  }

  /** The expected text as it is written, with the pieces of a split literal joined. */
  String literalOf(int row) {
    Line line = lines.get(row);
    return IntStream.range(line.comma + 1, line.close)
        .mapToObj(tokens::text)
        .reduce(
            (one, next) ->
                one.endsWith("\"") && next.startsWith("\"")
                    ? one.substring(0, one.length() - 1) + next.substring(1)
                    : one + next)
        .orElse("");
  }

  /** Whether the user has left the expected text to Farkas. */
  boolean isOpen(int row) {
    return literalOf(row).isEmpty() || literalOf(row).equals('"' + RowSheet.UNKNOWN + '"');
  }

  /** Whether a row expects a text. One that the user has spelled otherwise counts as another. */
  boolean expects(int row, String text) {
    return literalOf(row).equals(RowSheet.quoted(text));
  }

  /** The text in which the rows print their results, with numbers from a first one on. */
  String recording(int first) {
    StringBuilder text = new StringBuilder(source);
    for (int i = lines.size() - 1; i >= 0; i--) {
      Line line = lines.get(i);
      String expected = source.substring(tokens.start(line.comma), tokens.start(line.close));
      text.replace(
          tokens.start(line.comma), tokens.start(line.close), expected.replaceAll("[^\\n]", ""));
      text.replace(
          tokens.start(line.name),
          tokens.end(line.name + 1),
          "FARKAS_RECORD(%d, ".formatted(first + i));
    }
    return text.toString();
  }

  /** The text with other expected texts for the rows with some indexes. Nothing else changes. */
  String expecting(Map<Integer, String> results) {
    StringBuilder text = new StringBuilder(source);
    for (int i = lines.size() - 1; i >= 0; i--) {
      Line line = lines.get(i);
      String result = results.get(i);
      if (result != null && line.comma + 1 < line.close) {
        text.replace(
            tokens.start(line.comma + 1), tokens.end(line.close - 1), RowSheet.literal(result));
      } else if (result != null) {
        text.insert(
            tokens.start(line.close),
            (line.comma == line.close ? ", " : "") + RowSheet.literal(result));
      }
    }
    return text.toString();
  }

  /** What a user is told about a row that has another result. */
  String difference(String file, long firstLine, int row, String result) {
    return "%s:%d: %s is %s, expected %s"
        .formatted(
            file,
            firstLine + lineOf(row) - 1,
            callOf(row),
            RowSheet.quoted(result),
            literalOf(row));
  }
}
