package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Label;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.model.RunFault;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.ReplayMismatch;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.StrategyResult;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds what one pass found to a function's result. */
@NullMarked
final class PassMerge {
  private static final Verdict ONLY_SWEPT =
      new Verdict.Open(
          new OpenReason.OutOfBudget(
              "time ran out after a short search; try a larger --total-budget"),
          SourceSpan.UNKNOWN);

  /** What a search says about the targets that it leaves open. */
  enum Kind {
    /** They were tried, but no solver has seen them. */
    SWEEP,
    PASS,
    /** Nothing: it was interrupted, or had another aim. */
    EXTRA
  }

  private PassMerge() {}

  /**
   * Merges.
   *
   * @param scope all targets of the function, without any credit
   * @param ledger of the pass
   * @param tests chosen among the old and the new ones
   */
  static FunctionResult of(
      FunctionResult before,
      StrategyResult found,
      Ledger scope,
      Ledger ledger,
      List<Candidate> tests,
      Kind kind) {
    boolean interrupted = kind == Kind.EXTRA;
    boolean complete = kind == Kind.PASS && found.complete();
    FunctionResult.Progress progress = before.progress();
    // Certificates are numbered within a pass, and an untried target may add a first pass later.
    List<Certificate> kept = interrupted ? before.certificates() : withoutBounded(before);
    Set<String> taken = kept.stream().map(Certificate::id).collect(Collectors.toSet());
    boolean clash = found.certificates().stream().anyMatch(each -> taken.contains(each.id()));
    String prefix = clash ? "more" + taken.size() + "-" : "";
    Map<Target, Verdict> verdicts = new HashMap<>(before.verdicts());
    Set<String> used = new HashSet<>();
    Set<Integer> faulting =
        found.candidates().stream()
            .filter(each -> !each.clean())
            .map(Candidate::number)
            .collect(Collectors.toSet());
    // More time would not help these, and their own reasons say more.
    Set<Integer> unsupported =
        found.candidates().stream()
            .filter(
                each ->
                    each.fault().filter(it -> it.kind() == RunFault.Kind.UNSUPPORTED).isPresent())
            .map(Candidate::number)
            .collect(Collectors.toSet());
    boolean progressed = false;
    for (Target target : ledger.targets()) {
      switch (ledger.verdict(target)) {
        case Verdict.Covered covered when faulting.containsAll(covered.tests()) -> {
          boolean early =
              !interrupted
                  && !complete
                  && !unsupported.containsAll(covered.tests())
                  && !isEvaluated(target, scope, tests);
          OpenReason reason =
              early
                  ? new OpenReason.OutOfBudget("only a test that faults was found in the time")
                  : new OpenReason.UndefinedBehaviour("only a test that faults reaches it");
          if (!interrupted || !lacksTime(verdicts.get(target))) {
            verdicts.put(target, new Verdict.Open(reason, SourceSpan.UNKNOWN));
          }
        }
        case Verdict.Covered _ -> {
          verdicts.remove(target);
          progressed = true;
        }
        case Verdict.Infeasible proof -> {
          verdicts.put(
              target, new Verdict.Infeasible(prefix + proof.certificate(), proof.assumptions()));
          used.add(proof.certificate());
          progressed = true;
        }
        case Verdict.Open open -> {
          if (!interrupted || open.kind() == OpenReason.Kind.ASSUMPTION) {
            verdicts.put(target, kind == Kind.SWEEP && open.lacksCause() ? ONLY_SWEPT : open);
          }
        }
      }
    }
    List<Certificate> certificates = new ArrayList<>(kept);
    for (Certificate each : found.certificates()) {
      if (used.contains(each.id())) {
        certificates.add(each.withId(prefix + each.id()));
      } else if (!interrupted && !taken.contains(each.id()) && leavesOpen(each, ledger)) {
        certificates.add(each);
      }
    }
    FunctionResult merged =
        new FunctionResult(
            FunctionResult.numbered(tests),
            Finding.distinct(
                Stream.concat(before.findings().stream(), found.findings().stream()).toList()),
            FunctionResult.union(
                before.preconditions(), found.requiredPreconditions(), RequiredPrecondition::key),
            FunctionResult.union(before.mismatches(), found.mismatches(), ReplayMismatch::message),
            certificates,
            verdicts,
            new FunctionResult.Progress(
                progress.passes() + (kind == Kind.PASS ? 1 : 0),
                interrupted ? progress.progressed() : progressed,
                interrupted ? progress.finished() : complete,
                progress.foundWithZ3() || found.effort().refutedByFallback(),
                progress.stages()));
    return merged.mismatches().isEmpty()
        ? merged
        : merged.withoutProofs(
            "its proof was discarded, because a native run differed from the predicted run");
  }

  /** Whether a certificate only shows that a limited number of calls does not reach its targets. */
  private static boolean leavesOpen(Certificate certificate, Ledger ledger) {
    return ledger.targets().stream()
        .filter(it -> ledger.verdict(it) instanceof Verdict.Open)
        .anyMatch(it -> FunctionResult.claims(certificate, it));
  }

  /** Each pass gives the open targets new reasons, so only the proofs of infeasibility stay. */
  private static List<Certificate> withoutBounded(FunctionResult result) {
    Set<String> proofs = new HashSet<>();
    for (Verdict verdict : result.verdicts().values()) {
      if (verdict instanceof Verdict.Infeasible proof) {
        proofs.add(proof.certificate());
      }
    }
    return result.certificates().stream().filter(it -> proofs.contains(it.id())).toList();
  }

  /**
   * Whether a passing test gets to the place of a target and takes another outcome. Its own outcome
   * then probably leads to the fault, like a call of {@code abort}, and more time would not help.
   */
  private static boolean isEvaluated(Target target, Ledger scope, List<Candidate> tests) {
    return tests.stream()
        .filter(Candidate::clean)
        .flatMap(test -> scope.preview(test.usable()).newlyCovered().stream())
        .anyMatch(other -> isAlternative(other, target));
  }

  private static boolean isAlternative(Target one, Target other) {
    if (one.label() instanceof Label.SwitchCase first
        && other.label() instanceof Label.SwitchCase second) {
      return first.switchId() == second.switchId();
    }
    return one.where().equals(other.where());
  }

  static boolean lacksTime(@Nullable Verdict verdict) {
    return verdict instanceof Verdict.Open open && open.kind() == OpenReason.Kind.BUDGET;
  }

  /** The result of a function that cannot be searched further. */
  static FunctionResult givenUp(FunctionResult before, List<Target> open, OpenReason reason) {
    Map<Target, Verdict> verdicts = new HashMap<>(before.verdicts());
    open.forEach(target -> verdicts.put(target, new Verdict.Open(reason, SourceSpan.UNKNOWN)));
    return before.with(before.certificates(), verdicts).withFinished(true);
  }

  /** The result of a function whose search ends with time left. */
  static FunctionResult stalled(FunctionResult before) {
    Verdict stalled =
        new Verdict.Open(
            new OpenReason.OtherBound(
                "the search made no more progress; try --samples or a longer --budget"),
            SourceSpan.UNKNOWN);
    Map<Target, Verdict> verdicts = new HashMap<>(before.verdicts());
    verdicts.replaceAll((_, it) -> lacksTime(it) ? stalled : it);
    return before.with(before.certificates(), verdicts);
  }
}
