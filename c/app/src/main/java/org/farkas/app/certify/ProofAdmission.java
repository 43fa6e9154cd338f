package org.farkas.app.certify;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.CheckedProgram;
import org.farkas.app.GenerateOptions;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.NamedAssumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.proof.BuildCheck;
import org.farkas.proof.ExcludedEffects;
import org.farkas.search.StrategyResult;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which proofs count. The provers explore the surroundings that a test can set up, so their
 * certificates are only candidates. A claim counts if the checker confirms it in any legal
 * surroundings, or in those that the user's {@code assume:} allows. Other targets are open again.
 *
 * @param ownCallsOnly see {@link Surroundings#ownCallsOnly}
 * @param whole tells whether the user has interrupted; a check may outlast it
 * @param leastMillis the time that a check gets after a shorter search
 * @param mostMillis if present, limits count work, and grow up to this while the checker needs more
 */
@NullMarked
public record ProofAdmission(
    CheckedProgram engine,
    GenerateOptions options,
    boolean ownCallsOnly,
    Budget whole,
    long leastMillis,
    OptionalLong mostMillis) {
  /** The usual least time of a check. */
  public static final long LEAST_MILLIS = 6_000;

  private static final int GROWTH = 4;

  /** The checker's shortest attempt gets this part of a limit. */
  private static final int ATTEMPTS_PER_LIMIT = 64;

  /** For the proofs of a search. */
  public ProofAdmission(
      CheckedProgram engine,
      GenerateOptions options,
      boolean ownCallsOnly,
      Budget whole,
      long leastMillis) {
    this(engine, options, ownCallsOnly, whole, leastMillis, OptionalLong.empty());
  }

  /** For the proofs that a project has committed, which every machine must judge alike. */
  public static ProofAdmission ofCommittedProofs(
      CheckedProgram engine,
      GenerateOptions options,
      boolean ownCallsOnly,
      Budget whole,
      long mostMillis) {
    return new ProofAdmission(
        engine, options, ownCallsOnly, whole, LEAST_MILLIS, OptionalLong.of(mostMillis));
  }

  /** Returns the result with the checked certificates, and corrects the ledger. */
  public StrategyResult admitted(StrategyResult searched, Ledger ledger, long searchMillis) {
    StrategyResult found = searched.withoutDoubtfulProofs(ledger);
    return found.withCertificates(
        admitted(found.certificates(), ledger, found.effort().refutedByFallback(), searchMillis));
  }

  /**
   * Returns the checked certificates, and corrects the ledger.
   *
   * @param searchMillis the time that the search had; a check gets as much
   */
  public List<Certificate> admitted(
      List<Certificate> certificates, Ledger ledger, boolean foundWithZ3, long searchMillis) {
    List<Certificate> admitted = new ArrayList<>();
    for (Certificate each : certificates) {
      if (each.checked().isPresent()) {
        admitted.add(each);
      } else {
        boolean counts = options.work().deterministic() || mostMillis.isPresent();
        CheckingSolver solver = CheckingSolver.byDefault(foundWithZ3, counts, whole);
        admitted.addAll(checked(each, ledger, solver, Math.max(leastMillis, searchMillis)));
      }
    }
    Set<String> confirmed = new HashSet<>();
    admitted.forEach(each -> each.claims().forEach(claim -> confirmed.add(claim.target())));
    ledger.withdrawProofs(
        target -> !confirmed.contains(target.id()),
        OpenReason.unconfirmed("there is no certificate"));
    return admitted;
  }

  private List<Certificate> checked(
      Certificate candidate, Ledger ledger, CheckingSolver solver, long millis) {
    Set<String> ids =
        candidate.claims().stream().map(Certificate.Claim::target).collect(Collectors.toSet());
    List<Target> claimed =
        ledger.targets().stream()
            .filter(each -> ids.contains(each.id()))
            .filter(
                each ->
                    ledger.verdict(each) instanceof Verdict.Infeasible proof
                        ? proof.certificate().equals(candidate.id())
                        : !ledger.covered(each))
            .toList();
    if (claimed.isEmpty()) {
      return List.of();
    }
    ClaimsCheck check =
        new ClaimsCheck(engine, candidate, options.shapes(), options.precondition(), solver, whole);
    NeededAssumptions needed = neededAssumptions(check, claimed, solver, millis);
    List<Certificate> results = new ArrayList<>();
    Set<Target> unconfirmed = new LinkedHashSet<>(claimed);
    needed
        .groups()
        .forEach(
            (assumptions, targets) -> {
              List<NamedAssumption> missing =
                  assumptions.stream().filter(each -> reason(each).isEmpty()).toList();
              if (!missing.isEmpty()) {
                ExcludedEffects effects = new ExcludedEffects(check.unit());
                targets.forEach(it -> reopen(ledger, it, conditional(missing, effects, it)));
              } else if (assumptions.isEmpty() || needed.confirms(targets, assumptions)) {
                String suffix = assumptions.isEmpty() ? "" : "-assumed-" + (results.size() + 1);
                Certificate result =
                    narrowed(candidate, targets, assumptions, solver)
                        .withId(candidate.id() + suffix);
                // A claim about a bounded number of calls leaves its target open.
                targets.stream()
                    .filter(it -> ledger.verdict(it) instanceof Verdict.Infeasible)
                    .forEach(it -> ledger.markInfeasible(it, result.id(), result.assumptions()));
                results.add(result);
              } else {
                return;
              }
              targets.forEach(unconfirmed::remove);
            });
    unconfirmed.forEach(
        each -> reopen(ledger, each, refusal(candidate, check, needed.whyNot(each))));
    return results;
  }

  private static OpenReason conditional(
      List<NamedAssumption> missing, ExcludedEffects effects, Target target) {
    return new OpenReason.Conditional(
        missing, missing.stream().map(each -> effects.of(each, target)).distinct().toList());
  }

  /** Checks the claims, and again with a larger limit if the last one may have been too small. */
  private NeededAssumptions neededAssumptions(
      ClaimsCheck check, List<Target> claimed, CheckingSolver solver, long millis) {
    Predicate<NamedAssumption> isAccepted = each -> reason(each).isPresent();
    long startNanos = solver.nanoTime();
    NeededAssumptions needed = new NeededAssumptions(check, solver, ownCallsOnly, millis);
    long confirmed =
        needed.of(claimed, isAccepted).entrySet().stream()
            .filter(group -> group.getKey().stream().allMatch(isAccepted))
            .mapToLong(group -> group.getValue().size())
            .sum();
    boolean mayLackWork =
        (solver.nanoTime() - startNanos) / 1_000_000 >= millis / ATTEMPTS_PER_LIMIT;
    return confirmed < claimed.size() && mayLackWork && GROWTH * millis <= mostMillis.orElse(0)
        ? neededAssumptions(check, claimed, solver, GROWTH * millis)
        : needed;
  }

  private static void reopen(Ledger ledger, Target target, OpenReason reason) {
    if (ledger.verdict(target) instanceof Verdict.Infeasible) {
      ledger.withdrawProofs(target::equals, reason);
    } else {
      OpenReason more =
          new OpenReason.OtherBound("more calls, or other code between the calls, may reach it");
      ledger.markOpen(target, more.withRemedy(Remedy.Kind.CALLS), SourceSpan.UNKNOWN);
    }
  }

  private Optional<String> reason(NamedAssumption assumption) {
    return options.contract().assumed().reason(assumption);
  }

  private OpenReason refusal(Certificate candidate, ClaimsCheck check, String why) {
    if (whole.cancelled()) {
      return new OpenReason.OutOfBudget("the run was interrupted before its proof was checked");
    }
    Optional<String> doubt = new BuildCheck(check.unit()).doubt();
    if (doubt.isPresent()) {
      return new OpenReason.Approximation("unreachable on this machine, but " + doubt.get())
          .withRemedy(Remedy.Kind.TARGET);
    }
    return ListedSurroundings.unaccepted(candidate, engine.source())
        ? new OpenReason.Unconfirmed(
            "a prover calls it infeasible under assumptions about other code, but the check fails"
                + " even with them: "
                + why)
        : OpenReason.unconfirmed(why);
  }

  private Certificate narrowed(
      Certificate candidate,
      List<Target> targets,
      Set<NamedAssumption> accepted,
      CheckingSolver solver) {
    return new Certificate(
        candidate.id(),
        candidate.file(),
        candidate.function(),
        targets.stream().map(Certificate.Claim::of).toList(),
        candidate.argument(),
        Stream.concat(
                candidate.assumptions().stream()
                    .filter(each -> !ListedSurroundings.needsAcceptance(each, engine.source())),
                accepted.stream().map(each -> each.accepted(reason(each).orElseThrow())))
            .toList(),
        Optional.of(new Certificate.Checked(solver.name(), ownCallsOnly)));
  }
}
