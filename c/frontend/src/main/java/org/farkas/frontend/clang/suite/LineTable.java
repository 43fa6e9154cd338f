package org.farkas.frontend.clang.suite;

import java.util.Arrays;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.text.LineMarkers;
import org.jspecify.annotations.NullMarked;

/** The line markers of a preprocessed text, which has one byte a char. */
@NullMarked
final class LineTable {
  private final int[] lineStarts;
  private final NavigableMap<Integer, Marker> markers = new TreeMap<>();

  /**
   * A marker.
   *
   * @param file the name without its folder, which differs between builds
   * @param line of the text that follows
   */
  record Marker(int offset, String file, int line, String flags) {
    boolean enters() {
      return flags.contains("1");
    }

    boolean returns() {
      return flags.contains("2");
    }
  }

  LineTable(String text) {
    lineStarts =
        IntStream.rangeClosed(0, text.length())
            .filter(i -> i == 0 || text.charAt(i - 1) == '\n')
            .toArray();
    markers.put(-1, new Marker(-1, "", 1, ""));
    for (Matcher each = LineMarkers.PATTERN.matcher(text); each.find(); ) {
      String file = baseName(LineMarkers.fileName(each));
      markers.put(
          each.start(), new Marker(each.start(), file, LineMarkers.line(each), each.group(3)));
    }
  }

  static String baseName(String file) {
    return file.substring(file.lastIndexOf('/') + 1);
  }

  Collection<Marker> markers() {
    return markers.values();
  }

  /** The offset of a line of the text itself. */
  int offsetOf(int line) {
    return lineStarts[Math.clamp(line - 1L, 0, lineStarts.length - 1)];
  }

  /** The source file and line from which the text at an offset comes. */
  SourceSpan origin(int offset) {
    Marker marker = before(offset);
    int distance = lineIndex(offset) - lineIndex(marker.offset()) - 1;
    return new SourceSpan(marker.file(), marker.line() + distance, 0);
  }

  /** gcc also marks the tokens that a macro of a system header spells. */
  boolean isSystemText(int offset) {
    return before(offset).flags().contains("3");
  }

  private Marker before(int offset) {
    return Objects.requireNonNull(markers.floorEntry(offset)).getValue();
  }

  private int lineIndex(int offset) {
    int found = Arrays.binarySearch(lineStarts, offset);
    return found >= 0 ? found : -found - 2;
  }
}
