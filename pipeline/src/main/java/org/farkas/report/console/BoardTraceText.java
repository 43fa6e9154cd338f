package org.farkas.report.console;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import org.farkas.base.ShortList;
import org.farkas.report.BoardTrace;
import org.farkas.report.coverage.BoardResult;
import org.farkas.report.coverage.BoardVerdict;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** The part of the summary of {@code farkas run} that is about coverage on the board. */
@NullMarked
public final class BoardTraceText {
  private static final int MAX_LISTED = 10;

  private final Style style;
  private final StringBuilder out = new StringBuilder();

  private BoardTraceText(Style style) {
    this.style = style;
  }

  public static String of(BoardTrace trace, Style style) {
    SequencedMap<String, BoardVerdict> verdicts = new LinkedHashMap<>();
    Map<String, String> titles = new HashMap<>();
    List<String> paths = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (BoardTrace.Suite suite : trace.suites()) {
      for (BoardTrace.Target each : suite.targets()) {
        titles.put(each.key(), each.title());
        verdicts.merge(
            each.key(), BoardVerdict.of(trace.board(), suite.file(), each), BoardVerdict::with);
      }
      for (BoardTrace.PathDifference each : suite.differences()) {
        paths.add(
            "%s, test %s: %s"
                .formatted(suite.file(), BoardTrace.testName(each.test()), each.text()));
      }
      suite.notes().forEach(each -> notes.add(suite.file() + ": " + each));
    }
    Function<BoardTrace.Status, List<String>> with = status -> byDetail(verdicts, titles, status);

    BoardTraceText text = new BoardTraceText(style);
    text.list(style.attention("Paths that differ from the host"), paths, MAX_LISTED);
    text.list(
        style.attention("Not confirmed"), with.apply(BoardTrace.Status.NOT_CONFIRMED), MAX_LISTED);
    text.list("Not measured", with.apply(BoardTrace.Status.NOT_MEASURED), MAX_LISTED);
    text.list("Notes", notes, MAX_LISTED);
    text.out.append('\n');
    text.paragraph(
        "Coverage on %s: %d of %d covered targets confirmed (%s)"
            .formatted(
                trace.board(),
                verdicts.values().stream().filter(it -> it.required() && it.confirmed()).count(),
                verdicts.values().stream().filter(BoardVerdict::required).count(),
                BoardResult.describe(trace.compiler())),
        "");
    text.list(
        style.bad("ERROR: the board reaches targets that are proved infeasible"),
        with.apply(BoardTrace.Status.CONTRADICTED),
        Integer.MAX_VALUE);
    return text.out.toString();
  }

  /** One line for the targets of a status that have the same reason or the same tests. */
  private static List<String> byDetail(
      Map<String, BoardVerdict> verdicts, Map<String, String> titles, BoardTrace.Status status) {
    SequencedMap<String, List<String>> groups = new LinkedHashMap<>();
    verdicts.forEach(
        (key, verdict) -> {
          if (verdict.status() == status && (verdict.required() || verdict.failed())) {
            groups
                .computeIfAbsent(verdict.detail(), _ -> new ArrayList<>())
                .add(titles.getOrDefault(key, key));
          }
        });
    return groups.entrySet().stream()
        .map(each -> listed(each.getValue(), status) + ": " + each.getKey())
        .toList();
  }

  private static String listed(List<String> titles, BoardTrace.Status status) {
    return status == BoardTrace.Status.CONTRADICTED
        ? String.join(", ", titles)
        : ShortList.of(titles, 1);
  }

  private void list(String heading, List<String> lines, int most) {
    if (!lines.isEmpty()) {
      out.append('\n').append(style.bold(heading)).append('\n');
    }
    lines.stream().limit(most).forEach(each -> paragraph(each, "  "));
    if (lines.size() > most) {
      paragraph("and %d more; see 'farkas report'".formatted(lines.size() - most), "  ");
    }
  }

  private void paragraph(String text, String indent) {
    out.append(style.wrap(Printable.line(text), indent, indent + "  "));
  }
}
