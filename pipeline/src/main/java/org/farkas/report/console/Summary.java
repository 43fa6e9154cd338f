package org.farkas.report.console;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.model.Assumption;
import org.farkas.report.ModuleReport;
import org.farkas.report.Remark;
import org.farkas.report.Report;
import org.farkas.report.Totals;

/** The readable summary of one unit. */
public final class Summary {
  /** Lists on the console are for reading; the whole of them is in the result file. */
  private static final int MAX_LISTED = 100;

  private final Report report;
  private final Style style;
  private final boolean allFindings;
  private final List<Assumption> sharedAssumptions;
  private final StringBuilder out = new StringBuilder();

  private Summary(Report report, Style style, boolean allFindings) {
    this.allFindings = allFindings;
    this.report = report;
    this.style = style;
    List<List<Assumption>> proofs = new ArrayList<>();
    for (Report.Item item : report.items()) {
      if (item.verdict() instanceof Verdict.Infeasible infeasible) {
        proofs.add(infeasible.assumptions());
      }
    }
    this.sharedAssumptions = Assumption.shared(proofs);
  }

  /** The summary's text, with a line end behind its last line. */
  public static String of(Report report, Style style) {
    return of(report, style, false);
  }

  /** With {@code allFindings}, it also lists the less likely faults of a Java class. */
  public static String of(Report report, Style style, boolean allFindings) {
    Summary summary = new Summary(report, style, allFindings);
    summary.write();
    return summary.out.toString();
  }

  private void write() {
    Report.Header header = report.header();
    line(
        "%s in %s: %s coverage, %s%s"
            .formatted(
                style.bold(header.shown(header.function())),
                header.file(),
                criterion(header.criterion()),
                Style.duration(report.effort().wallMillis()),
                report.interrupted() ? ", " + style.attention("interrupted") : ""));
    header
        .targetModel()
        .ifPresent(model -> out.append(style.wrap("data model: " + model, "  ", "      ")));
    header.precondition().ifPresent(name -> line("  for inputs that satisfy '" + name + "'"));
    if (header.calls() > 1) {
      line("  with tests of up to %d calls".formatted(header.calls()));
    }
    if (header.volatileReads() > 0) {
      line(
          "  with new values for the first %s of volatile objects"
              .formatted(header.volatileReads() == 1 ? "read" : header.volatileReads() + " reads"));
    }
    totals();
    countedPaths();
    assumed();
    perCriterion();
    refinement();
    independence();
    out.append(CoupledConditions.of(report, style));
    report.hints().forEach(hint -> out.append(style.wrap(hint, "  ", "      ")));
    list("Open", item -> !isMutant(item) && item.verdict() instanceof Verdict.Open);
    list("Covered, but not in the suite", Report.Item::notInSuite);
    list("Infeasible", item -> !isMutant(item) && item.verdict() instanceof Verdict.Infeasible);
    if (report.items().stream().anyMatch(Summary::isInfeasibleValue)) {
      line("  A condition counts only if its decision is evaluated to the end.");
    }
    list("Not killed", item -> isMutant(item) && item.verdict() instanceof Verdict.Open);
    list("Equivalent", item -> isMutant(item) && item.verdict() instanceof Verdict.Infeasible);
    if (!sharedAssumptions.isEmpty()) {
      out.append(
          style.wrap(
              "All proofs assume: " + Phrases.numbered(sharedAssumptions) + ".", "  ", "      "));
    }
    findings();
    preconditions();
    faults();
    remarks();
  }

  /** A run may give the condition this value, but then throws or exits within the decision. */
  private static boolean isInfeasibleValue(Report.Item item) {
    return item.kind() == Target.Kind.CONDITION
        && !item.criteria().contains("mcdc")
        && item.verdict() instanceof Verdict.Infeasible;
  }

  private static boolean isMutant(Report.Item item) {
    return item.kind() == Target.Kind.MUTANT;
  }

  /** Most Java classes have no dead branch; their summaries do not speak of feasibility. */
  private boolean hasProofs() {
    return !report.header().language().equals("java") || report.totals().infeasible() > 0;
  }

  static String criterion(String name) {
    return switch (name) {
      case "mcdc" -> "MC/DC (masking)";
      case "mcdc-unique-cause" -> "MC/DC (unique cause)";
      default -> name.replace(",", ", ");
    };
  }

  /** A line for each of several criteria. */
  private void perCriterion() {
    if (report.criteria().size() < 2) {
      return;
    }
    for (String name : report.criteria()) {
      if (name.startsWith(ProbeCriterion.ofPostcondition(""))) {
        continue; // its verdict has a line of its own
      }
      Totals of = report.totalsOf(name);
      if (name.equals(MutationCriterion.NAME)) {
        line(
            "  mutation: "
                + CoverageFigures.mutants(of, !report.header().language().equals("java")));
        continue;
      }
      line(
          "  %s: %d of %s covered, %s%d open; %s"
              .formatted(
                  criterion(name),
                  of.covered(),
                  Phrases.count(of.all(), "target"),
                  hasProofs() ? of.infeasible() + " infeasible, " : "",
                  of.open(),
                  CoverageFigures.percentages(of, hasProofs())));
    }
  }

  private void refinement() {
    report
        .effort()
        .refinement()
        .filter(counts -> counts.refinements() > 0)
        .ifPresent(
            counts ->
                line(
                    "  refinement: %s, up to %d nodes in the model (%d at the start), %s, %s"
                        .formatted(
                            Phrases.count(counts.refinements(), "split"),
                            counts.largestModel(),
                            counts.places(),
                            Phrases.count(counts.predicates(), "predicate"),
                            Phrases.count(counts.coarsenings(), "coarsening"))));
  }

  private void totals() {
    if (report.paths().stream().anyMatch(it -> it.enumeration().isPresent())) {
      for (Report.Paths paths : report.paths()) {
        if (isOneOfSeveral(paths)) {
          line("");
          line(style.bold(paths.function()));
        }
        out.append(PathsSummary.of(paths, paths.enumeration().orElseThrow(), style));
      }
      notInSuite(report.totals());
      return;
    }
    if (report.criteria().equals(List.of(MutationCriterion.NAME))) {
      line(
          "  "
              + (report.items().isEmpty()
                  ? "no targets: the code in scope has no mutants"
                  : CoverageFigures.mutants(report.totals(), hasProofs())));
      line("  the suite has " + Phrases.count(report.testsInSuite(), "test"));
      return;
    }
    if (report.items().isEmpty()) {
      line("  no targets: the code in scope has no decisions");
      return;
    }
    Totals totals = report.totals();
    long regular = report.tests().stream().filter(Report.TestEntry::clean).count();
    long faulty =
        report.tests().stream().filter(test -> !test.clean() && test.fault().isPresent()).count();
    line(
        "  %s of %s covered by %s, %s%s open"
            .formatted(
                style.good(String.valueOf(totals.covered())),
                Phrases.count(totals.all(), "target"),
                Phrases.count(regular, "test")
                    + (faulty == 0 ? "" : " and %d with a fault".formatted(faulty)),
                hasProofs() ? totals.infeasible() + " infeasible, " : "",
                totals.open() == 0 ? "0" : style.attention(String.valueOf(totals.open()))));
    notInSuite(totals);
    line("  " + CoverageFigures.percentages(totals, hasProofs()));
    CoverageFigures.mcdcParts(report).ifPresent(parts -> line("  " + parts));
    if (report.minimalSuite() && regular + faulty > 1) {
      line("  the suite is minimal among the confirmed tests");
    }
    long nativeOnly = report.tests().stream().filter(Report.TestEntry::nativeOnly).count();
    if (nativeOnly > 0) {
      line(
          "  %s confirmed only by native runs under sanitizers"
              .formatted(Phrases.count(nativeOnly, "test is", "tests are")));
    }
    InstrumentedTests.told(report).ifPresent(text -> out.append(style.wrap(text, "  ", "      ")));
  }

  private void countedPaths() {
    for (Report.Paths paths : report.paths()) {
      if (paths.enumeration().isEmpty()) {
        line(
            "  paths%s: %d feasible, %d infeasible%s"
                .formatted(
                    isOneOfSeveral(paths) ? " of " + report.header().shown(paths.function()) : "",
                    paths.feasible(),
                    paths.infeasible(),
                    paths.complete() ? ", all found" : ", not all found"));
      }
    }
  }

  /** Whether the first line of the summary leaves open whose paths these are. */
  private boolean isOneOfSeveral(Report.Paths paths) {
    return report.paths().size() > 1 || !paths.function().equals(report.header().function());
  }

  private void notInSuite(Totals totals) {
    if (totals.notInSuite() > 0) {
      line("  " + style.attention(CoverageFigures.notInSuite(totals)));
    }
  }

  private void independence() {
    if (!report.criteria().contains("mcdc") || report.conditions().isEmpty()) {
      return;
    }
    long both = report.conditions().stream().filter(c -> c.uniqueCause().isPresent()).count();
    line(
        "  unique-cause pairs: %d of %s"
            .formatted(both, Phrases.count(report.conditions().size(), "condition")));
  }

  private void list(String title, Predicate<Report.Item> wanted) {
    List<Report.Item> items = report.items().stream().filter(wanted).toList();
    if (items.isEmpty()) {
      return;
    }
    line("");
    boolean deciding =
        items.stream()
            .anyMatch(
                item -> item.kind() == Target.Kind.CONDITION && item.criteria().contains("mcdc"));
    line(
        style.bold(title)
            + " ("
            + Phrases.count(items.size(), isMutant(items.getFirst()) ? "mutant" : "target")
            + ")"
            + (deciding
                ? ": for MC/DC, a condition counts only where it determines the outcome"
                : ""));
    List<PlaceLines.Line> lines = PlaceLines.of(items, report.criteria(), this::why);
    int listed = withReasons(lines, PlaceLines.Line::text, PlaceLines.Line::reason);
    more(
        lines.subList(listed, lines.size()).stream().mapToInt(PlaceLines.Line::items).sum(),
        "items");
  }

  /**
   * Lists entries. A reason that neighbours share follows the last of them.
   *
   * @return how many were listed
   */
  private <T> int withReasons(List<T> all, Function<T, String> text, Function<T, String> reason) {
    int listed = listed(all.size());
    for (int i = 0; i < listed; i++) {
      line("  " + text.apply(all.get(i)));
      String why = reason.apply(all.get(i));
      if (i + 1 == listed || !reason.apply(all.get(i + 1)).equals(why)) {
        out.append(style.wrap(why, "      ", "      "));
      }
    }
    return listed;
  }

  /** A list that is only a little too long is listed whole. */
  private static int listed(int size) {
    return size <= MAX_LISTED + MAX_LISTED / 10 ? size : MAX_LISTED;
  }

  private void more(int left, String member) {
    if (left > 0) {
      line("  ... and %d more; see \"%s\" in result.json".formatted(left, member));
    }
  }

  private void assumed() {
    long assumed =
        report.items().stream()
            .filter(item -> item.verdict() instanceof Verdict.Infeasible proof && proof.assumed())
            .count();
    if (assumed > 0) {
      line("  " + Phrases.count(assumed, "target") + " infeasible only under accepted assumptions");
    }
  }

  private String why(Report.Item item) {
    return switch (item.verdict()) {
      case Verdict.Covered _ -> "reached by " + String.join(", ", item.tests());
      case Verdict.Infeasible infeasible ->
          (isMutant(item) ? "no input shows a difference" : "no input reaches it")
              + proof(infeasible);
      case Verdict.Open open -> open.summary();
    };
  }

  /** Names only the assumptions that not all proofs share. */
  private String proof(Verdict.Infeasible infeasible) {
    String argument = report.arguments().get(infeasible.certificate());
    List<Assumption> own =
        infeasible.assumptions().stream()
            .filter(each -> !sharedAssumptions.contains(each))
            .toList();
    return ": proved%s (certificate %s)%s"
        .formatted(
            argument == null ? "" : " " + argument,
            infeasible.certificate(),
            own.isEmpty() ? "" : ". Also assumes: " + Phrases.numbered(own) + ".");
  }

  private void findings() {
    Map<Boolean, List<Report.FindingEntry>> byLikely =
        report.findings().stream()
            .collect(Collectors.partitioningBy(each -> each.rank() == ModuleReport.Rank.FAULT));
    List<Report.FindingEntry> unlikely = byLikely.get(false);
    listFindings("Faults found", byLikely.get(true));
    if (allFindings || !report.header().language().equals("java")) {
      listFindings("Less likely faults", unlikely);
    } else if (!unlikely.isEmpty()) {
      line("");
      line(unlikelyFaults(unlikely.size(), "result.json")); // a class has many
    }
  }

  /** Most findings of the lower ranks are preconditions, so they are only counted. */
  static String unlikelyFaults(int count, String file) {
    return "Less likely faults: %d; see \"findings\" in %s".formatted(count, file);
  }

  private void listFindings(String heading, List<Report.FindingEntry> findings) {
    if (findings.isEmpty()) {
      return;
    }
    line("");
    line(style.bold(heading));
    int listed = listed(findings.size());
    for (Report.FindingEntry finding : findings.subList(0, listed)) {
      line("  %s: %s".formatted(finding.where(), style.bad(finding.kind().replace('-', ' '))));
      String message = sentence(beyond(finding.kind().replace('-', ' '), finding.message()));
      if (finding.rank() != ModuleReport.Rank.FAULT) {
        message = (message + " Needs " + finding.rank().needs() + ".").strip();
      }
      String shown = finding.test().isEmpty() ? "" : " Shown by " + finding.test() + ".";
      if (!(message + shown).isEmpty()) {
        out.append(style.wrap(message + shown, "      ", "      "));
      }
    }
    more(findings.size() - listed, "findings");
  }

  /** What a message says beyond the kind of the finding, which stands before it. */
  private static String beyond(String kind, String message) {
    boolean begins = message.regionMatches(true, 0, kind, 0, kind.length());
    String rest = begins ? message.substring(kind.length()) : message;
    return begins && rest.startsWith(": ")
        ? rest.substring(2)
        : begins && rest.isEmpty() ? "" : message;
  }

  private void preconditions() {
    if (report.requiredPreconditions().isEmpty()) {
      return;
    }
    line("");
    line(style.bold("Required preconditions") + " (callers must ensure these)");
    int listed = listed(report.requiredPreconditions().size());
    for (Report.PreconditionEntry each : report.requiredPreconditions().subList(0, listed)) {
      String text = each.kind().text(each.parameter(), each.message(), each.where());
      String function = report.header().shown(each.function());
      boolean obvious = function.isEmpty() || function.equals(report.header().function());
      out.append(style.wrap(obvious ? text : function + ": " + text, "  ", "      "));
    }
    more(report.requiredPreconditions().size() - listed, "requiredPreconditions");
  }

  /** How the runs go wrong that are counted above, findings or not. */
  private void faults() {
    List<Report.TestEntry> faulty =
        report.tests().stream().filter(test -> test.fault().isPresent()).toList();
    if (faulty.isEmpty()) {
      return;
    }
    line("");
    line(
        style.bold("Tests that fault after reaching their target")
            + " (no fault-free test was found)");
    int listed = withReasons(faulty, Report.TestEntry::id, test -> test.fault().get().text());
    more(faulty.size() - listed, "tests");
  }

  private void remarks() {
    List<Report.TestEntry> told =
        report.tests().stream()
            .filter(
                test ->
                    test.remark()
                        .filter(
                            it -> it instanceof Remark.LeftOut || it instanceof Remark.NotCompared)
                        .isPresent())
            .sorted(Comparator.comparing(test -> test.remark().get() instanceof Remark.NotCompared))
            .toList();
    if (told.isEmpty()) {
      return;
    }
    line("");
    line(style.attention("Tests that are left out or not fully checked"));
    int listed = withReasons(told, Summary::remark, test -> test.remark().get().reason());
    more(told.size() - listed, "tests");
  }

  private static String remark(Report.TestEntry test) {
    boolean leftOut = test.remark().get() instanceof Remark.LeftOut;
    return test.id() + (leftOut ? ": left out" : ": results not compared");
  }

  private static String sentence(String text) {
    String trimmed = text.strip();
    return trimmed.isEmpty() || trimmed.endsWith(".") ? trimmed : trimmed + ".";
  }

  private void line(String text) {
    out.append(text).append('\n');
  }
}
