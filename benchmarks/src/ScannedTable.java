import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The coverage of each strategy on functions that call {@code scanf}, and with parameters. */
@NullMarked
final class ScannedTable {
  private static final List<String> FUNCTIONS = List.of("findGrade", "classify", "fare");
  private static final List<String> STRATEGIES =
      List.of("levelling", "cdg", "levelling-cdg", "trees", "constraints", "evolve", "portfolio");

  private ScannedTable() {}

  static String of(CountedRuns runs) throws IOException, InterruptedException {
    Path file = runs.root().resolve("benchmarks/tiwari/scanned.c");
    StringBuilder table = new StringBuilder();
    Results.header(table, "function | outcomes | " + String.join(" | ", STRATEGIES));
    for (String function : FUNCTIONS.stream().filter(runs::wanted).toList()) {
      List<Object> row = new ArrayList<>(List.of(function, 0));
      for (String strategy : STRATEGIES) {
        String[] options = {"--strategy=" + strategy, "--criterion=condition"};
        Generated scanned =
            runs.generate(new CountedRuns.Unit(function, file, function, List.of()), options);
        Generated given =
            runs.generate(
                new CountedRuns.Unit(function, file, function, List.of("-DPARAMETERS")), options);
        row.set(1, scanned.targets("total"));
        row.add(scanned.targets("covered") + " (" + given.targets("covered") + ")");
      }
      Results.row(table, row.toArray());
    }
    return table.toString();
  }
}
