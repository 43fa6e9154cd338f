package org.farkas.strategy.levelling;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.criteria.Label;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.unrolled.UnrolledUnit;
import org.farkas.solve.Optimiser;
import org.farkas.solve.smt.Z3Optimiser;
import org.jspecify.annotations.NullMarked;

/** The control-dependence search over one finished unrolling of the unit. */
@NullMarked
final class CdgRound implements AutoCloseable {
  private static final long QUERY_MILLIS = 1_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final UnrolledUnit unit;
  private final OutcomeGraph graph;
  private final Optimiser optimiser = new Z3Optimiser();
  private final LongestPrefix prefixes;
  private final Term returns;

  /** By outcome, the labels that it satisfies. */
  private final List<Set<Label>> labels = new ArrayList<>();

  /** Labels that were asked for alone in vain; they count as seen. */
  private final Set<Label> abandoned = new HashSet<>();

  CdgRound(UnitTask task, Confirmer confirmer, UnrolledUnit unit) {
    this.task = task;
    this.confirmer = confirmer;
    this.unit = unit;
    this.graph = new OutcomeGraph(unit.outcomes());
    this.prefixes = new LongestPrefix(unit.terms(), optimiser, unit.solver());
    this.returns = unit.returns();
    for (UnrolledUnit.Outcome outcome : unit.outcomes()) {
      Set<Label> own = new LinkedHashSet<>();
      task.ledger().satisfiedBy(outcome.shown()).forEach(target -> own.add(target.label()));
      outcome.shown().rows().forEach(row -> own.add(new Label.Row(row)));
      labels.add(own);
    }
  }

  /** What one try came to. */
  enum Result {
    PROGRESS,
    FAILURE,
    NOTHING_LEFT
  }

  /** Runs the best of the top paths: the one with most open labels in its satisfiable prefix. */
  Result tryTopPaths(int count) {
    Set<Label> open = OpenLabels.of(task.ledger());
    int openBefore = open.size();
    open.removeAll(abandoned);
    List<Set<Label>> unseen =
        labels.stream()
            .<Set<Label>>map(
                own ->
                    own.stream()
                        .filter(open::contains)
                        .collect(Collectors.toCollection(LinkedHashSet::new)))
            .toList();
    List<List<Integer>> paths = graph.topPaths(count, unseen::get);
    if (paths.isEmpty()) {
      return Result.NOTHING_LEFT;
    }
    bestModel(paths, unseen).ifPresent(model -> confirmer.confirm(unit.inputs(model)));
    if (OpenLabels.of(task.ledger()).size() == openBefore) {
      // The same paths would come again. Their first open labels get one query each instead.
      for (List<Integer> path : paths) {
        path.stream()
            .flatMap(outcome -> unseen.get(outcome).stream())
            .filter(label -> !abandoned.contains(label))
            .findFirst()
            .ifPresent(this::askAlone);
      }
    }
    if (task.ledger().coveredCount() == 0) {
      // Every top path starts with an impossible outcome, so any input is a better start.
      unit.solve(List.of(returns), task.budget().work(QUERY_MILLIS))
          .ifPresent(model -> confirmer.confirm(unit.inputs(model)));
    }
    return OpenLabels.of(task.ledger()).size() < openBefore ? Result.PROGRESS : Result.FAILURE;
  }

  private Optional<Assignment> bestModel(List<List<Integer>> paths, List<Set<Label>> unseen) {
    List<Term> hard = new ArrayList<>(unit.entry());
    hard.add(returns);
    Optional<Assignment> best = Optional.empty();
    long bestGain = 0;
    for (List<Integer> path : paths) {
      if (gain(path, unseen) <= bestGain || returns.isFalse()) {
        continue;
      }
      List<Term> formulas =
          path.stream().map(each -> unit.reaches(List.of(unit.outcomes().get(each)))).toList();
      Optional<LongestPrefix.Prefix> prefix = prefixes.of(hard, formulas, task.budget());
      long gain = prefix.map(found -> gain(path.subList(0, found.length()), unseen)).orElse(0L);
      if (gain > bestGain) {
        bestGain = gain;
        best = prefix.map(LongestPrefix.Prefix::model);
      }
    }
    return best;
  }

  private static long gain(List<Integer> path, List<Set<Label>> unseen) {
    return path.stream().flatMap(outcome -> unseen.get(outcome).stream()).distinct().count();
  }

  /** Asks for any run that satisfies a label; if its test faults, for one that also returns. */
  private void askAlone(Label label) {
    abandoned.add(label);
    Term reached =
        unit.reaches(
            IntStream.range(0, labels.size())
                .filter(i -> labels.get(i).contains(label))
                .mapToObj(unit.outcomes()::get)
                .toList());
    if (test(label, List.of(reached))) {
      test(label, List.of(reached, returns));
    }
  }

  /** Tests a model of the constraints if the label is open, and says whether it did. */
  private boolean test(Label label, List<Term> constraints) {
    if (!OpenLabels.of(task.ledger()).contains(label)) {
      return false;
    }
    Optional<Assignment> model = unit.solve(constraints, task.budget().work(QUERY_MILLIS));
    model.ifPresent(found -> confirmer.confirm(unit.inputs(found)));
    return model.isPresent();
  }

  @Override
  public void close() {
    optimiser.close();
  }
}
