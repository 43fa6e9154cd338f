package org.farkas.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.model.OpenReason;
import org.farkas.model.Probe;
import org.farkas.schedule.RefinementCounts;
import org.farkas.source.marks.Postcondition;
import org.farkas.testcase.InputVector;

/**
 * What a strategy hands back beside the ledger.
 *
 * @param candidates by their numbers in the ledger
 * @param paths how many paths there are, if they were to be counted
 * @param refinement what a refinement did, if there was one
 * @param complete whether the search space was exhausted
 */
public record StrategyResult(
    List<Candidate> candidates,
    List<Finding> findings,
    List<RequiredPrecondition> requiredPreconditions,
    List<ReplayMismatch> mismatches,
    List<Certificate> certificates,
    Optional<PathCounts> paths,
    Optional<RefinementCounts> refinement,
    boolean complete,
    Effort effort) {
  /** Nothing was found, at no cost. */
  public static final StrategyResult NONE =
      new StrategyResult(
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          Optional.empty(),
          false,
          new Effort(0, 0, 0, 0, 0));

  public StrategyResult {
    candidates = List.copyOf(candidates);
    findings = List.copyOf(findings);
    requiredPreconditions = List.copyOf(requiredPreconditions);
    mismatches = List.copyOf(mismatches);
    certificates = List.copyOf(certificates);
  }

  /** The result of a search that refines no model. */
  public StrategyResult(
      List<Candidate> candidates,
      List<Finding> findings,
      List<RequiredPrecondition> requiredPreconditions,
      List<ReplayMismatch> mismatches,
      List<Certificate> certificates,
      Optional<PathCounts> paths,
      boolean complete,
      Effort effort) {
    this(
        candidates,
        findings,
        requiredPreconditions,
        mismatches,
        certificates,
        paths,
        Optional.empty(),
        complete,
        effort);
  }

  /** The inputs of the tests and the findings. */
  public Stream<InputVector> inputs() {
    return Stream.concat(
        candidates.stream().map(Candidate::inputs), findings.stream().map(Finding::inputs));
  }

  /** The same with other inputs for what was found. */
  public StrategyResult with(
      List<Candidate> newCandidates,
      List<Finding> newFindings,
      List<ReplayMismatch> newMismatches) {
    return with(newCandidates, newFindings, requiredPreconditions, newMismatches);
  }

  /** The same with other tests and faults. */
  public StrategyResult with(
      List<Candidate> newCandidates,
      List<Finding> newFindings,
      List<RequiredPrecondition> newPreconditions,
      List<ReplayMismatch> newMismatches) {
    return new StrategyResult(
        newCandidates,
        newFindings,
        newPreconditions,
        newMismatches,
        certificates,
        paths,
        refinement,
        complete,
        effort);
  }

  /**
   * The same, but without proofs if any native run went otherwise than predicted: proofs are about
   * the IR, which is then not the program that the user runs.
   *
   * @param ledger in which the proved targets are open again then
   */
  public StrategyResult withoutDoubtfulProofs(Ledger ledger) {
    if (mismatches.isEmpty()) {
      return withoutUnfoundedProofs(ledger);
    }
    return withoutProofs(
        ledger,
        new OpenReason.NativeMismatch(
            "its proof was discarded, because a native run differed from the predicted run"));
  }

  /** The same without proofs; the proved targets are open again in the ledger. */
  public StrategyResult withoutProofs(Ledger ledger, OpenReason reason) {
    ledger.withdrawProofs(_ -> true, reason);
    return withCertificates(List.of());
  }

  /** A probe that runs cannot reach proves nothing if the program can meet its objective anyway. */
  private StrategyResult withoutUnfoundedProofs(Ledger ledger) {
    Optional<OpenReason> faultyCheck =
        findings.stream()
            .filter(each -> each.kind().equals(Postcondition.VIOLATED))
            .findFirst()
            .map(each -> new OpenReason.UndefinedBehaviour(each.message()));
    Map<String, OpenReason> reasons = new HashMap<>();
    for (Target target : ledger.targets()) {
      ProbeCriterion.probeOf(ledger.source(), target)
          .flatMap(Probe::obstacle)
          .<OpenReason>map(OpenReason.Unsupported::new)
          .or(() -> faultyCheck.filter(_ -> target.kind() == Target.Kind.POSTCONDITION))
          .ifPresent(reason -> reasons.put(target.id(), reason));
    }
    Set.copyOf(reasons.values())
        .forEach(
            reason -> ledger.withdrawProofs(each -> reason.equals(reasons.get(each.id())), reason));
    return reasons.isEmpty()
        ? this
        : withCertificates(
            certificates.stream()
                .map(each -> each.without(reasons.keySet()))
                .filter(each -> !each.claims().isEmpty())
                .toList());
  }

  /** The same with the cost of an earlier search, whose tests were the seeds of this one. */
  public StrategyResult after(StrategyResult earlier) {
    return new StrategyResult(
        candidates,
        findings,
        requiredPreconditions,
        mismatches,
        certificates,
        paths,
        refinement,
        complete,
        effort.plus(earlier.effort()));
  }

  /** The same with the effort and the counts of a search added to its own. */
  public StrategyResult withFiguresOf(StrategyResult search) {
    return new StrategyResult(
        candidates,
        findings,
        requiredPreconditions,
        mismatches,
        certificates,
        search.paths.or(() -> paths),
        search.refinement.or(() -> refinement),
        complete,
        effort.plus(search.effort));
  }

  /** The same with other certificates. */
  public StrategyResult withCertificates(List<Certificate> others) {
    return new StrategyResult(
        candidates,
        findings,
        requiredPreconditions,
        mismatches,
        others,
        paths,
        refinement,
        complete,
        effort);
  }

  /**
   * Numbers of paths over the layout that was explored.
   *
   * @param feasible paths followed to the end of the program
   * @param infeasible sides of branches that were refuted
   */
  public record PathCounts(long feasible, long infeasible) {}
}
