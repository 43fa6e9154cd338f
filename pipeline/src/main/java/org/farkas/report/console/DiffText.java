package org.farkas.report.console;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.DiffReport.Verdict;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** The result of {@code farkas diff} for a terminal, and for a pull request. */
@NullMarked
public final class DiffText {
  private static final int MAX_ROWS = 25;
  private static final int MAX_NAME = 40;
  private static final int MAX_LINE = 300;
  private static final int MAX_LISTED = 8;

  private DiffText() {}

  public static String of(DiffReport report) {
    StringBuilder text = new StringBuilder();
    Predicate<Compared> late = it -> it.reason().equals(DiffReport.LATE);
    List<Compared> rows = report.functions().stream().filter(late.negate()).toList();
    List<Compared> shown = rows.stream().limit(MAX_ROWS).toList();
    int width =
        Math.min(MAX_NAME, shown.stream().mapToInt(it -> it.name().length()).max().orElse(1));

    for (Compared each : shown) {
      text.append(
          line(
              ("%-9s  %-" + width + "s  %s%s")
                  .formatted(
                      each.verdict(),
                      each.name(),
                      each.place().file(),
                      each.place().line() == 0 ? "" : ":" + each.place().line())));
      if (each.verdict() != Verdict.SAME) {
        each.details().stream().forEach(it -> text.append(line("    " + it)));
      }
    }
    if (shown.size() < rows.size()) {
      text.append("... and %d more\n".formatted(rows.size() - shown.size()));
    }
    text.append(
        listed(
            "Open for lack of time (raise --total-budget): ",
            report.functions().stream().filter(late).map(Compared::name).toList()));
    text.append(listed("Added: ", report.added().stream().map(Place::name).toList()));
    text.append(
        listed(
            "Not compared, because they are outside the build or the scope: ",
            report.notCompared()));
    return text
        + (text.isEmpty() ? "" : "\n")
        + line("Since %s: %s".formatted(report.old(), report.summary()));
  }

  /** All of the user's text is in an indented code block, which no character can end. */
  public static String markdown(DiffReport report) {
    return "### Farkas: %s\n\n%s"
        .formatted(
            report.summary(),
            (of(report)
                    + report.errors().stream()
                        .limit(MAX_LISTED)
                        .map(it -> line("error: " + it))
                        .collect(Collectors.joining()))
                .indent(4));
  }

  private static String listed(String title, List<String> names) {
    return names.isEmpty()
        ? ""
        : line(
            title
                + String.join(", ", names.stream().limit(MAX_LISTED).toList())
                + (names.size() > MAX_LISTED
                    ? " and %d more".formatted(names.size() - MAX_LISTED)
                    : ""));
  }

  /** Of a long example, the call and the results matter most. */
  private static String line(String text) {
    String kept =
        text.length() <= MAX_LINE
            ? text
            : text.substring(0, MAX_LINE / 2)
                + " ... "
                + text.substring(text.length() - MAX_LINE / 2);
    return Printable.of(kept).replaceAll("\\R", " ") + "\n";
  }
}
