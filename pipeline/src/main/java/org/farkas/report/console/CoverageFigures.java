package org.farkas.report.console;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.Target;
import org.farkas.report.Report;
import org.farkas.report.Totals;
import org.jspecify.annotations.NullMarked;

/** The figures of a summary, as phrases. */
@NullMarked
final class CoverageFigures {
  private CoverageFigures() {}

  /** Percentages count only what the delivered suite shows. */
  static String percentages(Totals totals, boolean withFeasible) {
    String ofAll =
        "%s%s %% of all targets"
            .formatted(
                totals.notInSuite() > 0 ? "in the suite: " : "",
                totals.percentOfAll(totals.inSuite()));
    return withFeasible
        ? "%s, %s%s %% of the feasible ones"
            .formatted(
                ofAll,
                totals.open() > 0 ? "at least " : "",
                totals.percentOfFeasible(totals.inSuite()))
        : ofAll;
  }

  /** Such as {@code 17 of 20 mutants killed, 2 equivalent, 1 open; 94.4 % of ...}. */
  static String mutants(Totals totals, boolean withEquivalent) {
    String counts =
        "%d of %s killed, ".formatted(totals.covered(), Phrases.count(totals.all(), "mutant"));
    return counts
        + (withEquivalent ? totals.infeasible() + " equivalent, " : "")
        + "%d open; score %s %%"
            .formatted(totals.open(), totals.percentOfFeasible(totals.covered()))
        + (totals.infeasible() > 0 ? " without the equivalent ones" : "");
  }

  static String notInSuite(Totals totals) {
    return "%d of the covered targets %s not in the suite"
        .formatted(totals.notInSuite(), totals.notInSuite() == 1 ? "is" : "are");
  }

  /** The parts of an MC/DC figure; other tools count the first alone. */
  static Optional<String> mcdcParts(Report report) {
    return report.criteria().stream()
        .filter(name -> name.startsWith("mcdc"))
        .findFirst()
        .map(report::itemsOf)
        .filter(items -> items.stream().anyMatch(item -> item.kind() != Target.Kind.ENTRY))
        .map(
            items ->
                Stream.of(
                        part("conditions", items, Target.Kind.CONDITION),
                        part("condition pairs", items, Target.Kind.PAIR),
                        part("switch labels", items, Target.Kind.SWITCH_CASE),
                        part("function entries", items, Target.Kind.ENTRY))
                    .flatMap(Optional::stream)
                    .collect(Collectors.joining(", ")));
  }

  private static Optional<String> part(String name, List<Report.Item> items, Target.Kind kind) {
    Totals totals = Totals.of(items.stream().filter(item -> item.kind() == kind).toList());
    return totals.all() == 0
        ? Optional.empty()
        : Optional.of("%s: %d of %d".formatted(name, totals.inSuite(), totals.all()));
  }
}
