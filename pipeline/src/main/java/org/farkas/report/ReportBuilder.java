package org.farkas.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.farkas.criteria.ConditionPairs;
import org.farkas.criteria.DecisionTable;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.MissingRowExplanation;
import org.farkas.criteria.PairTarget;
import org.farkas.criteria.PairVerdicts;
import org.farkas.criteria.RowPair;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.Probe;
import org.farkas.model.RunEnd;
import org.farkas.trace.DecisionRow;

/**
 * Makes the report of a unit from its ledger, what the strategy found and the plan of the suite.
 */
public final class ReportBuilder {
  /** Precedes the names of the project's own tests. */
  public static final String EXISTING = "existing: ";

  /** Precedes the names of the tests of library suites. */
  public static final String LIBRARY = "library: ";

  private static final SequencedMap<DecisionRow, SortedSet<Integer>> NO_ROWS =
      Collections.unmodifiableSequencedMap(new LinkedHashMap<>());

  private final Ledger ledger;
  private final SearchResult found;
  private final SuitePlan plan;
  private final Map<String, Remark> remarks;
  private final MissingRowExplanation missingRows;
  private final Map<Integer, String> names = new HashMap<>();
  private final Map<Integer, Integer> positions = new HashMap<>();
  private final Map<Integer, SearchResult.Test> candidates = new HashMap<>();

  private ReportBuilder(
      Ledger ledger,
      SearchResult found,
      SuitePlan plan,
      Map<String, Remark> remarks,
      MissingRowExplanation missingRows) {
    this.ledger = ledger;
    this.found = found;
    this.plan = plan;
    this.remarks = remarks;
    this.missingRows = missingRows;
    ledger
        .existingTests()
        .forEach(
            (number, test) ->
                names.put(
                    number,
                    switch (test.origin()) {
                          case PROJECT -> EXISTING;
                          case LIBRARY -> LIBRARY;
                          case SUITE -> "";
                        }
                        + test.name()));
    ledger.existingTests().keySet().forEach(test -> positions.put(test, positions.size()));
    plan.tests().forEach(test -> names.put(test.test(), test.name()));
    plan.tests().forEach(test -> positions.put(test.test(), positions.size()));
    found.tests().forEach(candidate -> candidates.put(candidate.number(), candidate));
  }

  /**
   * Builds the report.
   *
   * @param remarks by the names of the tests
   * @param decisions in scope, see {@link #decisionsIn}
   */
  public static Report build(
      Report.Header header,
      boolean interrupted,
      Ledger ledger,
      SearchResult found,
      SuitePlan plan,
      Map<String, Remark> remarks,
      Collection<Decision> decisions,
      MissingRowExplanation missingRows,
      Report.Effort effort) {
    ReportBuilder builder = new ReportBuilder(ledger, found, plan, remarks, missingRows);
    Map<Integer, SequencedMap<DecisionRow, SortedSet<Integer>>> rows = new HashMap<>();
    ledger
        .rows()
        .forEach(
            (row, tests) ->
                rows.computeIfAbsent(row.decision(), _ -> new LinkedHashMap<>()).put(row, tests));
    List<DecisionTable> tables =
        decisions.stream()
            .map(
                d ->
                    DecisionTable.of(d, rows.getOrDefault(d.id(), NO_ROWS), builder.names.keySet()))
            .toList();
    List<Report.TestEntry> tests = builder.tests();
    return new Report(
        header,
        interrupted,
        builder.items(tests),
        builder.conditions(tables),
        tables.stream().map(builder::decision).toList(),
        tests,
        List.of(),
        builder.findings(),
        found.requiredPreconditions(),
        found.mismatches(),
        found.arguments(),
        plan.minimal(),
        List.of(),
        effort);
  }

  private List<Report.Item> items(List<Report.TestEntry> tests) {
    Set<String> delivered =
        tests.stream()
            .filter(Report.TestEntry::inSuite)
            .map(Report.TestEntry::id)
            .collect(Collectors.toSet());
    Set<Integer> suite = new HashSet<>(names.keySet());
    suite.removeIf(test -> !delivered.contains(names.get(test)));
    Set<Integer> existing = new HashSet<>(ledger.existingTests().keySet());
    existing.removeIf(test -> ledger.existingTests().get(test).inSuite());
    suite.addAll(ledger.existingTests().keySet());
    List<Report.Item> items = new ArrayList<>();
    TargetKeys keys = new TargetKeys(ledger.source());
    for (Target target : ledger.items()) {
      Verdict verdict = ledger.verdict(target);
      items.add(
          new Report.Item(
              target.id(),
              keys.of(target),
              target.function(),
              target.kind(),
              target.where(),
              target.text(),
              target.outcome(),
              verdict,
              testsOf(verdict),
              verdict instanceof Verdict.Covered covered
                  && Collections.disjoint(covered.tests(), suite),
              ledger.criteriaOf(target.id()),
              ProbeCriterion.probeOf(ledger.source(), target).flatMap(Probe::defUse),
              ledger.tree(target),
              verdict instanceof Verdict.Covered covered
                  && !Collections.disjoint(covered.tests(), existing)));
    }
    for (PairTarget pair : ledger.pairs()) {
      boolean byExisting = PairVerdicts.shownBy(ledger, pair, existing);
      Verdict verdict = PairVerdicts.verdict(ledger, pair, byExisting ? existing : names.keySet());
      items.add(
          new Report.Item(
              pair.id(),
              keys.of(pair),
              pair.function(),
              Target.Kind.PAIR,
              pair.where(),
              pair.text(),
              PairTarget.OUTCOME,
              verdict,
              testsOf(verdict),
              verdict instanceof Verdict.Covered && !PairVerdicts.shownBy(ledger, pair, suite),
              ledger.criteriaOf(pair.id()),
              Optional.empty(),
              Optional.empty(),
              byExisting));
    }
    items.sort(Comparator.comparing(Report.Item::where)); // stable
    return items;
  }

  private List<String> testsOf(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Covered covered -> named(covered.tests());
      case Verdict.Infeasible _, Verdict.Open _ -> List.of();
    };
  }

  /** The names of those that are in the suite, in the suite's order. */
  private List<String> named(SortedSet<Integer> tests) {
    return tests.stream()
        .filter(positions::containsKey)
        .sorted(Comparator.comparing(positions::get))
        .map(names::get)
        .toList();
  }

  private List<Report.ConditionEntry> conditions(List<DecisionTable> tables) {
    List<Report.ConditionEntry> result = new ArrayList<>();
    for (DecisionTable table : tables) {
      for (ConditionPairs pairs : table.conditions()) {
        Condition condition = ledger.source().conditions().get(pairs.condition());
        result.add(
            new Report.ConditionEntry(
                "c" + condition.id(),
                "d" + condition.decision(),
                condition.where(),
                condition.text(),
                pairs.masking().map(pair -> pair(pair, table)),
                pairs.uniqueCause().map(pair -> pair(pair, table)),
                ledger.coupling(condition.id()).filter(_ -> pairs.uniqueCause().isEmpty())));
      }
    }
    return result;
  }

  private Report.Pair pair(RowPair pair, DecisionTable table) {
    return new Report.Pair(
        named(table.observed().get(pair.whenTrue())).getFirst(),
        pair.whenTrue().pattern(),
        named(table.observed().get(pair.whenFalse())).getFirst(),
        pair.whenFalse().pattern());
  }

  private Report.DecisionEntry decision(DecisionTable table) {
    Decision decision = table.decision();
    List<Report.Row> rows = new ArrayList<>();
    table
        .observed()
        .forEach((row, by) -> rows.add(new Report.Row(row.pattern(), row.outcome(), named(by))));
    return new Report.DecisionEntry(
        "d" + decision.id(),
        decision.function(),
        decision.where(),
        decision.text(),
        decision.conditions().stream().map(id -> "c" + id).toList(),
        rows,
        table.missing().stream()
            .map(
                row ->
                    new Report.MissingRow(row.pattern(), row.outcome(), missingRows.explain(row)))
            .toList(),
        table.missingCount());
  }

  private List<Report.TestEntry> tests() {
    List<Report.TestEntry> result = new ArrayList<>();
    for (SuitePlan.PlannedTest planned : plan.tests()) {
      SearchResult.Test candidate = candidates.get(planned.test());
      result.add(
          new Report.TestEntry(
              planned.name(),
              candidate.run().calls(),
              candidate.run().inputs().get(),
              candidate.run().end(),
              ledger.coveredBy(planned.test()).stream().map(Target::id).toList(),
              planned.clean(),
              candidate.fault(),
              remark(planned.name(), candidate.run()),
              Optional.empty(),
              candidate.nativeOnly(),
              candidate.redirected()));
    }
    for (int i = 0; i < found.findings().size(); i++) {
      SearchResult.Fault finding = found.findings().get(i);
      if (names.containsValue(plan.findings().get(i))) {
        continue; // it also covers targets, so it is listed already
      }
      result.add(
          new Report.TestEntry(
              plan.findings().get(i),
              finding.run().calls(),
              finding.run().inputs().get(),
              finding.run().end(),
              List.of(),
              false,
              Optional.empty(),
              remark(plan.findings().get(i), finding.run()),
              Optional.empty(),
              false,
              false));
    }
    ledger.existingTests().keySet().forEach(test -> result.add(existing(test)));
    return result;
  }

  private Report.TestEntry existing(int test) {
    return new Report.TestEntry(
        names.get(test),
        1,
        new LinkedHashMap<>(),
        RunEnd.Kind.RETURNED,
        ledger.coveredBy(test).stream().map(Target::id).toList(),
        true,
        Optional.empty(),
        switch (ledger.existingTests().get(test).origin()) {
          case PROJECT -> Optional.of(new Remark.Existing());
          case LIBRARY -> Optional.of(new Remark.OfLibrary());
          case SUITE -> Optional.empty();
        },
        Optional.empty(),
        false,
        false);
  }

  private Optional<Remark> remark(String test, SearchResult.Run run) {
    return run.instrumented()
        ? Optional.of(new Remark.Instrumented())
        : Optional.ofNullable(remarks.get(test));
  }

  private List<Report.FindingEntry> findings() {
    List<Report.FindingEntry> result = new ArrayList<>();
    for (int i = 0; i < found.findings().size(); i++) {
      SearchResult.Fault finding = found.findings().get(i);
      result.add(
          new Report.FindingEntry(
              finding.kind(),
              finding.where(),
              finding.message(),
              plan.findings().get(i),
              finding.rank()));
    }
    return result;
  }

  /** The decisions of these functions that are not constant, in order. */
  public static List<Decision> decisionsIn(Collection<Decision> decisions, Set<String> functions) {
    return decisions.stream()
        .filter(decision -> decision.counts() && functions.contains(decision.function()))
        .toList();
  }
}
