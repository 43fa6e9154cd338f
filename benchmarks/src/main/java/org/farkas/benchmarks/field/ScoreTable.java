package org.farkas.benchmarks.field;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Prints scores as a Markdown table, each row as soon as it is known. */
@NullMarked
final class ScoreTable {
  private record Column(String title, Function<Score, Share> share, boolean percent) {}

  private static final List<Column> COLUMNS =
      List.of(
          new Column("targets decided", Score::decided, true),
          new Column("functions refused", Score::refused, true),
          new Column("branches covered", Score::branches, true),
          new Column("mutants killed", Score::mutants, true),
          new Column("killed in covered code", Score::coveredMutants, true),
          new Column("clean under sanitizers", Score::sanitized, true),
          new Column("test lines per source line", Score::testLines, false));

  private final PrintStream out;
  private final boolean totalsOnly;
  private final long startNanos = System.nanoTime();
  private final List<Score> scores = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();

  ScoreTable(PrintStream out, boolean totalsOnly) {
    this.out = out;
    this.totalsOnly = totalsOnly;
    out.println("| code base | " + cells(Column::title) + " | top-ranked findings | seconds |");
    out.println("|---".repeat(COLUMNS.size() + 3) + "|");
  }

  void add(CodeBase base, Score score) {
    scores.add(score);
    score.remarks().forEach(each -> remarks.add("* " + base.repository() + ": " + each));
    if (!totalsOnly) {
      sumRow(base.repository(), List.of(score));
    }
  }

  void finish() {
    sumRow("sum", scores);
    out.println("| **mean of the code bases** | " + cells(this::mean) + " | | |");
    out.printf(
        Locale.ROOT,
        "%n%d code bases, measured in %.1f minutes on %d processors.%n",
        scores.size(),
        (System.nanoTime() - startNanos) / 60e9,
        Runtime.getRuntime().availableProcessors());
    if (!totalsOnly && !remarks.isEmpty()) {
      out.println("\n" + String.join("\n", remarks));
    }
  }

  private void sumRow(String title, List<Score> rows) {
    out.printf(
        Locale.ROOT,
        "| %s | %s | %d | %.0f |%n",
        title,
        cells(column -> sum(column, rows)),
        rows.stream().mapToInt(Score::findings).sum(),
        rows.stream().mapToDouble(Score::seconds).sum());
  }

  private static String sum(Column column, List<Score> rows) {
    Share sum = rows.stream().map(column.share()).reduce(Share.NONE, Share::plus);
    if (sum.whole() == 0) {
      return "–";
    }
    return column.percent() ? sum.part() + " of " + sum.whole() : figure(column, sum.ratio());
  }

  private String mean(Column column) {
    return scores.stream()
        .map(column.share())
        .filter(share -> share.whole() > 0)
        .mapToDouble(Share::ratio)
        .average()
        .stream()
        .mapToObj(mean -> "**" + figure(column, mean) + "**")
        .findFirst()
        .orElse("–");
  }

  private static String figure(Column column, double ratio) {
    return column.percent()
        ? String.format(Locale.ROOT, "%.1f %%", 100 * ratio)
        : String.format(Locale.ROOT, "%.1f", ratio);
  }

  private static String cells(Function<Column, String> cell) {
    return COLUMNS.stream().map(cell).collect(Collectors.joining(" | "));
  }
}
