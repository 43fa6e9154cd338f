import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Prints the tables of the levelling strategies and of the smallest suites. Run through {@code
 * benchmarks/levelling}.
 */
@NullMarked
public final class Levelling {
  private static final List<String> TABLES =
      List.of("functions", "scanned", "suites", "wide", "portfolio");

  private Levelling() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Arguments given =
        new Arguments(
            "levelling --tables=NAME,... --budget=TIME --only=NAME,... --folder=DIR --write",
            arguments);
    List<String> tables =
        given.among(TABLES, given.list("--tables", "functions", "scanned", "suites", "wide"));
    CountedRuns runs =
        new CountedRuns(
            Arguments.ROOT,
            Files.createTempDirectory("farkas-levelling"),
            given.text("--budget").orElse("3s"),
            given.list("--only"));
    for (String table : tables) {
      String text =
          switch (table) {
            case "functions" -> TiwariTable.of(runs);
            case "scanned" -> ScannedTable.of(runs);
            case "suites" -> SuiteTables.sizes(runs);
            case "wide" -> SuiteTables.wideDecisions(runs);
            default -> portfolio(runs, given.path("--folder"));
          };
      System.out.println(text);
      if (given.has("--write") && (table.equals("suites") || table.equals("wide"))) {
        Results.writeSectionOf(
            runs.root().resolve("docs/smallest-suites.md"),
            table,
            "Measured on %s, %d processors.%n%n%s"
                .formatted(
                    LocalDate.now(ZoneOffset.UTC),
                    Runtime.getRuntime().availableProcessors(),
                    text));
      }
    }
  }

  /** The open targets of the portfolio, alone and with one more search, where it leaves any. */
  private static String portfolio(CountedRuns runs, Optional<Path> copies)
      throws IOException, InterruptedException {
    List<CountedRuns.Unit> units = new ArrayList<>(runs.subjects());
    if (copies.isPresent()) {
      units.addAll(runs.publicFunctions(copies.get().toAbsolutePath()));
    }
    StringBuilder table = new StringBuilder();
    Results.header(table, "open targets | portfolio | with levelling-cdg | with trees");
    int[] sums = new int[3];
    int decided = 0;
    for (CountedRuns.Unit unit : units) {
      int alone = open(runs, unit, "portfolio");
      if (alone == 0) {
        decided++;
        continue;
      }
      int[] cells = {
        alone, open(runs, unit, "portfolio+levelling-cdg"), open(runs, unit, "portfolio+trees")
      };
      Arrays.setAll(sums, i -> sums[i] + cells[i]);
      Results.row(table, unit.name(), cells[0], cells[1], cells[2]);
    }
    Results.row(table, "all", sums[0], sums[1], sums[2]);
    return table + "%nThe portfolio alone decides the other %d functions.%n".formatted(decided);
  }

  private static int open(CountedRuns runs, CountedRuns.Unit unit, String strategy)
      throws IOException, InterruptedException {
    return runs.generate(unit, "--strategy", strategy, "--minimise", "greedy").targets("open");
  }
}
