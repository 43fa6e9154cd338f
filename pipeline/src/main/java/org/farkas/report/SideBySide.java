package org.farkas.report;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.DecodedSource;
import org.jspecify.annotations.NullMarked;

/** The changed lines of a file in both versions, with some lines around them. */
@NullMarked
public record SideBySide(List<Row> rows) {
  private static final int CONTEXT = 12;

  /** A line number is 0 if that version has no such line. */
  public record Row(
      int oldLine, String oldText, int newLine, String newText, boolean edited, boolean afterGap) {}

  /** A missing file has no lines. Indentation and line ends do not count. */
  public static SideBySide of(Path before, Path after) {
    List<String> olds = lines(before);
    List<String> news = lines(after);
    List<Row> rows = new ArrayList<>();
    List<Change> parts = parts(olds, news);
    for (Change part : parts) {
      boolean edited = part.deltaType != DeltaType.EQUAL;
      int size =
          Math.max(part.endOriginal - part.startOriginal, part.endRevised - part.startRevised);
      int head = rows.isEmpty() ? 0 : CONTEXT;
      int tail = part.equals(parts.getLast()) ? size : size - CONTEXT;
      for (int i = 0; i < size; i++) {
        int old = part.startOriginal + i < part.endOriginal ? part.startOriginal + i + 1 : 0;
        int now = part.startRevised + i < part.endRevised ? part.startRevised + i + 1 : 0;
        if (edited || i < head || i >= tail) {
          rows.add(
              new Row(
                  old,
                  old == 0 ? "" : olds.get(old - 1),
                  now,
                  now == 0 ? "" : news.get(now - 1),
                  edited,
                  !edited && i == tail && i > head));
        }
      }
    }
    return new SideBySide(rows);
  }

  /** Equal and edited parts in turn, so that a line stands beside the one that replaces it. */
  private static List<Change> parts(List<String> olds, List<String> news) {
    List<Change> parts = new ArrayList<>();
    int old = 0;
    int now = 0;
    for (AbstractDelta<String> each :
        DiffUtils.diff(
                olds.stream().map(String::strip).toList(),
                news.stream().map(String::strip).toList(),
                new MyersDiffWithLinearSpace<>(),
                null,
                true)
            .getDeltas()) {
      DeltaType type = each.getType() == DeltaType.EQUAL ? DeltaType.EQUAL : DeltaType.CHANGE;
      Change start =
          !parts.isEmpty() && parts.getLast().deltaType == type
              ? parts.removeLast()
              : new Change(type, old, old, now, now);
      old += each.getSource().size();
      now += each.getTarget().size();
      parts.add(start.withEndOriginal(old).withEndRevised(now));
    }
    return parts;
  }

  private static List<String> lines(Path file) {
    try {
      return DecodedSource.of(Files.readAllBytes(file)).withoutByteOrderMark().lines().toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** The new lines that are edited, or follow deleted ones. */
  public Set<Integer> changedLines() {
    return IntStream.range(0, rows.size())
        .filter(i -> rows.get(i).edited() || (i > 0 && rows.get(i - 1).newLine() == 0))
        .mapToObj(i -> rows.get(i).newLine())
        .collect(Collectors.toSet());
  }

  /** The change of a file as {@code git apply} reads it; empty if there is none. */
  public static String patch(String path, String before, String after) {
    List<String> old = before.lines().toList();
    return UnifiedDiffUtils.generateUnifiedDiff(
            old.isEmpty() ? "/dev/null" : "a/" + path,
            "b/" + path,
            old,
            DiffUtils.diff(old, after.lines().toList()),
            2)
        .stream()
        .map(it -> it + "\n")
        .collect(Collectors.joining());
  }
}
