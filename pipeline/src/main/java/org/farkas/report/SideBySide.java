package org.farkas.report;

import com.github.difflib.DiffUtils;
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
    for (AbstractDelta<String> delta :
        DiffUtils.diff(
                olds.stream().map(String::strip).toList(),
                news.stream().map(String::strip).toList(),
                new MyersDiffWithLinearSpace<>(),
                null,
                true)
            .getDeltas()) {
      boolean edited = delta.getType() != DeltaType.EQUAL;
      int size = Math.max(delta.getSource().size(), delta.getTarget().size());
      int head = rows.isEmpty() ? 0 : CONTEXT;
      int tail =
          delta.getSource().last() + 1 == olds.size() && delta.getTarget().last() + 1 == news.size()
              ? size
              : size - CONTEXT;
      for (int i = 0; i < size; i++) {
        int old = i < delta.getSource().size() ? delta.getSource().getPosition() + i + 1 : 0;
        int now = i < delta.getTarget().size() ? delta.getTarget().getPosition() + i + 1 : 0;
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
}
