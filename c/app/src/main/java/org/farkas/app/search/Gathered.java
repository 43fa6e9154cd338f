package org.farkas.app.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Finding;
import org.farkas.search.ReplayMismatch;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.testcase.InputVector;

/**
 * What several searches of one unit find together, each over an account of its own: their tests get
 * new numbers and are credited to the unit's ledger, what goes wrong is kept once.
 */
final class Gathered {
  /** How long faults are looked for when there is nothing else to do. */
  private static final long FAULT_MILLIS = 1_000;

  private final Ledger ledger;
  private final List<Candidate> candidates = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private final Map<String, RequiredPrecondition> preconditions = new LinkedHashMap<>();
  private final List<ReplayMismatch> mismatches = new ArrayList<>();
  private final List<Certificate> certificates = new ArrayList<>();
  private Effort effort = new Effort(0, 0, 0, 0, 0);

  /**
   * @param ledger the unit's
   */
  Gathered(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Adds what a search found, but its certificates. */
  void add(StrategyResult found) {
    found.candidates().forEach(this::add);
    findings.addAll(found.findings());
    found.requiredPreconditions().forEach(each -> preconditions.putIfAbsent(each.key(), each));
    mismatches.addAll(found.mismatches());
    effort = effort.plus(found.effort());
  }

  /**
   * Adds what a search of only some inputs found. Its proofs say nothing about the other inputs.
   *
   * @param own the search's ledger
   * @param qualified adds to a reason what the search has tried
   * @param unreached why a target stays open that the search has decided
   */
  void addTests(
      StrategyResult found, Ledger own, UnaryOperator<OpenReason> qualified, OpenReason unreached) {
    add(found);
    own.targets().forEach(target -> ledger.markOpen(target, unreached, SourceSpan.UNKNOWN));
    addReasons(own, qualified);
  }

  /** Adds what a search of all inputs found, with its proofs. */
  void addTestsAndProofs(StrategyResult found, Ledger own, UnaryOperator<OpenReason> qualified) {
    add(found);
    certificates.addAll(found.certificates());
    copyProofs(own, ledger);
    addReasons(own, qualified);
  }

  /** Takes over why targets are open in a search's ledger. */
  void addReasons(Ledger own, UnaryOperator<OpenReason> qualified) {
    for (Target target : own.targets()) {
      if (own.verdict(target) instanceof Verdict.Open open) {
        ledger.markOpen(target, qualified.apply(open.reason()), open.where());
      }
    }
  }

  /**
   * Searches the covered targets again through another entry, in which something may go wrong. Only
   * the faults are kept.
   */
  void lookForFaults(UnitTask task, Route.Next next) {
    if (!task.budget().exhausted()) {
      Ledger again = ledger.fresh();
      copyProofs(ledger, again);
      addFaults(next.search(task.with(again, task.budget().slice(FAULT_MILLIS), List.of())));
    }
  }

  /** Adds what goes wrong in what a search found, not its tests. */
  private void addFaults(StrategyResult found) {
    add(found.with(List.of(), found.findings(), found.mismatches()));
  }

  /** Starts from a result whose tests the ledger has already, with its certificates. */
  void start(StrategyResult found) {
    candidates.addAll(found.candidates());
    certificates.addAll(found.certificates());
    addFaults(found);
  }

  /** Adds tests that were confirmed without a search. */
  void add(Confirmer confirmer) {
    add(resultOf(confirmer));
  }

  static StrategyResult resultOf(Confirmer confirmer) {
    return new StrategyResult(
        confirmer.candidates(),
        confirmer.faults().findings(),
        confirmer.faults().requiredPreconditions(),
        confirmer.mismatches(),
        List.of(),
        Optional.empty(),
        false,
        new Effort(0, 0, confirmer.instructions(), 0, confirmer.nativeRuns()));
  }

  /** Adds one confirmed test under a new number. */
  void add(Candidate test) {
    append(test, candidates, ledger);
  }

  /** Appends a test to those of a ledger, and credits it. */
  static void append(Candidate test, List<Candidate> all, Ledger ledger) {
    int number = all.size();
    all.add(test.withNumber(number));
    ledger.credit(number, test.usable());
  }

  void add(Effort more) {
    effort = effort.plus(more);
  }

  void add(Certificate certificate) {
    certificates.add(certificate);
  }

  /** The findings so far, one for each fault. */
  List<Finding> findings() {
    return Finding.distinct(findings);
  }

  /** The tests so far that do not fault. */
  List<Candidate> cleanTests() {
    return candidates.stream().filter(Candidate::clean).toList();
  }

  /** A ledger for the next search: it has the tests so far, and the proofs of the unit's ledger. */
  Ledger account() {
    Ledger own = credited(ledger.fresh(), candidates);
    copyProofs(ledger, own);
    return own;
  }

  /** Credits tests to another ledger, under numbers that its own searches don't use. */
  static Ledger credited(Ledger other, List<Candidate> tests) {
    tests.forEach(each -> other.credit(-1 - each.number(), each.usable()));
    return other;
  }

  /** The proofs in a ledger, in the order of its targets. */
  static Map<Target, Verdict.Infeasible> proofs(Ledger of) {
    Map<Target, Verdict.Infeasible> proofs = new LinkedHashMap<>();
    for (Target target : of.targets()) {
      if (of.verdict(target) instanceof Verdict.Infeasible proof) {
        proofs.put(target, proof);
      }
    }
    return proofs;
  }

  private static void copyProofs(Ledger from, Ledger to) {
    proofs(from)
        .forEach(
            (target, proof) -> to.markInfeasible(target, proof.certificate(), proof.assumptions()));
  }

  /**
   * All of it.
   *
   * @param complete whether the search space was exhausted
   */
  StrategyResult result(boolean complete) {
    return new StrategyResult(
        candidates,
        findings().stream()
            .sorted(Comparator.comparing(Finding::where).thenComparing(Finding::kind))
            .toList(),
        List.copyOf(preconditions.values()),
        mismatches,
        certificates,
        Optional.empty(),
        complete,
        effort);
  }

  /**
   * A result in which some of the tests and findings are others.
   *
   * @param some which inputs they have
   * @param change gives a result that holds only those the same ones in the same order with other
   *     inputs
   */
  static StrategyResult replaced(
      StrategyResult all, Predicate<InputVector> some, UnaryOperator<StrategyResult> change) {
    StrategyResult part =
        change.apply(
            all.with(
                all.candidates().stream().filter(each -> some.test(each.inputs())).toList(),
                all.findings().stream().filter(each -> some.test(each.inputs())).toList(),
                all.mismatches()));
    Map<Integer, Candidate> newCandidates =
        part.candidates().stream().collect(Collectors.toMap(Candidate::number, each -> each));
    List<Finding> newFindings = new ArrayList<>();
    int next = 0;
    for (Finding each : all.findings()) {
      newFindings.add(some.test(each.inputs()) ? part.findings().get(next++) : each);
    }
    return all.with(
        all.candidates().stream()
            .map(each -> newCandidates.getOrDefault(each.number(), each))
            .toList(),
        newFindings,
        part.mismatches());
  }
}
