package org.farkas.benchmarks.papers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Generated;
import org.farkas.benchmarks.Results;

/**
 * Programs whose branches must all be decided, some of them dead for reasons that loops hide,
 * beside the tables of Baluda, Braione, Denaro and Pezzè (2011). Run through {@code
 * benchmarks/proofs}.
 */
public final class Proofs {
  private static final String VERDICTS = "branches | covered | infeasible | open";
  private static final int MOST_COPIES_REFINED = 50;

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

  private Proofs(Arguments given) throws IOException {
    root = Arguments.ROOT;
    scratch = Files.createTempDirectory("farkas-proofs");
    budget = given.text("--budget").orElse("30s");
    strategy = given.text("--strategy").orElse("portfolio");
    copies = Families.copies(given);
    only = given.list("--only");
  }

  public static void main(String[] arguments) throws Exception {
    String usage = "proofs --budget=TIME --strategy=NAME --copies=K,... --only=NAME,...";
    new Proofs(new Arguments(usage, arguments)).run();
  }

  private void run() throws IOException, InterruptedException {
    text.append(
        """
        By `benchmarks/proofs` on %s, strategy %s, at most %s of search each; seconds are those of the whole run.
        *Paper* gives the covered, infeasible and open branches in Baluda, Braione, Denaro and Pezzè (2011). The programs here
        are our own, so their numbers of branches differ.
        """
            .formatted(LocalDate.now(), strategy, budget));
    scans();
    refinements();
    units("Searches, advisory and week of the year", AS_IN_THE_PAPER);
    units("Dead code", DEAD_CODE);
    System.out.println(text);
  }

  private boolean wanted(String name) {
    return only.isEmpty() || only.contains(name);
  }

  private void scans() throws IOException, InterruptedException {
    text.append("\n### k loops with a dead check each\n\n");
    Results.header(
        text, "program | " + VERDICTS + " | paper | bounds assumed | certify | seconds | MiB");
    for (int k : wanted("scan") ? copies : List.<Integer>of()) {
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
        ? "%d, %d, 0".formatted(6 * k, family.equals("scan") ? 2 * k : 0)
        : "-";
  }

  private void refinements() throws IOException, InterruptedException {
    text.append("\n### `refine` alone, with and without coarsening\n\n");
    Results.header(
        text,
        "program | "
            + VERDICTS
            + " | paper | seconds | largest model | per copy | without coarsening: open | seconds |"
            + " largest model | per copy");
    for (String family : Families.NAMES.stream().filter(this::wanted).toList()) {
      for (int k : copies.stream().filter(each -> each <= MOST_COPIES_REFINED).toList()) {
        Generated with = refined(family, k, "on");
        Generated without = refined(family, k, "off");
        Results.row(
            text,
            family + k,
            with.verdicts(),
            paper(family, k),
            with.seconds(),
            with.largestModel(),
            with.largestModel() / k,
            without.targets("open"),
            without.seconds(),
            without.largestModel(),
            without.largestModel() / k);
      }
    }
  }

  private Generated refined(String family, int k, String coarsening)
      throws IOException, InterruptedException {
    return Families.run(
        root,
        scratch,
        family,
        k,
        List.of("--budget", budget, "--strategy", "refine", "--coarsening", coarsening));
  }

  private void units(String title, List<Unit> units) throws IOException, InterruptedException {
    text.append("\n### %s\n\n".formatted(title));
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
              List.of("--criterion", "branch", "--budget", budget, "--strategy", strategy));
      total += run.targets("total");
      open += run.targets("open");
      Results.row(
          text, unit.function(), run.verdicts(), unit.paper(), run.certified(), run.seconds());
    }
    text.append("\n%d of %d branches decided.\n".formatted(total - open, total));
  }
}
