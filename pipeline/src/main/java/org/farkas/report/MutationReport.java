package org.farkas.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.model.Mutant;
import org.farkas.model.OpenReason;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each mutant its verdict. A mutant is covered if a test of the suite killed it, and
 * infeasible if its probe is: it is then equivalent to the program.
 */
@NullMarked
public final class MutationReport {
  private static final MutantRun NOT_RUN =
      new MutantRun.NotRun(new OpenReason.NotTried("the suite was not run on it"));

  private final Report report;
  private final Ledger ledger;
  private final SuitePlan plan;
  private final Map<String, Report.Item> probes = new HashMap<>();
  private final Set<String> delivered = new HashSet<>();
  private final List<String> withdrawn = new ArrayList<>();

  private MutationReport(Report report, Ledger ledger, SuitePlan plan) {
    this.ledger = ledger;
    this.report = report;
    this.plan = plan;
    report.items().stream()
        .filter(item -> item.kind() == Target.Kind.MUTANT)
        .forEach(item -> probes.put(item.id(), item));
    report.tests().stream()
        .filter(Report.TestEntry::inSuite)
        .forEach(test -> delivered.add(test.id()));
  }

  /**
   * The report with the ledger's mutants as items, and without the targets that only served them.
   *
   * @param runs by the number of a mutant
   * @param effort with that of these runs
   */
  public static Report of(
      Report report,
      Ledger ledger,
      SuitePlan plan,
      Map<Integer, MutantRun> runs,
      Report.Effort effort) {
    MutationReport builder = new MutationReport(report, ledger, plan);
    List<Report.Item> items = new ArrayList<>(report.items());
    items.removeIf(item -> item.criteria().isEmpty());
    TargetKeys keys = new TargetKeys(ledger.source());
    Map<String, Integer> counts = new HashMap<>();
    for (Mutant mutant : ledger.mutants()) {
      int ordinal = counts.merge(mutant.function(), 1, Integer::sum) - 1;
      items.add(
          builder.item(
              mutant,
              keys.of(mutant.function(), MutationCriterion.id(ordinal)),
              runs.getOrDefault(mutant.id(), NOT_RUN)));
    }
    items.sort(Comparator.comparing(Report.Item::where));
    return builder.with(items, effort);
  }

  private Report.Item item(Mutant mutant, String key, MutantRun run) {
    String id = MutationCriterion.id(mutant.id());
    Optional<Report.Item> probe = Optional.ofNullable(probes.get(id));
    Optional<Verdict> proof =
        probe.map(Report.Item::verdict).filter(Verdict.Infeasible.class::isInstance);
    Set<String> names = run instanceof MutantRun.Killed(Set<String> failed) ? failed : Set.of();
    SequencedMap<Integer, String> killers = new LinkedHashMap<>();
    plan.tests().stream()
        .filter(test -> names.contains(test.name()) && delivered.contains(test.name()))
        .forEach(test -> killers.put(test.test(), test.name()));
    ledger
        .existingTests()
        .forEach(
            (number, test) -> {
              if (test.origin() == ExistingCoverage.Origin.SUITE && names.contains(test.name())) {
                killers.put(number, test.name());
              }
            });
    Verdict verdict;
    if (killers.isEmpty()) {
      verdict = proof.orElseGet(() -> new Verdict.Open(reason(run, probe), SourceSpan.UNKNOWN));
    } else {
      verdict = new Verdict.Covered(new TreeSet<>(killers.keySet()));
      if (proof.isPresent()) {
        String message =
            "%s: the mutant `%s` %s was proved equivalent, but %s fails on it; the proof is withdrawn"
                .formatted(
                    mutant.where(),
                    mutant.text(),
                    mutant.change(),
                    killers.firstEntry().getValue());
        withdrawn.add(message);
      }
    }
    return new Report.Item(
        id,
        key,
        mutant.function(),
        Target.Kind.MUTANT,
        mutant.where(),
        mutant.text(),
        mutant.change(),
        verdict,
        List.copyOf(killers.values()),
        false,
        List.of(MutationCriterion.NAME),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  private static OpenReason reason(MutantRun run, Optional<Report.Item> probe) {
    if (probe.isPresent() && probe.get().verdict() instanceof Verdict.Open open) {
      return open.reason().about("no test was found in which the mutant differs");
    }
    return switch (run) {
      case MutantRun.NotRun(OpenReason reason) -> reason;
      case MutantRun.NotReached _ -> new OpenReason.NotReached("no test of the suite executes it");
      case MutantRun.Killed _ -> new OpenReason.Survived("only tests outside the suite fail on it");
      case MutantRun.Survived _ ->
          probe.filter(Report.Item::notInSuite).isPresent()
              ? new OpenReason.NotReached("it differs only in tests that fault or were left out")
              : new OpenReason.Survived("all tests pass with this change");
    };
  }

  private Report with(List<Report.Item> items, Report.Effort effort) {
    Map<String, List<String>> covers = new HashMap<>();
    for (Report.Item item : items) {
      if (item.kind() == Target.Kind.MUTANT) {
        item.tests()
            .forEach(test -> covers.computeIfAbsent(test, _ -> new ArrayList<>()).add(item.id()));
      }
    }
    Set<String> others =
        items.stream()
            .filter(item -> item.kind() != Target.Kind.MUTANT)
            .map(Report.Item::id)
            .collect(Collectors.toSet());
    List<Report.TestEntry> tests = new ArrayList<>();
    for (Report.TestEntry test : report.tests()) {
      tests.add(
          test.covering(
              Stream.concat(
                      test.covers().stream().filter(others::contains),
                      covers.getOrDefault(test.id(), List.of()).stream())
                  .toList()));
    }
    return new Report(
        report.header(),
        report.interrupted(),
        items,
        report.conditions(),
        report.decisions(),
        tests,
        report.paths(),
        report.findings(),
        report.requiredPreconditions(),
        Stream.concat(
                report.replayMismatches().stream(),
                withdrawn.stream()
                    .map(each -> new Report.MismatchEntry(each, new LinkedHashMap<>())))
            .toList(),
        report.arguments(),
        report.minimalSuite(),
        Stream.concat(report.hints().stream(), withdrawn.stream()).toList(),
        effort);
  }
}
