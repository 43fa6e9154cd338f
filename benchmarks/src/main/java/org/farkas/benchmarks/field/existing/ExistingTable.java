package org.farkas.benchmarks.field.existing;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;

/** Prints the figures of {@code --existing} as Markdown tables, the first one row by row. */
@NullMarked
final class ExistingTable {
  private static final double MOST_SLOWDOWN = 3;

  /** A figure that a code base may lack, with the formats of its counts and of their ratio. */
  private record Column(
      String title,
      Function<ExistingScore, Optional<Share>> share,
      Function<Share, String> counts,
      String ratio,
      int factor) {}

  private static final List<Column> COLUMNS =
      List.of(
          new Column(
              "existing", each -> Optional.of(each.existing()), ExistingTable::of, "%.1f %%", 100),
          new Column(
              "existing + generated + infeasible",
              each -> Optional.of(each.decided()),
              ExistingTable::of,
              "%.1f %%",
              100),
          new Column(
              "tests against the baseline",
              ExistingScore::tests,
              ExistingTable::of,
              "%.1f %%",
              100),
          new Column(
              "instrumented / plain test time",
              ExistingScore::testMicros,
              ExistingTable::times,
              "%.2f",
              1));

  private final PrintStream out;
  private final boolean totalsOnly;
  private final long startNanos = System.nanoTime();
  private final Map<String, ExistingScore> scores = new LinkedHashMap<>();

  ExistingTable(PrintStream out, boolean totalsOnly) {
    this.out = out;
    this.totalsOnly = totalsOnly;
    out.println("| code base | " + cells(Column::title) + " | generated tests | seconds |");
    out.println("|---".repeat(COLUMNS.size() + 3) + "|");
  }

  void add(CodeBase base, ExistingScore score) {
    scores.put(base.repository(), score);
    if (!totalsOnly) {
      sumRow(base.repository(), List.of(score));
    }
  }

  void finish(int codeBases) {
    List<ExistingScore> all = List.copyOf(scores.values());
    sumRow("sum", all);
    out.println("| **mean of the code bases** | " + cells(column -> mean(column, all)) + " | | |");
    out.println(
        "| code bases with this figure | "
            + cells(column -> "" + shares(column, all).size())
            + " | | |");
    List<Share> times = all.stream().flatMap(each -> each.testMicros().stream()).toList();
    if (!times.isEmpty()) {
      out.printf(
          Locale.ROOT,
          "%nThe largest time ratio is %.2f; %d of %d are above %.0f.%n",
          times.stream().mapToDouble(Share::ratio).max().orElseThrow(),
          times.stream().filter(each -> each.ratio() > MOST_SLOWDOWN).count(),
          times.size(),
          MOST_SLOWDOWN);
    }
    comparisons();
    out.printf(
        Locale.ROOT,
        "%nThe tests of %d of %d code bases run here. Measured in %.1f minutes on %d processors.%n",
        all.size(),
        codeBases,
        (System.nanoTime() - startNanos) / 60e9,
        Runtime.getRuntime().availableProcessors());
    if (!totalsOnly) {
      scores.forEach(
          (name, score) -> score.remarks().forEach(each -> out.println("* " + name + ": " + each)));
    }
  }

  private void sumRow(String title, List<ExistingScore> rows) {
    out.printf(
        Locale.ROOT,
        "| %s | %s | %d | %.0f |%n",
        title,
        cells(
            column ->
                shares(column, rows).stream().reduce(Share::plus).map(column.counts()).orElse("–")),
        rows.stream().mapToInt(ExistingScore::generatedTests).sum(),
        rows.stream().mapToDouble(ExistingScore::seconds).sum());
  }

  private void comparisons() {
    Map<String, List<Comparison.Row>> compared = new LinkedHashMap<>();
    scores.forEach(
        (name, score) -> score.comparison().ifPresent(each -> compared.put(name, each.rows)));
    if (compared.isEmpty()) {
      return;
    }
    List<Comparison.Row> all = compared.values().stream().flatMap(List::stream).toList();
    out.println(
        "\n| code base | branches: Farkas | llvm-cov | equal | unexplained"
            + " | MC/DC: Farkas | llvm-cov | equal | unexplained |");
    out.println("|---".repeat(9) + "|");
    if (!totalsOnly) {
      compared.forEach(this::comparisonRow);
    }
    comparisonRow("sum of " + compared.size(), all);
    out.println("\n| cause of a difference | branches | MC/DC conditions |\n|---|---|---|");
    for (Cause cause : Cause.values()) {
      int branches = differing(all, row -> row.cause() == cause && !row.mcdc());
      int conditions = differing(all, row -> row.cause() == cause && row.mcdc());
      if (branches + conditions > 0) {
        out.println("| " + cause.title + " | " + branches + " | " + conditions + " |");
      }
    }
  }

  private void comparisonRow(String title, List<Comparison.Row> rows) {
    List<Object> cells = new ArrayList<>(List.of(title));
    for (boolean mcdc : List.of(false, true)) {
      List<Comparison.Row> own = rows.stream().filter(row -> row.mcdc() == mcdc).toList();
      cells.add(of(Comparison.share(own.stream().flatMap(row -> row.farkas().stream()).toList())));
      cells.add(of(Comparison.share(own.stream().flatMap(row -> row.llvm().stream()).toList())));
      cells.add(own.stream().mapToInt(Comparison.Row::equal).sum());
      cells.add(differing(own, row -> !row.cause().explains()));
    }
    out.println(
        cells.stream().map(Object::toString).collect(Collectors.joining(" | ", "| ", " |")));
  }

  private static int differing(List<Comparison.Row> rows, Predicate<Comparison.Row> wanted) {
    return rows.stream().filter(wanted).mapToInt(Comparison.Row::differing).sum();
  }

  private static List<Share> shares(Column column, List<ExistingScore> rows) {
    return rows.stream().flatMap(each -> column.share().apply(each).stream()).toList();
  }

  private static String mean(Column column, List<ExistingScore> rows) {
    return shares(column, rows).stream()
        .filter(share -> share.whole() > 0)
        .mapToDouble(Share::ratio)
        .average()
        .stream()
        .mapToObj(
            mean ->
                "**" + String.format(Locale.ROOT, column.ratio(), column.factor() * mean) + "**")
        .findFirst()
        .orElse("–");
  }

  private static String of(Share share) {
    return share.part() + " of " + share.whole();
  }

  private static String times(Share micros) {
    return String.format(
        Locale.ROOT,
        "%.3f s / %.3f s = %.2f",
        micros.part() / 1e6,
        micros.whole() / 1e6,
        micros.ratio());
  }

  private static String cells(Function<Column, String> cell) {
    return COLUMNS.stream().map(cell).collect(Collectors.joining(" | "));
  }
}
