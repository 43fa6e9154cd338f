package org.farkas.benchmarks.field;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A file with one character per byte, as clang counts columns. Lines and columns start at 1. */
@NullMarked
public final class SourceText {
  /** Comments, directives and literals come first, so that nothing inside them is a token. */
  private static final Pattern TOKEN =
      Pattern.compile(
          """
          //[^\\n]*+ | /\\*(?s:.*?)\\*/ | ^[\\ \\t]*+\\#(?:\\\\\\r?\\n|[^\\n])*+
          | "(?:\\\\.|[^"\\n])*+" | '(?:\\\\.|[^'\\n])*+'
          | \\.?\\d(?:[eEpP][-+]|[\\w.'])*+ | \\w++
          | <<= | >>= | -> | :: | \\+\\+ | -- | && | \\|\\| | << | >> | [-+*/%&|^<>=!]= | \\S
          """,
          Pattern.COMMENTS | Pattern.MULTILINE);

  private final String text;
  private final int[] lineStarts;

  SourceText(String text) {
    this.text = text;
    this.lineStarts =
        IntStream.rangeClosed(0, text.length())
            .filter(offset -> offset == 0 || text.charAt(offset - 1) == '\n')
            .toArray();
  }

  public static SourceText read(Path file) throws IOException {
    return new SourceText(Files.readString(file, ISO_8859_1));
  }

  public String text() {
    return text;
  }

  public int offset(int line, int column) {
    return Math.min(text.length(), lineStarts[Math.min(line, lineStarts.length) - 1] + column - 1);
  }

  public int line(int offset) {
    int index = Arrays.binarySearch(lineStarts, offset);
    return index >= 0 ? index + 1 : -index - 1;
  }

  public int column(int offset) {
    return offset - lineStarts[line(offset) - 1] + 1;
  }

  /** Returns the tokens of C or C++ text, without comments and directives. */
  public List<MatchResult> tokens() {
    return TOKEN
        .matcher(text)
        .results()
        .filter(token -> Stream.of("//", "/*", "#").noneMatch(token.group().strip()::startsWith))
        .toList();
  }

  public long nonBlankLines() {
    return text.lines().filter(line -> !line.isBlank()).count();
  }
}
