package org.farkas.benchmarks.papers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Generated;
import org.farkas.benchmarks.Results;
import org.jspecify.annotations.NullMarked;

/** Runs our versions of the 40 functions of Tiwari (2014), and prints the published figures too. */
@NullMarked
public final class Levelling {
  private static final List<String> STRATEGIES = List.of("levelling", "cdg", "levelling-cdg");

  private final Path scratch;
  private final String budget;
  private final List<String> only;
  private final StringBuilder table = new StringBuilder();
  private final double[] percents = new double[STRATEGIES.size()];
  private final double[] printedPercents = new double[STRATEGIES.size()];
  private int functions;
  private int combinedCovered;
  private int feasible;
  private int mcdcDecided;
  private int mcdcTargets;

  private Levelling(Arguments given) throws IOException {
    scratch = Files.createTempDirectory("farkas-levelling");
    budget = given.text("--budget").orElse("3s");
    only = given.list("--only");
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Arguments given = new Arguments("levelling --budget=TIME --only=NAME,...", arguments);
    System.out.println(new Levelling(given).measure());
  }

  private String measure() throws IOException, InterruptedException {
    Path folder = Arguments.ROOT.resolve("benchmarks/data/tiwari");
    List<List<String>> printed =
        Files.readAllLines(folder.resolve("printed.csv")).stream()
            .skip(1)
            .map(line -> List.of(line.split(",", -1)))
            .filter(cells -> only.isEmpty() || only.contains(cells.get(1)))
            .toList();
    Results.header(
        table,
        "function | outcomes | levelling | printed | cdg | printed | levelling-cdg | printed |"
            + " MC/DC decided");
    for (List<String> cells : printed) {
      measure(folder.resolve(cells.getFirst()), cells);
    }
    return withTotals();
  }

  private void measure(Path file, List<String> cells) throws IOException, InterruptedException {
    String function = cells.get(1);
    List<JsonNode> alone = new ArrayList<>();
    for (String strategy : STRATEGIES) {
      alone.add(generate(file, function, "--strategy=" + strategy, "--criterion=condition"));
    }
    JsonNode criteria = generate(file, function, "--criterion=condition,mcdc").required("criteria");
    JsonNode conditions = criteria.required(0).required("targets");
    JsonNode mcdc = criteria.required(1).required("targets");
    List<Object> row = new ArrayList<>(List.of(function, count(conditions, "total")));
    for (int i = 0; i < alone.size(); i++) {
      JsonNode result = alone.get(i);
      double percent = 100.0 * inSuite(result) / count(conditions, "total");
      percents[i] += percent;
      printedPercents[i] += Integer.parseInt(cells.get(2 + 2 * i));
      row.add((int) percent + ", " + coverageTests(result));
      row.add(cells.get(2 + 2 * i) + ", " + cells.get(3 + 2 * i));
    }
    int decided = count(mcdc, "total") - count(mcdc, "open");
    row.add(decided + " of " + count(mcdc, "total"));
    Results.row(table, row.toArray());
    functions++;
    combinedCovered += inSuite(alone.getLast());
    feasible += count(conditions, "total") - count(conditions, "infeasible");
    mcdcDecided += decided;
    mcdcTargets += count(mcdc, "total");
  }

  /** The result of one function. The greedy suite adds no tests to the strategy's. */
  private JsonNode generate(Path file, String function, String... more)
      throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(List.of("--minimise=greedy", "--deterministic", "--budget=" + budget));
    return Generated.of(Arguments.ROOT, scratch, file, function, options).result();
  }

  private static long coverageTests(JsonNode result) {
    return result
        .required("tests")
        .valueStream()
        .filter(test -> !test.required("id").asText().startsWith("finding"))
        .count();
  }

  private static int inSuite(JsonNode result) {
    JsonNode targets = result.required("targets");
    return count(targets, "covered") - count(targets, "notInSuite");
  }

  private static int count(JsonNode targets, String kind) {
    return targets.required(kind).asInt();
  }

  private String withTotals() {
    List<Object> row = new ArrayList<>(List.of("average", ""));
    for (int i = 0; i < percents.length; i++) {
      row.addAll(List.of(percents[i] / functions, printedPercents[i] / functions));
    }
    row.add(mcdcDecided + " of " + mcdcTargets);
    Results.row(table, row.toArray());
    return table
        + String.format(
            Locale.ROOT,
            "%nlevelling-cdg covers %d of the %d outcomes that are not proved infeasible (%.1f %%)."
                + " The portfolio decides %.1f %% of the MC/DC targets.%n",
            combinedCovered,
            feasible,
            100.0 * combinedCovered / feasible,
            100.0 * mcdcDecided / mcdcTargets);
  }
}
