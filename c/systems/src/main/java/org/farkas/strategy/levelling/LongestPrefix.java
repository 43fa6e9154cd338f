package org.farkas.strategy.levelling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.solve.Answer;
import org.farkas.solve.Optimiser;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the longest satisfiable prefix of a list of constraints. Every prefix is one soft clause of
 * a MaxSAT problem, so the optimum satisfies the longest one.
 *
 * <p>Where the optimiser gives no answer, as with floating-point arithmetic, bisection over the
 * solver chain finds the prefix. After a timeout the optimiser is not asked again.
 */
@NullMarked
final class LongestPrefix {
  private static final long OPTIMISER_MILLIS = 200;
  private static final long QUERY_MILLIS = 400;

  /** The first {@code length} constraints hold in the model. */
  record Prefix(int length, Assignment model) {}

  private final TermContext terms;
  private final Optimiser optimiser;
  private final Solver solver;
  private boolean timedOut;

  LongestPrefix(TermContext terms, Optimiser optimiser, Solver solver) {
    this.terms = terms;
    this.optimiser = optimiser;
    this.solver = solver;
  }

  /** The longest prefix that holds together with the hard constraints; empty if none is found. */
  Optional<Prefix> of(List<Term> hard, List<Term> path, Budget budget) {
    if (!timedOut) {
      List<Term> prefixes = new ArrayList<>();
      path.forEach(
          each -> prefixes.add(prefixes.isEmpty() ? each : terms.and(prefixes.getLast(), each)));
      switch (optimiser.maximise(hard, prefixes, budget.work(OPTIMISER_MILLIS))) {
        case Answer.Sat(Assignment model) -> {
          return Optional.of(in(model, path)).filter(prefix -> prefix.length() > 0);
        }
        case Answer.Unsat _ -> {
          return Optional.empty();
        }
        case Answer.Unknown unknown -> timedOut = unknown.reason() == Answer.Reason.TIMEOUT;
      }
    }
    return bisect(hard, path, budget);
  }

  private Optional<Prefix> bisect(List<Term> hard, List<Term> path, Budget budget) {
    Optional<Prefix> best = Optional.empty();
    int satisfiable = 0;
    int most = path.size();
    while (satisfiable < most && !budget.exhausted()) {
      int length = (satisfiable + most + 1) / 2;
      List<Term> constraints = new ArrayList<>(hard);
      constraints.addAll(path.subList(0, length));
      if (solver.check(new Query(constraints, budget.work(QUERY_MILLIS)))
          instanceof Answer.Sat(Assignment model)) {
        best = Optional.of(in(model, path));
        satisfiable = Math.max(length, best.get().length());
      } else {
        most = length - 1;
      }
    }
    return best;
  }

  private static Prefix in(Assignment model, List<Term> path) {
    return new Prefix((int) path.stream().takeWhile(new Evaluator(model)::holds).count(), model);
  }
}
