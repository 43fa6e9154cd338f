package org.farkas.strategy.refine;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.expr.Term;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.search.Blocker;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.VerdictAssumptions;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.search.reach.TargetReach;

/** The places of a graph on which verdicts depend, and the verdicts once they are excluded. */
final class Goals {
  private final UnitTask task;
  private final Confirmer confirmer;
  private final FlatUnit unit;
  private final Certificate.Method method;
  private final TargetReach reach;
  private final List<Target> claims = new ArrayList<>();
  private List<Assumption> assumptions = List.of();
  private SequencedSet<Place> wanted = new LinkedHashSet<>();
  private List<Target> wantedFor = List.of();

  Goals(UnitTask task, Confirmer confirmer, FlatUnit unit, Certificate.Method method) {
    this.task = task;
    this.confirmer = confirmer;
    this.unit = unit;
    this.method = method;
    this.reach = new TargetReach(task.module(), task.source());
  }

  /** Open labels, and places where ways are left from which one could be satisfied. */
  SequencedSet<Place> wanted() {
    List<Target> open = task.ledger().undecided();
    if (!open.equals(wantedFor)) {
      wantedFor = open;
      wanted = new LinkedHashSet<>();
      open.forEach(target -> wanted.add(new Place.Label(target)));
      open.forEach(target -> leftBefore(target).forEach(wanted::add));
    }
    return wanted;
  }

  /** The places where ways are left from which control may come to a target. */
  Stream<Place.Left> leftBefore(Target target) {
    return unit.graph().left().stream().filter(left -> reach.canSatisfy(left.blocker(), target));
  }

  /** Marks targets as infeasible whose labels are excluded, with all that is left before them. */
  void conclude(Predicate<Place> excluded) {
    for (Target target : task.ledger().undecided()) {
      if (excluded.test(new Place.Label(target))
          && !confirmer.holdsInReserve(target)
          && leftBefore(target).allMatch(excluded)) {
        if (claims.isEmpty()) {
          assumptions = VerdictAssumptions.of(task);
        }
        task.ledger().markInfeasible(target, id(), assumptions);
        claims.add(target);
      }
    }
  }

  private String id() {
    return method.label() + "-1";
  }

  /**
   * The certificate of all those verdicts, if there are any.
   *
   * @param invariant what holds at places
   */
  List<Certificate> certificates(Map<Place, List<Term>> invariant) {
    return claims.isEmpty()
        ? List.of()
        : List.of(
            task.certificate(
                id(), claims, new InvariantText(unit.words()).of(method, invariant), assumptions));
  }

  /** Gives a reason to the open targets that no other search has tried. */
  static void explain(UnitTask task, Function<Target, Blocker> reasons) {
    for (Target target : task.ledger().undecided()) {
      if (task.ledger().verdict(target) instanceof Verdict.Open open
          && open.kind() == OpenReason.Kind.NOT_TRIED) {
        Blocker reason = reasons.apply(target);
        task.ledger().markOpen(target, reason.reason(), reason.where());
      }
    }
  }
}
