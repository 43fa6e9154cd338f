package org.farkas.report.console;

import java.util.Optional;
import org.farkas.model.OracleVerdict;
import org.farkas.report.Report;

/** What a summary says of an enumeration of paths. */
final class PathsSummary {
  private static final int MAX_PREFIXES = 10;

  private final Report.Paths paths;
  private final Report.Enumeration found;
  private final Style style;
  private final StringBuilder out = new StringBuilder();

  private PathsSummary(Report.Paths paths, Report.Enumeration found, Style style) {
    this.paths = paths;
    this.found = found;
    this.style = style;
  }

  static String of(Report.Paths paths, Report.Enumeration found, Style style) {
    PathsSummary summary = new PathsSummary(paths, found, style);
    summary.counts();
    summary.completeness(found.precondition());
    summary.effort();
    summary.oracle();
    summary.worst();
    summary.prefixes();
    return summary.out.toString();
  }

  private void counts() {
    String confirmed =
        paths.feasible() == 0
            ? ""
            : found.confirmed() == paths.feasible()
                ? ", all confirmed by the real program"
                : ", " + style.attention(found.confirmed() + " confirmed by the real program");
    line(
        "  %s, %s%s"
            .formatted(
                style.good(Phrases.count(paths.feasible(), "feasible path")),
                Phrases.count(found.tests(), "test"),
                confirmed));
    line(
        "  "
            + Phrases.count(paths.infeasible(), "infeasible prefix", "infeasible prefixes")
            + (found.cut() == 0
                ? ""
                : ", "
                    + Phrases.count(found.cut(), "prefix", "prefixes")
                    + " cut at the iteration limit")
            + (found.faulty() == 0
                ? ""
                : ", " + Phrases.count(found.faulty(), "path") + " with a fault"));
  }

  private void completeness(Optional<String> precondition) {
    if (paths.complete() && paths.feasible() + found.faulty() == 0 && precondition.isPresent()) {
      line("  " + style.attention("no input satisfies '%s'".formatted(precondition.get())));
    } else if (paths.complete()) {
      String claim =
          found.cut() == 0
              ? "there are no other paths"
              : "there are no other paths within the iteration limit";
      out.append(style.wrap(Phrases.joined(claim, found.assumptions()), "  ", "      "));
    } else {
      line("  " + style.attention("there may be other paths:"));
      found.incompleteBecause().forEach(why -> out.append(style.wrap(why, "      ", "      ")));
    }
  }

  private void effort() {
    line(
        "  engine %s, native runs %s, aliases %s"
            .formatted(
                Style.duration(found.engineMillis()),
                Style.duration(found.confirmationMillis()),
                found.aliases()));
  }

  private void oracle() {
    if (!found.verdicts().isEmpty()) {
      long failed = found.verdicts().getOrDefault(OracleVerdict.FAIL, 0L);
      String text =
          "oracle: %s, %s, %d inconclusive"
              .formatted(
                  Phrases.count(
                      found.verdicts().getOrDefault(OracleVerdict.PASS, 0L),
                      "test passes",
                      "tests pass"),
                  Phrases.count(failed, "fails", "fail"),
                  found.verdicts().getOrDefault(OracleVerdict.INCONCLUSIVE, 0L));
      line("  " + (failed > 0 ? style.attention(text) : text));
      found.failing().stream()
          .limit(MAX_PREFIXES)
          .forEach(
              path ->
                  out.append(
                      style.wrap(
                          "path %d fails: %s".formatted(path.number(), path.path()),
                          "    ",
                          "      ")));
    }
  }

  private void worst() {
    for (Report.WorstPath worst : found.worst()) {
      out.append(
          style.wrap(
              "most %s%s: %d, on path %d%s: %s"
                  .formatted(
                      worst.measure().replace('-', ' '),
                      paths.complete() ? "" : " so far",
                      worst.count(),
                      worst.number(),
                      worst.test().map(" (%s)"::formatted).orElse(""),
                      worst.path()),
              "  ",
              "      "));
    }
  }

  private void prefixes() {
    if (!found.infeasiblePrefixes().isEmpty()) {
      line("");
      line(
          style.bold("Infeasible prefixes")
              + " (no input takes the last branch after the earlier ones)");
      int listed = Math.min(MAX_PREFIXES, found.infeasiblePrefixes().size());
      for (String prefix : found.infeasiblePrefixes().subList(0, listed)) {
        out.append(style.wrap(prefix, "  ", "      "));
      }
      if (paths.infeasible() > listed) {
        line("  ... and %d more, in paths.jsonl".formatted(paths.infeasible() - listed));
      }
      if (!paths.complete() && !found.assumptions().isEmpty()) {
        // Otherwise they stand with the claim that there are no other paths.
        out.append(style.wrap(Phrases.assuming(found.assumptions()), "  ", "      "));
      }
    }
  }

  private void line(String text) {
    out.append(text).append('\n');
  }
}
