package org.farkas.benchmarks;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Markdown tables of results. */
public final class Results {
  private Results() {}

  /** Adds a row to a table, and shows it at once: tables take minutes. */
  public static void row(StringBuilder table, Object... cells) {
    String row =
        Stream.of(cells)
            .map(
                cell ->
                    cell instanceof Double number
                        ? String.format(Locale.ROOT, "%.1f", number)
                        : cell.toString())
            .collect(Collectors.joining(" | ", "| ", " |\n"));
    System.err.print(row);
    table.append(row);
  }

  /** Begins a table; its columns are named as in a row. */
  public static void header(StringBuilder table, String columns) {
    row(table, columns);
    table.append("|---".repeat(columns.split("\\|").length)).append("|\n");
  }
}
