package org.farkas.report.console;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.criteria.TargetTree;
import org.farkas.report.BoardTrace;
import org.farkas.report.coverage.BoardResult;
import org.farkas.report.coverage.BoardVerdict;
import org.farkas.report.coverage.CoverageAssumptions;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.LineExplanation;
import org.farkas.report.coverage.Printable;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.SourceText;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.coverage.TestList;
import org.farkas.report.coverage.TruthTable;
import org.jspecify.annotations.NullMarked;

/** The output of {@code farkas explain}. */
@NullMarked
public final class LineText {
  private final Style style;
  private final StringBuilder out = new StringBuilder();
  private final SortedMap<Integer, TestCase> named = new TreeMap<>();

  private LineText(Style style) {
    this.style = style;
  }

  public static String of(LineExplanation line, Style style) {
    LineText text = new LineText(style);
    SourceText source = line.file().source();
    text.heading(line.file().name() + ":" + line.line());
    text.line(
        "  " + (source.problem().isEmpty() ? source.line(line.line()).strip() : source.problem()));
    line.sites().forEach(text::site);
    line.findings().forEach(text::finding);
    line.boards().forEach(board -> text.board(board, line));
    text.tests(CoverageAssumptions.of(List.of(line.file())));
    return text.out.toString().stripLeading();
  }

  private void site(Site site) {
    heading("%s `%s` in %s".formatted(site.kind(), site.text(), site.function()));
    table(
        site.targets().stream()
            .map(each -> List.of(each.verdict(), each.title(), references(each.tests())))
            .toList());
    site.table().ifPresent(this::truthTable);
    for (Site.Gap gap : site.gaps()) {
      line("");
      String titles =
          gap.targets().stream().map(TargetResult::title).collect(Collectors.joining(", "));
      paragraph(gap.verdict() + ": " + titles, "  ");
      gap.explanation().paragraphs().forEach(each -> paragraph(each, "    "));
    }
    site.targets().forEach(target -> target.tree().ifPresent(tree -> tree(target, tree)));
  }

  private void tree(TargetResult target, TargetTree tree) {
    line("");
    paragraph("Execution tree of %s: %s".formatted(target.title(), tree.summary()), "  ");
    tree.lines().forEach(each -> line("    " + each));
  }

  private void truthTable(TruthTable table) {
    line("");
    List<List<String>> rows = new ArrayList<>();
    List<String> letters = table.columns().stream().map(TruthTable.Column::letter).toList();
    rows.add(cells("row", letters, "result", "verdict", "tests, or why it is missing"));
    for (TruthTable.Row row : table.rows()) {
      rows.add(
          cells(
              Integer.toString(row.number()),
              row.cells(),
              Boolean.toString(row.outcome()),
              row.status().label(),
              references(row.tests()) + row.reason()));
    }
    table(rows);
    if (table.unlisted() > 0) {
      line("  " + table.unlisted() + " more rows have no test; they are too many to list.");
    }
    if (table.compound()) {
      line("");
      table(
          Stream.concat(
                  Stream.of(List.of("", "condition", "masking pair", "unique-cause pair")),
                  table.columns().stream()
                      .map(
                          each ->
                              List.of(
                                  each.letter(), each.text(), each.masking(), each.uniqueCause())))
              .toList());
    }
  }

  private static List<String> cells(String first, List<String> middle, String... last) {
    return Stream.of(List.of(first), middle, List.of(last)).flatMap(List::stream).toList();
  }

  private void finding(Fault finding) {
    heading("finding: " + finding.kind());
    paragraph(finding.message(), "  ");
    if (finding.rank() > 0) {
      line("  Rank %d: needs %s".formatted(finding.rank(), finding.needs()));
    }
    line("  Shown by " + references(finding.tests()));
  }

  private void board(BoardResult board, LineExplanation line) {
    heading("board %s (%s)".formatted(board.name(), board.compiler()));
    for (Site site : line.sites()) {
      for (TargetResult target : site.targets()) {
        target.on(board.name()).ifPresent(verdict -> verdict(target, verdict));
      }
    }
    for (BoardResult.Difference each : board.differences()) {
      if (each.steps().stream().anyMatch(step -> isAt(step, line))) {
        paragraph(each.toString(), "  ");
      }
    }
  }

  private void verdict(TargetResult target, BoardVerdict verdict) {
    String detail = verdict.detail().isEmpty() ? "" : ": " + verdict.detail();
    paragraph(verdict.label() + ": " + target.title() + detail, "  ");
  }

  private static boolean isAt(BoardTrace.Step step, LineExplanation line) {
    Path file = Path.of(step.file());
    Path shown = Path.of(line.file().name());
    return (file.endsWith(shown) || shown.endsWith(file))
        && line.sites().stream().anyMatch(site -> site.line() == step.line());
  }

  private String references(TestList tests) {
    tests.shown().forEach(each -> named.put(each.number(), each));
    return tests.shown().stream().map(each -> "T" + each.number()).collect(Collectors.joining(" "))
        + (tests.more() > 0 ? " and " + tests.more() + " more" : "");
  }

  private void tests(List<String> assumptions) {
    if (!named.isEmpty()) {
      heading("tests");
    }
    for (TestCase test : named.values()) {
      line(
          "  T%d %s (%s)%s"
              .formatted(
                  test.number(),
                  test.name(),
                  test.unit(),
                  test.note().isEmpty() ? "" : ", " + test.note()));
      test.source().lines().forEach(each -> line("      " + each));
      StringBuilder inputs = new StringBuilder();
      for (TestCase.Input input : test.inputs()) {
        String next = input.path() + " = " + input.value() + "; ";
        if (!inputs.isEmpty() && inputs.length() + next.length() + 6 > style.columns()) {
          line("      " + inputs);
          inputs.setLength(0);
        }
        inputs.append(next);
      }
      if (!inputs.isEmpty()) {
        line("      " + inputs);
      }
    }
    if (!named.isEmpty()) {
      line("");
      assumptions.forEach(each -> paragraph("Assumes: " + each, "  "));
    }
  }

  private void table(List<List<String>> rows) {
    Map<Integer, Integer> widths = new HashMap<>();
    for (List<String> row : rows) {
      IntStream.range(0, row.size()).forEach(i -> widths.merge(i, row.get(i).length(), Math::max));
    }
    for (List<String> row : rows) {
      line(
          IntStream.range(0, row.size())
              .mapToObj(
                  i -> row.get(i) + " ".repeat(widths.getOrDefault(i, 0) - row.get(i).length()))
              .collect(Collectors.joining("  ", "  ", "")));
    }
  }

  private void heading(String text) {
    out.append('\n').append(style.bold(Printable.line(text))).append('\n');
  }

  private void paragraph(String text, String indent) {
    out.append(style.wrap(Printable.line(text), indent, indent + "  "));
  }

  private void line(String text) {
    out.append(Printable.line(text).stripTrailing()).append('\n');
  }
}
