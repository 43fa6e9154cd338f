package org.farkas.app.search;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.farkas.app.GenerateOptions;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.expr.Simplifier;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.testcase.InputVector;

/**
 * Searches a unit by one call, then by sequences of two calls, three, and so on, as long as
 * something is left that more calls may decide. Each length is a search of its own, over an account
 * of its own; what it covers is credited to the unit's ledger. What one call does not reach is
 * infeasible only where the inputs of one call range over every state ({@link KeptState}); that no
 * sequence of the allowed length reaches a target is shown by a certificate, which names the number
 * of calls, and leaves the target open: more calls may reach it.
 */
final class SequenceSearch implements Route {
  private final UnitEntries unit;

  /** How many calls a test may make. */
  private final int most;

  private final KeptState state;

  private SequenceSearch(UnitEntries unit, int most) {
    unit.calls(most, false); // fails if there is no such entry
    GenerateOptions options = unit.options();
    this.unit = unit;
    this.most = most;
    this.state =
        unit.units()
            .keptState(unit.function(), options.shapes(), options.precondition().isPresent());
  }

  static Optional<Route> open(UnitEntries unit) {
    int most = unit.counts().of(unit.function());
    return most > 1 ? Optional.of(new SequenceSearch(unit, most)) : Optional.empty();
  }

  @Override
  public StrategyResult search(UnitTask task, Next next) {
    Budget budget = task.budget();
    Gathered gathered = new Gathered(task.ledger());
    for (int calls = 2; calls <= most; calls++) {
      List<InputVector> stored = seeds(task, calls);
      if (!stored.isEmpty()) {
        Confirmer confirmer =
            Confirmer.of(withCalls(task, calls).with(gathered.account(), budget, stored));
        stored.forEach(confirmer::keep);
        gathered.add(confirmer);
      }
    }
    boolean complete = true;
    int last = last();
    for (int calls = 1; calls <= last; calls++) {
      Ledger own = gathered.account();
      boolean left = !own.undecided().isEmpty();
      if (calls > 1 && (!left || budget.exhausted())) {
        complete &= !left;
        gathered.lookForFaults(withCalls(task, last), next);
        break;
      }
      List<InputVector> seeds = calls == 1 ? seeds(task, 1) : List.of();
      StrategyResult found =
          next.search(withCalls(task, calls).with(own, slice(budget, calls), seeds));
      complete = found.complete();
      gathered.add(found);
      String note = "within " + calls + " calls";
      gathered.addReasons(
          own, calls == 1 ? UnaryOperator.identity() : reason -> reason.withContext(note));
      settle(task.ledger(), own, calls, found.certificates()).forEach(gathered::add);
    }
    return gathered.result(complete);
  }

  /** The length of the longest sequences that are searched. */
  private int last() {
    return state.matters() ? most : 1;
  }

  private UnitTask withCalls(UnitTask task, int calls) {
    return calls == 1 ? task : task.with(unit.calls(calls, UnitEntries.withValues(task)));
  }

  private static List<InputVector> seeds(UnitTask task, int calls) {
    return task.seeds().stream().filter(each -> calls(each) == calls).toList();
  }

  /** Half of the time is for one call, and what is left is for the others in equal parts. */
  private Budget slice(Budget budget, int calls) {
    long left = budget.remainingMillis();
    int last = last();
    return budget.slice(
        calls == last ? left : calls == 1 ? left / 2 : Math.max(1, left / (last - calls + 1)));
  }

  /**
   * Says in the unit's ledger what the proofs about sequences of one length show, and returns the
   * certificates that it names.
   */
  private List<Certificate> settle(Ledger ledger, Ledger own, int calls, List<Certificate> shown) {
    Set<String> used = new HashSet<>();
    Map<Target, Verdict.Infeasible> proofs = Gathered.proofs(own);
    proofs.keySet().removeIf(target -> !(ledger.verdict(target) instanceof Verdict.Open));
    proofs.forEach(
        (target, proof) -> {
          String id = id(proof.certificate(), calls);
          if (calls == 1 && !state.beyondInputs()) {
            used.add(proof.certificate());
            ledger.markInfeasible(target, id, proof.assumptions());
          } else if (calls == last()) {
            used.add(proof.certificate());
            ledger.markOpen(
                target,
                new OpenReason.OtherBound(
                        "%s (certificate %s); more calls, or other code between the calls, may reach it"
                            .formatted(notReachedBy(calls), id))
                    .withRemedy(Remedy.Kind.CALLS),
                SourceSpan.UNKNOWN);
          } else {
            ledger.markOpen(
                target,
                new OpenReason.OutOfBudget(
                    "%s; time ran out before %d were tried".formatted(notReachedBy(calls), most)),
                SourceSpan.UNKNOWN);
          }
        });
    return shown.stream()
        .filter(each -> used.contains(each.id()))
        .map(each -> each.withId(id(each.id(), calls)))
        .toList();
  }

  private static String notReachedBy(int calls) {
    return calls == 1
        ? "one call does not reach it"
        : "no sequence of at most %d calls reaches it".formatted(calls);
  }

  private static String id(String certificate, int calls) {
    return calls == 1 ? certificate : certificate + "-of-%d-calls".formatted(calls);
  }

  @Override
  public StrategyResult simplify(UnitTask task, StrategyResult found, Simplifier next) {
    Set<Integer> lengths = new TreeSet<>();
    found.inputs().forEach(each -> lengths.add(calls(each)));
    StrategyResult result = found;
    for (int calls : lengths) {
      UnitTask own = withCalls(task, calls).with(Route.share(task.budget(), 1, lengths.size()));
      result = next.simplify(own, result, inputs -> calls(inputs) == calls);
    }
    return result;
  }

  private static int calls(InputVector inputs) {
    return inputs.kind().calls();
  }
}
