package org.farkas.strategy.rows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.UniqueCausePairing;
import org.farkas.criteria.pairs.Coupling;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.search.Candidate;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.DecisionSite;
import org.farkas.search.concolic.DecisionSites;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;

/**
 * Explains missing unique-cause pairs by coupled conditions (Chilenski and Miller, 1994).
 *
 * <p>It takes the terms of the conditions from a few tests that reach the decision. A coupling is
 * reported only if those terms rule out a pair on every one of these paths. That is an explanation
 * and changes no verdict.
 */
@NullMarked
public final class CouplingAnalysis {
  private CouplingAnalysis() {}

  /** Records the couplings in the ledger, for the decisions that have MC/DC targets. */
  public static void run(UnitTask task, List<Candidate> tests, Budget budget) {
    Ledger ledger = task.ledger();
    Map<Integer, List<DecisionRow>> rows =
        ledger.rows().keySet().stream().collect(Collectors.groupingBy(DecisionRow::decision));
    try (DecisionSites sites = new DecisionSites(task, new SolverStatistics())) {
      for (Decision decision : withMcdcTargets(ledger)) {
        List<DecisionRow> seen = rows.getOrDefault(decision.id(), List.of());
        List<Integer> missing =
            IntStream.range(0, decision.conditions().size())
                .filter(position -> new UniqueCausePairing().pair(seen, position).isEmpty())
                .boxed()
                .toList();
        if (!missing.isEmpty() && !budget.exhausted()) {
          List<PairFormula> formulas =
              sites.of(decision, tests, budget).stream()
                  .map(site -> formula(site, decision, budget))
                  .toList();
          for (int position : missing) {
            coupling(task.source(), decision, position, formulas, budget)
                .ifPresent(found -> ledger.markCoupled(decision.conditions().get(position), found));
          }
        }
      }
    }
  }

  private static List<Decision> withMcdcTargets(Ledger ledger) {
    SortedSet<Integer> ids = new TreeSet<>();
    ledger.pairs().forEach(pair -> ids.add(pair.decision()));
    for (Target target : ledger.items()) {
      if (target.label() instanceof Label.ConditionOutcome label && label.unmasked()) {
        ids.add(ledger.source().conditions().get(label.condition()).decision());
      }
    }
    return ids.stream()
        .map(ledger.source().decisions()::get)
        .filter(each -> each.conditions().size() > 1)
        .toList();
  }

  /** Runs the site until it knows the terms of all conditions that can be evaluated there. */
  private static PairFormula formula(DecisionSite site, Decision decision, Budget budget) {
    for (int i = 0; i < decision.conditions().size(); i++) {
      if (site.term(i).isEmpty()) {
        site.reach(new Label.ConditionOutcome(decision.conditions().get(i), true, false), budget);
      }
    }
    return new PairFormula(site, decision);
  }

  private static Optional<Coupling> coupling(
      DecisionModel source,
      Decision decision,
      int position,
      List<PairFormula> formulas,
      Budget budget) {
    // A path on which some conditions cannot be evaluated says less.
    int most = formulas.stream().mapToInt(PairFormula::knownTerms).max().orElse(0);
    Optional<Coupling> result = Optional.empty();
    for (PairFormula formula :
        formulas.stream().filter(each -> each.knownTerms() == most).toList()) {
      Optional<List<Integer>> preventing = formula.preventing(position, budget);
      if (preventing.isEmpty() || budget.exhausted()) {
        return Optional.empty();
      }
      // One condition alone prevents a pair by being constant on this path, which is no coupling.
      if (result.isEmpty() && preventing.get().size() > 1) {
        List<Condition> conditions =
            preventing.get().stream()
                .map(decision.conditions()::get)
                .map(source.conditions()::get)
                .toList();
        result = Optional.of(new Coupling(conditions, formula.sameTerm(preventing.get(), budget)));
      }
    }
    return result;
  }
}
