package org.farkas.search;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.ir.CodePoint;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.testcase.StubNames;
import org.farkas.trace.ConditionOutcome;

/**
 * A place where a search stopped without knowing what lies behind: as long as a target can be
 * reached from there, it is not infeasible.
 *
 * @param stack where the state stood, innermost frame last; empty if everything lies behind it
 * @param evaluated what the conditions gave so far of decisions that were being evaluated there;
 *     absent if that is not known
 * @param assumption the guess that made it stop, if growing the guess could help
 */
public record Blocker(
    List<CodePoint> stack,
    Optional<Set<ConditionOutcome>> evaluated,
    OpenReason reason,
    SourceSpan where,
    Optional<Assumption> assumption) {
  private static final Blocker UNCONFIRMED =
      everywhere(
          new OpenReason.UndefinedBehaviour(
              "reached only after undefined behaviour, or by a run that the real program did not"
                  + " confirm"));

  public Blocker {
    stack = List.copyOf(stack);
    evaluated = evaluated.map(Set::copyOf);
  }

  /** A blocker about whose decisions under way nothing is known. */
  public Blocker(
      List<CodePoint> stack, OpenReason reason, SourceSpan where, Optional<Assumption> assumption) {
    this(stack, Optional.empty(), reason, where, assumption);
  }

  /** A blocker that no larger guess lifts. */
  public Blocker(List<CodePoint> stack, OpenReason reason, SourceSpan where) {
    this(stack, reason, where, Optional.empty());
  }

  /** Why a target that a path should reach has no native run that does. */
  public static Blocker notConfirmed(Collection<PathConstraint> path) {
    return path.stream()
        .flatMap(constraint -> constraint.assumption().stream())
        .filter(Assumption::isApproximation)
        .findFirst()
        .map(each -> everywhere(approximation(each)))
        .orElse(UNCONFIRMED);
  }

  private static OpenReason approximation(Assumption assumption) {
    OpenReason reason = new OpenReason.Approximation(assumption.detail());
    if (assumption.kind() == Assumption.Kind.STUB_OUTPUT) {
      return reason.withRemedy(Remedy.ofStub(StubNames.nameForUser(assumption.subject())));
    }
    return assumption.kind() == Assumption.Kind.ADDRESS
        ? reason.withRemedy(Remedy.Kind.NONE)
        : reason;
  }

  /** A blocker that a larger guess may lift. */
  public static Blocker ofGuess(List<CodePoint> stack, Assumption guess, SourceSpan where) {
    return new Blocker(stack, new OpenReason.InputBound(guess), where, Optional.of(guess));
  }

  public String text() {
    return reason.text();
  }

  /** One that has no place in the code. */
  public static Blocker everywhere(OpenReason reason) {
    return new Blocker(List.of(), reason, SourceSpan.UNKNOWN);
  }
}
