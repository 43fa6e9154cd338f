package org.farkas.report.console;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
          line(("%-9s  %-" + width + "s  %s").formatted(each.verdict(), each.name(), place(each))));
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
    text.append(others(report));
    return text
        + (text.isEmpty() ? "" : "\n")
        + line("Since %s: %s".formatted(report.old(), report.summary()));
  }

  /** A table with a row for each example. All of the user's text is in code spans. */
  public static String markdown(DiffReport report) {
    StringBuilder text = new StringBuilder("### Farkas: %s\n\n".formatted(report.summary()));
    if (!report.functions().isEmpty()) {
      text.append("| verdict | function | call or reason | was | now |\n|---|---|---|---|---|\n");
    }
    for (Compared each : report.functions().stream().limit(MAX_ROWS).toList()) {
      String start =
          "| %s | %s<br>%s".formatted(each.verdict(), code(each.name()), code(place(each)));
      if (each.differences().isEmpty()) {
        text.append("%s | %s | | |\n".formatted(start, code(each.reason())));
      }
      for (DiffReport.Difference it : each.differences()) {
        String call =
            Stream.of(it.input(), it.what(), each.reason())
                .filter(part -> !part.isEmpty())
                .map(DiffText::code)
                .collect(Collectors.joining("<br>"));
        text.append("%s | %s | %s | %s |\n".formatted(start, call, code(it.was()), code(it.now())));
      }
    }
    if (report.functions().size() > MAX_ROWS) {
      text.append("\n... and %d more\n".formatted(report.functions().size() - MAX_ROWS));
    }
    String rest =
        others(report)
            + report.errors().stream()
                .limit(MAX_LISTED)
                .map(it -> line("error: " + it))
                .collect(Collectors.joining());
    return text + (rest.isEmpty() ? "" : "\n" + rest.indent(4));
  }

  /** A span ends only at as many backticks as it starts with. */
  private static String code(String text) {
    String plain = line(text).strip().replace("|", "\\|");
    String fence = "`";
    while (plain.contains(fence)) {
      fence += "`";
    }
    return plain.isEmpty()
        ? ""
        : fence.length() == 1 ? fence + plain + fence : fence + " " + plain + " " + fence;
  }

  private static String place(Compared function) {
    return function.place().file()
        + (function.place().line() == 0 ? "" : ":" + function.place().line());
  }

  private static String others(DiffReport report) {
    return listed("Added: ", report.added().stream().map(Place::name).toList())
        + listed(
            "Not compared, because they are outside the build or the scope: ",
            report.notCompared());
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
