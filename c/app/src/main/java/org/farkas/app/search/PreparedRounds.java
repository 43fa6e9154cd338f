package org.farkas.app.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.schedule.OptionalStep;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.confirm.Faults;
import org.farkas.search.examples.ExampleSearch;
import org.farkas.search.portfolio.Strategy;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.entries.Preparation;
import org.farkas.strategy.calls.CallSearch;
import org.farkas.strategy.calls.FaultProbes;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The searches of {@link PreparedSearch} for one task. Proofs are held back until all have run. */
@NullMarked
final class PreparedRounds {
  /** The time of the first entry and of the direct search, relative to that of a longer entry. */
  private static final int MAIN_WEIGHT = 2;

  /** A search needs about so long to get anywhere, so a short budget leaves out the last ones. */
  private static final long MIN_MILLIS = 300;

  /** A shorter search has no time for sequences. In a project, they get a pass of their own. */
  private static final long ROOMY_MILLIS = 1_000;

  /** The time for sequences that only replace tests with assigned states. */
  private static final long REPLACING_MILLIS = 200;

  /** Fruitless sequences for each target: if nothing else covers it, and otherwise. */
  private static final int PATIENCE = 300;

  private static final int SHORT_PATIENCE = 20;

  private final UnitEntries unit;
  private final UnitTask task;
  private final Route.Next next;
  private final Ledger ledger;
  private final Budget budget;
  private final Gathered gathered;
  private final boolean setup;
  private final Map<Target, Verdict.Infeasible> proofs = new HashMap<>();
  private final List<Certificate> certificates = new ArrayList<>();

  PreparedRounds(UnitEntries unit, UnitTask task, Route.Next next) {
    this.unit = unit;
    this.task = task;
    this.next = next;
    this.ledger = task.ledger();
    this.budget = task.budget();
    this.gathered = new Gathered(ledger);
    this.setup = unit.needsSetup();
  }

  /** Whether a test runs this entry. */
  static boolean runs(InputVector inputs, Preparation entry) {
    return inputs.kind().withoutReads().name().equals(entry.entry().name());
  }

  /** Searches; the ledger then has the verdicts. */
  StrategyResult run(List<Preparation> entries) {
    boolean complete =
        entries.getFirst().entry().automatic()
            ? automatic(entries.getFirst())
            : preparedFirst(entries);
    settleProofs();
    return gathered.result(account().undecided().isEmpty() || complete);
  }

  /**
   * Sequences of calls come first, because their tests are preferred. The direct search decides
   * what is left. Sequences then repeat its faults, replace its tests, and look for the rest.
   */
  private boolean automatic(Preparation entry) {
    // A variable that a test assigns is as plain as a call that does so.
    boolean preferred = !entry.handles().isEmpty();
    if (unit.options().strategy().equals(Strategies.SEQUENCES)) {
      return sequencesOnly(entry);
    }
    List<InputVector> seeds = seedsOf(entry);
    if (!seeds.isEmpty()) {
      gathered.add(
          withoutFaultsOfPreparation(next.search(through(entry).with(account(), budget, seeds))));
    }
    if (budget.remainingMillis() < ROOMY_MILLIS) {
      return direct(budget, directSeeds(), "");
    }
    if (preferred) {
      tryCalls(entry, account(), Route.share(budget, 1, 4), SHORT_PATIENCE);
    }
    int built = gathered.cleanTests().size();
    boolean complete = direct(Route.share(budget, 2, 3), directSeeds(), "");
    boolean open = !account().undecided().isEmpty();
    if (open
        || !assignedFindings().isEmpty()
        || (preferred && gathered.cleanTests().size() > built)) {
      tryCalls(
          entry,
          preferred ? accountOf(builtTests()) : account(),
          open ? Route.share(budget, 1, 2) : budget.slice(REPLACING_MILLIS),
          open ? PATIENCE : SHORT_PATIENCE);
    }
    if (preferred && !account().undecided().isEmpty() && budget.remainingMillis() > MIN_MILLIS) {
      UnitTask rest = through(entry).with(account(), Route.share(budget, 1, 2), List.of());
      gathered.add(withoutFaultsOfPreparation(next.search(rest)));
    }
    return complete || (!budget.exhausted() && direct(budget, List.of(), "-again"));
  }

  /** The seeds are the tests and findings of earlier searches, and do not become tests again. */
  private boolean sequencesOnly(Preparation entry) {
    Confirmer faults = Confirmer.ofFaults(task.withoutProgress());
    directSeeds().forEach(faults::confirmFault);
    gathered.add(faults);
    tryCalls(entry, account(), Route.share(budget, 3, 4), 2 * SHORT_PATIENCE);
    return false;
  }

  private List<Finding> assignedFindings() {
    return gathered.findings().stream()
        .filter(each -> !each.inputs().kind().isPrepared())
        .filter(each -> !each.kind().equals(Faults.FAILING_ASSERTION))
        .toList();
  }

  private List<InputVector> directSeeds() {
    return task.seeds().stream().filter(each -> !setup && !each.kind().isPrepared()).toList();
  }

  private List<InputVector> seedsOf(Preparation entry) {
    return task.seeds().stream().filter(each -> runs(each, entry)).toList();
  }

  private List<Candidate> builtTests() {
    return gathered.cleanTests().stream()
        .filter(each -> each.inputs().kind().isPrepared())
        .toList();
  }

  private boolean preparedFirst(List<Preparation> entries) {
    int longer = entries.size() - 1;
    boolean complete = prepared(entries.getFirst(), share(MAIN_WEIGHT, MAIN_WEIGHT + longer));
    boolean directComplete = direct(share(MAIN_WEIGHT, longer), directSeeds(), "");
    for (int i = 1; i <= longer; i++) {
      complete &= prepared(entries.get(i), share(1, longer - i));
    }
    if (!directComplete && !budget.exhausted()) {
      directComplete = direct(budget, List.of(), "-again");
    }
    return complete && directComplete;
  }

  private Budget share(int weight, int laterWeight) {
    long left = budget.remainingMillis();
    return budget.slice(
        Math.max(Math.clamp(left / 2, 1, MIN_MILLIS), left * weight / (weight + laterWeight)));
  }

  /** An account of the targets without a proof, credited with the clean tests so far. */
  private Ledger account() {
    return accountOf(gathered.cleanTests());
  }

  private Ledger accountOf(List<Candidate> tests) {
    return Gathered.credited(
        ledger.only(ledger.targets().stream().filter(each -> !proofs.containsKey(each)).toList()),
        tests);
  }

  private UnitTask through(Preparation entry) {
    return task.with(unit.prepared(entry, UnitEntries.withValues(task)));
  }

  /** Returns whether nothing is left to try with this entry. */
  private boolean prepared(Preparation entry, Budget part) {
    List<InputVector> seeds = seedsOf(entry);
    if (seeds.isEmpty()) {
      tryCalls(entry, account(), part.slice(part.remainingMillis() / 2), PATIENCE);
    }
    Ledger own = account();
    if (seeds.isEmpty() && own.undecided().isEmpty()) {
      return true;
    }
    if (seeds.isEmpty() && budget.exhausted()) {
      OpenReason reason =
          new OpenReason.OutOfBudget("time ran out before it was tried " + after(entry));
      own.undecided().forEach(target -> ledger.markOpen(target, reason, SourceSpan.UNKNOWN));
      return false;
    }
    StrategyResult found = next.search(through(entry).with(own, part, seeds));
    gathered.addTests(
        withoutFaultsOfPreparation(found),
        own,
        reason -> reason.withContext(after(entry)),
        new OpenReason.OtherBound(
            "not reached %s; other calls may reach it".formatted(after(entry))));
    return found.complete();
  }

  /** The sequences start from the tests and findings so far. */
  private void tryCalls(Preparation entry, Ledger own, Budget part, int patience) {
    List<Finding> assigned = assignedFindings();
    if (unit.options().strategy().random() == Strategy.RandomUse.NEVER
        || budget.exhausted()
        || (own.undecided().isEmpty() && assigned.isEmpty())) {
      return;
    }
    UnitTask dense = through(entry).with(own, part, List.of());
    UnitTask sparse =
        dense.with(dense.code().with(dense.options().withSparseArrays())).withoutProgress();
    Confirmer confirmer = Confirmer.of(dense.withoutProgress());
    ExampleSearch examples =
        new ExampleSearch(dense.withoutProgress(), confirmer, new SolverStatistics());
    OptionalStep.run(
        "the examples", task.progress(), () -> examples.advance(Route.share(part, 1, 2)));
    OptionalStep.run(
        "the search for call sequences",
        task.progress(),
        () ->
            new CallSearch(sparse, entry, confirmer, this::inUnit)
                .run(
                    Stream.of(
                            task.seeds().stream(),
                            gathered.cleanTests().stream().map(Candidate::inputs),
                            assigned.stream().map(Finding::inputs))
                        .flatMap(each -> each)
                        .distinct()
                        .toList(),
                    assigned.stream().map(Finding::where).collect(Collectors.toSet()),
                    patience));
    OptionalStep.run(
        "the examples", task.progress(), () -> examples.advance(Route.share(budget, 1, 2)));
    FaultProbes.run(dense.with(budget), confirmer);
    gathered.add(withoutFaultsOfPreparation(Gathered.resultOf(confirmer)));
  }

  /** A fault outside the unit shows a misuse of the API, which is no finding and no valid test. */
  private StrategyResult withoutFaultsOfPreparation(StrategyResult found) {
    List<Finding> findings =
        found.findings().stream().filter(each -> inUnit(each.where())).toList();
    List<RequiredPrecondition> preconditions =
        found.requiredPreconditions().stream()
            .filter(each -> inUnit(each.where()))
            .filter(each -> !each.subject().contains(Preparation.SEPARATOR))
            .toList();
    List<SourceSpan> places =
        Stream.concat(
                findings.stream().map(Finding::where),
                preconditions.stream().map(RequiredPrecondition::where))
            .toList();
    return found.with(
        found.candidates().stream()
            .filter(each -> each.fault().map(fault -> places.contains(fault.where())).orElse(true))
            .toList(),
        findings,
        preconditions,
        found.mismatches());
  }

  /** Whether a place is in a function of the tested file or its headers that the unit runs. */
  private boolean inUnit(SourceSpan where) {
    return task.source().functions().stream()
        .filter(each -> each.defined() && each.where().file().equals(where.file()))
        .filter(each -> each.where().line() <= where.line())
        .max(Comparator.comparing(FunctionInfo::where))
        .filter(each -> task.functions().contains(each.name()))
        .isPresent();
  }

  /**
   * Returns whether nothing is left to try without preparation.
   *
   * @param suffix keeps the ids of its certificates apart from earlier ones
   */
  private boolean direct(Budget part, List<InputVector> seeds, String suffix) {
    Ledger own = account();
    if (seeds.isEmpty() && own.undecided().isEmpty()) {
      return true;
    }
    StrategyResult found = next.search(task.with(own, part, seeds));
    gathered.add(setup ? found.with(List.of(), List.of(), List.of(), found.mismatches()) : found);
    found.certificates().forEach(each -> certificates.add(each.withId(each.id() + suffix)));
    gathered.addReasons(own, UnaryOperator.identity());
    Gathered.proofs(own)
        .forEach(
            (target, proof) ->
                proofs.put(
                    target,
                    new Verdict.Infeasible(proof.certificate() + suffix, proof.assumptions())));
    return found.complete();
  }

  /** A preparation can leave a state that the user's options exclude. Then its test counts. */
  private void settleProofs() {
    Set<String> covered =
        ledger.targets().stream()
            .filter(ledger::covered)
            .map(Target::id)
            .collect(Collectors.toSet());
    proofs.forEach(
        (target, proof) -> {
          if (!ledger.covered(target)) {
            ledger.markInfeasible(target, proof.certificate(), proof.assumptions());
          }
        });
    certificates.stream()
        .map(each -> each.without(covered))
        .filter(each -> !each.claims().isEmpty())
        .forEach(gathered::add);
  }

  private static String after(Preparation preparation) {
    PreparedEntry entry = preparation.entry();
    List<String> parts = new ArrayList<>();
    if (!entry.setup().isEmpty()) {
      parts.add(entry.setup() + "()");
    }
    if (!preparation.handles().isEmpty()) {
      parts.add(
          preparation.handles().size() == 1
              ? "a constructor of its handle"
              : "constructors of its handles");
    }
    if (entry.steps() > 0) {
      parts.add(
          entry.steps() == 1 ? "one more step" : "up to %d more steps".formatted(entry.steps()));
    }
    return "after " + String.join(" and ", parts);
  }
}
