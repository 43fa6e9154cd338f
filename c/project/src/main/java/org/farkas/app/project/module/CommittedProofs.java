package org.farkas.app.project.module;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.certify.ProofAdmission;
import org.farkas.app.search.Strategies;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.ProofHint;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.job.Work;
import org.farkas.job.project.SuitePolicy;
import org.farkas.search.StrategyResult;
import org.farkas.source.AnyState;
import org.jspecify.annotations.NullMarked;

/**
 * Has the checker confirm the proofs in the record of one function, and gives the lines for the
 * next record. All limits count work, so neither a budget nor the machine's load changes a verdict.
 */
@NullMarked
final class CommittedProofs {
  /** The largest limit for the checker in {@code check}. Only a hard proof gets that far. */
  private static final long MOST_CHECK_MILLIS = 96_000;

  /** The same in {@code generate}, which goes on to search for what is left. */
  private static final long MOST_GENERATE_MILLIS = 24_000;

  private final OpenModule module;
  private final String function;
  private final Ledger scope;
  private final SuitePolicy policy;
  private final Budget whole;

  /**
   * Prepares the work.
   *
   * @param scope the targets of the function, without any credit
   */
  CommittedProofs(
      OpenModule module, String function, Ledger scope, SuitePolicy policy, Budget whole) {
    this.module = module;
    this.function = function;
    this.scope = scope;
    this.policy = policy;
    this.whole = whole;
  }

  /**
   * Adds the committed proofs that still hold. They replace other cached proofs of their targets,
   * so that the record does not change with the machine that runs {@code generate}.
   *
   * @param uncovered the targets that no test covers
   */
  FunctionResult addedTo(FunctionResult before, Predicate<Target> uncovered) {
    List<ProofHint> cached = hints(before, _ -> true);
    FunctionResult result = before;
    for (ProofHint hint : module.suite().proofsOf(function)) {
      if (!cached.contains(hint)) {
        Set<String> keys = Set.copyOf(hint.targets());
        List<Target> claimed =
            scope.targets().stream()
                .filter(it -> keys.contains(module.key(it)) && uncovered.test(it))
                .filter(it -> policy.searches(it.where().line()))
                .toList();
        result = claimed.isEmpty() ? result : confirmed(result, hint, scope.only(claimed));
      }
    }
    return result;
  }

  private FunctionResult confirmed(FunctionResult before, ProofHint hint, Ledger ledger) {
    GenerateOptions options = module.options.of(function);
    long mostMillis = policy.checks() ? MOST_CHECK_MILLIS : MOST_GENERATE_MILLIS;
    try {
      StrategyResult admitted =
          ProofAdmission.ofCommittedProofs(
                  module.engine, options, module.provesOwnCallsOnly(function), whole, mostMillis)
              .admitted(claims(hint, ledger, options), ledger, 0);
      FunctionResult merged =
          PassMerge.of(before, admitted, scope, ledger, before.tests(), PassMerge.Kind.EXTRA);
      // A proof that fails must not keep the search from the targets that it has claimed.
      return policy.checks() ? merged : merged.withoutNewOpenTargets(before);
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() != Category.USER) {
        throw e;
      }
      DebugLog.failure("a committed proof of " + function + " is malformed", e);
      return before;
    }
  }

  private StrategyResult claims(ProofHint hint, Ledger ledger, GenerateOptions options) {
    Budget budget = whole.ofWork(MOST_CHECK_MILLIS);
    if (hint.entry().equals(AnyState.nameOf(function))) {
      return module.engine.hasAnyState(function)
          ? module.engine.proveForAnyState(
              function, Strategies.repeating(hint), ledger, budget, module.progress(function))
          : StrategyResult.NONE;
    }
    Work work = options.work().ofPass(options.work().seed(), 1, Minimisation.GREEDY);
    UnitEngine.Task task =
        new UnitEngine.Task(
            function,
            ledger,
            options.with(Strategies.repeating(hint)).withWork(work),
            budget,
            module.progress(function));
    return module.engine.search(task.then(UnitEngine.Simplification.later(budget))).result();
  }

  /** The targets that the committed proofs claim. */
  List<Target> claimed() {
    Set<String> keys =
        module.suite().proofsOf(function).stream()
            .flatMap(it -> it.targets().stream())
            .collect(Collectors.toSet());
    return scope.targets().stream()
        .filter(it -> keys.contains(module.key(it)) && policy.searches(it.where().line()))
        .toList();
  }

  /**
   * What to commit of the proofs in a result.
   *
   * @param needed a proof is left out unless this holds for one of its targets
   */
  List<ProofHint> hints(FunctionResult result, Predicate<Target> needed) {
    Map<String, List<Target>> byCertificate =
        result.verdicts().entrySet().stream()
            .filter(it -> it.getValue() instanceof Verdict.Infeasible)
            .collect(
                Collectors.groupingBy(
                    it -> ((Verdict.Infeasible) it.getValue()).certificate(),
                    Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    return result.certificates().stream()
        .filter(it -> byCertificate.getOrDefault(it.id(), List.of()).stream().anyMatch(needed))
        .map(it -> hint(it, byCertificate.getOrDefault(it.id(), List.of())))
        .toList();
  }

  private ProofHint hint(Certificate certificate, List<Target> targets) {
    return new ProofHint(
        certificate.function(), targets.stream().map(module::key).toList(), certificate.argument());
  }
}
