package org.farkas.app.project.module;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.project.function.Stage;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.ReplayMismatch;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.StrategyResult;
import org.jspecify.annotations.NullMarked;

/**
 * What is known of one function, after any number of passes.
 *
 * @param tests the fewest that cover what all found ones do, numbered from 0
 * @param verdicts of the targets that were searched for and not covered
 */
@NullMarked
record FunctionResult(
    List<Candidate> tests,
    List<Finding> findings,
    List<RequiredPrecondition> preconditions,
    List<ReplayMismatch> mismatches,
    List<Certificate> certificates,
    Map<Target, Verdict> verdicts,
    Progress progress) {
  static final FunctionResult NONE =
      new FunctionResult(
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          Map.of(),
          new Progress(0, false, false, false, EnumSet.allOf(Stage.class)));

  /**
   * How far the search has come.
   *
   * @param progressed whether the last pass decided a target
   * @param finished whether it is to get no further pass
   * @param stages those that have ended since the last pass; all if there was no pass
   */
  record Progress(
      int passes, boolean progressed, boolean finished, boolean foundWithZ3, Set<Stage> stages) {}

  void addProofsTo(Ledger ledger) {
    verdicts.forEach(
        (target, verdict) -> {
          if (verdict instanceof Verdict.Infeasible proof) {
            ledger.markInfeasible(target, proof.certificate(), proof.assumptions());
          }
        });
  }

  /**
   * The same without proofs of what its call sequences cover. Their earlier calls may reach a part
   * of a helper that the function itself cannot.
   *
   * @param scope without any credit
   */
  FunctionResult withoutProofsOfSequences(Ledger scope) {
    Ledger ledger = scope.fresh();
    tests.stream()
        .filter(test -> test.inputs().kind().isPrepared())
        .forEach(test -> test.creditTo(ledger));
    Map<Target, Verdict> kept = new HashMap<>(verdicts);
    Set<String> covered = new HashSet<>();
    verdicts.forEach(
        (target, verdict) -> {
          if (verdict instanceof Verdict.Infeasible && ledger.covered(target)) {
            kept.remove(target);
            covered.add(target.id());
          }
        });
    List<Certificate> left =
        certificates.stream()
            .map(each -> each.without(covered))
            .filter(each -> !each.claims().isEmpty())
            .toList();
    return covered.isEmpty() ? this : with(left, kept);
  }

  /** Whether a target is dead in all surroundings that a test can set up. */
  boolean isConditional(Target target) {
    return verdicts.get(target) instanceof Verdict.Open open
        && open.kind() == OpenReason.Kind.ASSUMPTION;
  }

  /** The same without the open verdicts that an earlier result does not have. */
  FunctionResult withoutNewOpenTargets(FunctionResult before) {
    Map<Target, Verdict> kept = new HashMap<>(verdicts);
    kept.values().removeIf(Verdict.Open.class::isInstance);
    before.verdicts.forEach(
        (target, verdict) -> {
          if (verdict instanceof Verdict.Open && verdicts.containsKey(target)) {
            kept.putIfAbsent(target, verdict);
          }
        });
    return with(certificates, kept);
  }

  /** The same with open targets in place of all infeasible ones. */
  FunctionResult withoutProofs(String reason) {
    Verdict open = new Verdict.Open(new OpenReason.NativeMismatch(reason), SourceSpan.UNKNOWN);
    Map<Target, Verdict> left = new HashMap<>(verdicts);
    left.replaceAll((_, verdict) -> verdict instanceof Verdict.Infeasible ? open : verdict);
    return with(List.of(), left);
  }

  FunctionResult withFinished(boolean finished) {
    return with(
        new Progress(
            progress.passes(),
            progress.progressed(),
            finished,
            progress.foundWithZ3(),
            progress.stages()));
  }

  FunctionResult withTests(List<Candidate> others) {
    return new FunctionResult(
        numbered(others), findings, preconditions, mismatches, certificates, verdicts, progress);
  }

  /** The same with the proofs of a later result, and nothing else of it. */
  FunctionResult withProofsOf(FunctionResult later) {
    Map<Target, Verdict> all = new HashMap<>(later.verdicts);
    all.entrySet()
        .removeIf(
            it -> it.getValue() instanceof Verdict.Open && !verdicts.containsKey(it.getKey()));
    return with(later.certificates, all)
        .with(
            new Progress(
                progress.passes(),
                progress.progressed(),
                progress.finished(),
                later.progress.foundWithZ3(),
                progress.stages()));
  }

  FunctionResult without(List<Finding> some) {
    List<Finding> left = findings.stream().filter(each -> !some.contains(each)).toList();
    return new FunctionResult(
        tests, left, preconditions, mismatches, certificates, verdicts, progress);
  }

  FunctionResult withStages(Set<Stage> stages) {
    return with(
        new Progress(
            progress.passes(),
            progress.progressed(),
            progress.finished(),
            progress.foundWithZ3(),
            stages));
  }

  FunctionResult with(List<Certificate> proofs, Map<Target, Verdict> others) {
    return new FunctionResult(tests, findings, preconditions, mismatches, proofs, others, progress);
  }

  private FunctionResult with(Progress other) {
    return new FunctionResult(
        tests, findings, preconditions, mismatches, certificates, verdicts, other);
  }

  StrategyResult asStrategyResult() {
    return StrategyResult.NONE
        .with(tests, findings, preconditions, mismatches)
        .withCertificates(certificates);
  }

  /** Whether a certificate has a claim about a target. */
  static boolean claims(Certificate certificate, Target target) {
    return certificate.claims().stream().anyMatch(it -> it.target().equals(target.id()));
  }

  /** Tests with the numbers of their places in the list. */
  static List<Candidate> numbered(List<Candidate> tests) {
    return IntStream.range(0, tests.size()).mapToObj(i -> tests.get(i).withNumber(i)).toList();
  }

  /** Both lists, with the first element of each key. */
  static <T> List<T> union(List<T> first, List<T> second, Function<T, String> key) {
    Set<String> seen = new HashSet<>();
    return Stream.concat(first.stream(), second.stream())
        .filter(each -> seen.add(key.apply(each)))
        .toList();
  }
}
