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
import org.farkas.search.Finding;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The searches of {@link PreparedSearch} for one task. Proofs are held back until all have run. */
@NullMarked
final class PreparedRounds {
  /** The time of the first entry and of the direct search, relative to that of a longer entry. */
  private static final int MAIN_WEIGHT = 2;

  /** A search needs about so long to get anywhere, so a short budget leaves out the last ones. */
  private static final long MIN_MILLIS = 300;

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

  /** An automatic entry gives tests, but no reasons for open targets. */
  private boolean automatic(Preparation entry) {
    List<InputVector> seeds = seedsOf(entry);
    if (!seeds.isEmpty()) {
      gathered.add(
          withoutFaultsOfPreparation(next.search(through(entry).with(account(), budget, seeds))));
    } else if (budget.remainingMillis() >= 2 * MIN_MILLIS) {
      gathered.add(
          withoutFaultsOfPreparation(
              next.search(through(entry).with(account(), Route.share(budget, 1, 2), seeds))));
    }
    return direct(budget, directSeeds(), "");
  }

  private List<InputVector> directSeeds() {
    return task.seeds().stream().filter(each -> !setup && !each.kind().isPrepared()).toList();
  }

  private List<InputVector> seedsOf(Preparation entry) {
    return task.seeds().stream().filter(each -> runs(each, entry)).toList();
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

    return Gathered.credited(
        ledger.only(ledger.targets().stream().filter(each -> !proofs.containsKey(each)).toList()),
        gathered.cleanTests());
  }

  private UnitTask through(Preparation entry) {
    return task.with(unit.prepared(entry, UnitEntries.withValues(task)));
  }

  /** Returns whether nothing is left to try with this entry. */
  private boolean prepared(Preparation entry, Budget part) {
    List<InputVector> seeds = seedsOf(entry);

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
