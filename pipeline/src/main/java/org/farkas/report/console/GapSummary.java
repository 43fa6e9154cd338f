package org.farkas.report.console;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Shell;
import org.farkas.model.OpenReason;
import org.farkas.report.ModuleReport.Gap;
import org.farkas.report.ModuleReport.GapKind;
import org.farkas.report.ProjectReport;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a project's summary about the targets that no suite covers.
 *
 * @param folder the output folder
 * @param millis the time of the run
 */
@NullMarked
record GapSummary(ProjectReport report, Path folder, long millis, SummaryLists out) {
  private static final int MAX_CAUSES = 3;

  /** The characters of a condition that are shown. */
  private static final int MAX_TEXT = 50;

  /** What Farkas has covered and then failed to deliver, once for each file and reason. */
  void losses() {
    List<Gap> lost = report.gaps().filter(it -> it.cause().equals(Gap.LOST)).toList();
    if (!lost.isEmpty()) {
      out.list(
          out.style()
              .bad(
                  "Error: Farkas has lost the tests of %s; please report this"
                      .formatted(Phrases.count(lost.size(), "target"))),
          largestFirst(lost, it -> List.of(it.where().file(), it.detail()))
              .map(this::example)
              .toList());
      out.line("");
    }
  }

  /** A few open places are listed. Of many, only the main causes are. */
  void open() {
    List<Gap> gaps = shown(GapKind.OPEN);
    List<String> lines = lines(gaps);
    if (report.onlyMeasured() || out.verbose() || lines.size() <= SummaryLists.SHORT) {
      out.list(report.onlyMeasured() ? "Not covered" : "Open", lines);
      return;
    }
    out.title("Open (the main causes; the report and --verbose have all)");
    largestFirst(gaps, GapSummary::cause)
        .limit(MAX_CAUSES)
        .forEach(
            all -> {
              out.out().append(out.item(example(all)));
              out.line("    Next: " + next(largestPlace(all).getFirst()));
            });
  }

  void notInSuite() {
    out.list("Covered, but not in the suite", lines(shown(GapKind.NOT_IN_SUITE)));
  }

  private String example(List<Gap> all) {
    List<Gap> most = largestPlace(all);
    return (most.size() == all.size() ? "" : all.size() + " targets, such as ") + group(most);
  }

  private static List<Gap> largestPlace(List<Gap> all) {
    return largestFirst(all, GapSummary::place).findFirst().orElseThrow();
  }

  private static String cause(Gap gap) {
    return gap.cause().equals(Gap.NO_TIME) ? OpenReason.Kind.BUDGET.label() : gap.cause();
  }

  private String next(Gap gap) {
    return cause(gap).equals(OpenReason.Kind.BUDGET.label())
        ? "the same command with --total-budget %dm".formatted(Math.ceilDiv(3 * millis + 1, 60_000))
        : Printable.line(
            "farkas explain %s %s"
                .formatted(
                    Shell.word(folder.toString()),
                    Shell.word(gap.where().file() + ":" + gap.where().line())));
  }

  /** Losses and refused functions have lists of their own. */
  private List<Gap> shown(GapKind kind) {
    Set<List<String>> refused =
        report.untested().stream()
            .filter(each -> each.targets() == 0)
            .map(each -> List.of(each.file(), each.function(), each.reason()))
            .collect(Collectors.toSet());
    return report
        .gaps()
        .filter(
            gap ->
                gap.kind() == kind
                    && !gap.cause().equals(Gap.LOST)
                    && !report.isJustified(gap)
                    && !refused.contains(place(gap)))
        .toList();
  }

  private static List<String> place(Gap gap) {
    return List.of(gap.where().file(), gap.function(), gap.detail());
  }

  /** One line for each function and reason. */
  private List<String> lines(List<Gap> gaps) {
    return grouped(gaps, GapSummary::place).map(this::group).toList();
  }

  private static Stream<List<Gap>> largestFirst(List<Gap> gaps, Function<Gap, Object> key) {
    return grouped(gaps, key).sorted(Comparator.comparingInt(it -> -it.size()));
  }

  private static Stream<List<Gap>> grouped(List<Gap> gaps, Function<Gap, Object> key) {
    return gaps.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  private String group(List<Gap> gaps) {
    Gap first = gaps.getFirst();
    String more = gaps.size() == 1 ? "" : " and " + (gaps.size() - 1) + " more";
    String text =
        first.text().length() > MAX_TEXT
            ? first.text().substring(0, MAX_TEXT - 3) + "..."
            : first.text();
    return "%s: `%s` %s%s in %s"
            .formatted(first.where(), text, first.outcome(), more, first.function())
        + (report.onlyMeasured() ? "" : ": " + first.detail());
  }
}
