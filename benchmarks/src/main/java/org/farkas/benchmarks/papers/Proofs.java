package org.farkas.benchmarks.papers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Generated;
import org.farkas.benchmarks.Results;

/**
 * Programs whose branches must all be decided, some of them dead for reasons that loops hide,
 * beside the tables of Baluda, Braione, Denaro and Pezzè (2011). Run through {@code
 * benchmarks/benchmark proofs}.
 */
public final class Proofs {
  private static final String VERDICTS = "branches | covered | infeasible | open";
  private static final String NO_PART = "nothing";
  private static final Map<String, String> UNFINISHED_IN_THE_PAPER =
      Map.of("valves_rep100", "599, 0, 1", "valves_nest100", "431, 0, 169");

  /**
   * @param paper what is printed of the paper's program of this kind: covered, infeasible, open
   */
  private record Unit(String file, String function, String paper) {}

  private static final List<Unit> AS_IN_THE_PAPER =
      List.of(
          new Unit("claims/search.c", "linear_search", "8, 0, 0"),
          new Unit("claims/search.c", "binary_search", "12, 0, 0"),
          new Unit("subjects/advisory/advisory.c", "advise", "99, 7, 0"),
          new Unit("claims/week.c", "week0", "53, 3, 2"),
          new Unit("claims/week.c", "week1", "53, 3, 2"),
          new Unit("claims/week.c", "week2", "52, 4, 0"),
          new Unit("claims/week.c", "week3", "52, 4, 0"),
          new Unit("claims/week.c", "week4", "43, 13, 2"),
          new Unit("claims/week.c", "week5", "53, 3, 2"),
          new Unit("claims/week.c", "week6", "52, 4, 0"),
          new Unit("claims/week.c", "week7", "52, 4, 0"),
          new Unit("claims/week.c", "week_", "81, 3, 0"));

  private static final List<Unit> DEAD_CODE =
      Stream.concat(
              Stream.of(
                      "search_checked",
                      "add_saturating",
                      "quadrant",
                      "pump_run",
                      "ring_run",
                      "merge_sorted")
                  .map(function -> new Unit("claims/dead.c", function, "-")),
              Stream.of("table_find", "sum_up_to", "climate_run", "queue_run", "merge_any_length")
                  .map(function -> new Unit("claims/structures.c", function, "-")))
          .toList();

  private final Path root;
  private final Path scratch;
  private final StringBuilder text = new StringBuilder();
  private final String budget;
  private final String strategy;
  private final List<Integer> copies;
  private final List<String> only;
  private final List<String> without;

  private Proofs(Arguments given) throws IOException {
    root = Arguments.ROOT;
    scratch = Files.createTempDirectory("farkas-proofs");
    budget = given.text("--budget").orElse("30s");
    strategy = given.text("--strategy").orElse("portfolio");
    copies = Families.copies(given);
    only = given.list("--only");
    without =
        given.among(
            List.of(NO_PART, "coarsening", "invariants"),
            given.list("--without", NO_PART, "coarsening"));
  }

  public static void main(String[] arguments) throws Exception {
    String usage =
        "proofs --budget=TIME --strategy=NAME --copies=K,... --only=NAME,... --without=PART,...";
    new Proofs(new Arguments(usage, arguments)).run();
  }

  private void run() throws IOException, InterruptedException {
    text.append(
        """
        By `benchmarks/benchmark proofs` on %s, strategy %s, at most %s of search each; seconds are those of the whole run.
        *Paper* gives the covered, infeasible and open branches in Baluda, Braione, Denaro and Pezzè (2011). The programs here
        are our own, so their numbers of branches differ.
        """
            .formatted(LocalDate.now(), strategy, budget));
    scans();
    refinements();
    for (String part : strategy.matches("arc|refine") ? without : List.of(NO_PART)) {
      units("Searches, advisory and week of the year", AS_IN_THE_PAPER, part);
      units("Dead code", DEAD_CODE, part);
    }
    System.out.println(text);
  }

  private boolean wanted(String name) {
    return only.isEmpty() || only.contains(name);
  }

  private void scans() throws IOException, InterruptedException {
    text.append("\n### k loops with a dead check each\n\n");
    Results.header(
        text, "program | " + VERDICTS + " | paper | bounds assumed | certify | seconds | MiB");
    for (int k : wanted("scan") && !strategy.equals("arc") ? copies : List.<Integer>of()) {
      Generated run =
          Families.run(
              root, scratch, "scan", k, List.of("--budget", budget, "--strategy", strategy));
      Results.row(
          text,
          "scan" + k,
          run.verdicts(),
          paper("scan", k),
          run.certified(),
          run.seconds(),
          run.peakMebibytes());
    }
  }

  private static String paper(String family, int k) {
    return Families.COPIES.contains(k)
        ? UNFINISHED_IN_THE_PAPER.getOrDefault(
            family + k, "%d, %d, 0".formatted(6 * k, family.equals("scan") ? 2 * k : 0))
        : "-";
  }

  private void refinements() throws IOException, InterruptedException {
    text.append("\n### Table 1, by `arc` on one processor\n\n");
    Results.header(text, "program | without | " + VERDICTS + " | paper | seconds | largest model");
    for (String family : Families.NAMES.stream().filter(this::wanted).toList()) {
      for (int k : copies) {
        for (String part : without) {
          Generated run =
              Families.run(root, scratch, family, k, options(part, "--strategy=arc", "--jobs=1"));
          Results.row(
              text,
              family + k,
              part,
              run.verdicts(),
              paper(family, k),
              run.seconds(),
              run.largestModel());
        }
      }
    }
  }

  private List<String> options(String omitted, String... more) {
    List<String> options = new ArrayList<>(List.of(more));
    options.add("--budget=" + budget);
    if (!omitted.equals(NO_PART)) {
      options.add("--disable=" + omitted);
    }
    return options;
  }

  private void units(String title, List<Unit> units, String omitted)
      throws IOException, InterruptedException {
    text.append(
        "\n### %s%s\n\n".formatted(title, omitted.equals(NO_PART) ? "" : ", without " + omitted));
    Results.header(
        text, "function | " + VERDICTS + " | paper | bounds assumed | certify | seconds");
    int total = 0;
    int open = 0;
    for (Unit unit : units.stream().filter(each -> wanted(each.function())).toList()) {
      Generated run =
          Generated.of(
              root,
              scratch,
              root.resolve("benchmarks/data").resolve(unit.file()),
              unit.function(),
              options(omitted, "--criterion=branch", "--strategy=" + strategy));
      total += run.targets("total");
      open += run.targets("open");
      Results.row(
          text, unit.function(), run.verdicts(), unit.paper(), run.certified(), run.seconds());
    }
    text.append("\n%d of %d branches decided.\n".formatted(total - open, total));
  }
}
