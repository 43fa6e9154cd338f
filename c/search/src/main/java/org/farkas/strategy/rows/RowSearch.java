package org.farkas.strategy.rows;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.model.Decision;
import org.farkas.search.OpenLabels;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.DecisionSite;
import org.farkas.search.concolic.DecisionSites;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.jspecify.annotations.NullMarked;

/**
 * Covers decisions with too many rows to enumerate. It starts from tests that reach such a decision
 * and solves for its {@link MinimalRows}, then for each label that is still open. Finds tests only.
 */
@NullMarked
public final class RowSearch implements Search {
  /** The other searches enumerate rows, which is quick up to this many. */
  private static final long FEW_ROWS = 64;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final DecisionSites sites;
  private final List<Decision> wide;

  /** Decisions that a test has reached and that were taken up. */
  private final Set<Integer> begun = new HashSet<>();

  private final Deque<Label> waiting = new ArrayDeque<>();
  private List<DecisionSite> current = List.of();

  public RowSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.sites = new DecisionSites(task, statistics);
    this.wide =
        task.source().decisions().stream()
            .filter(each -> each.counts() && task.functions().contains(each.function()))
            .filter(each -> EvaluationTree.of(each).rowCount() > FEW_ROWS)
            .toList();
  }

  /** The other searches would fill the ledger with rows that serve no target. */
  @Override
  public boolean goesFirst() {
    return true;
  }

  @Override
  public boolean advance(Budget slice) {
    Budget budget = slice.slice(task.budget().remainingMillis() / 2); // leaves time for the others
    while (!waiting.isEmpty() || takeUpDecision()) {
      if (budget.exhausted()) {
        return true;
      }
      Label label = waiting.remove();
      if (isOpen(label)) {
        // The unit's budget: a label that is cut at the end of a time slice would be lost.
        current.stream()
            .flatMap(site -> site.reach(label, task.budget()).stream())
            .findFirst()
            .ifPresent(path -> confirmer.confirm(path.inputs()));
      }
    }
    return false;
  }

  private boolean isOpen(Label label) {
    return label instanceof Label.Row(DecisionRow row)
        ? !task.ledger().rows().containsKey(row)
        : task.ledger().undecided().stream().anyMatch(target -> target.label().equals(label));
  }

  private boolean takeUpDecision() {
    Map<OptionalInt, List<Label>> byDecision =
        OpenLabels.of(task.ledger()).stream()
            .collect(Collectors.groupingBy(label -> OpenLabels.decision(task.source(), label)));
    for (Decision decision : wide) {
      List<Label> open =
          begun.contains(decision.id())
              ? List.of()
              : byDecision.getOrDefault(OptionalInt.of(decision.id()), List.of());
      current =
          open.isEmpty() ? List.of() : sites.of(decision, confirmer.candidates(), task.budget());
      if (!current.isEmpty()) {
        begun.add(decision.id());
        if (open.stream().anyMatch(RowSearch::isMcdc)) {
          waiting.addAll(OpenLabels.unseenMinimalRows(task.ledger(), decision));
        }
        waiting.addAll(open);
        return true;
      }
    }
    return false;
  }

  private static boolean isMcdc(Label label) {
    return label instanceof Label.ConditionOutcome outcome && outcome.unmasked();
  }

  /** Pairs are no targets, so some may be open when the search ends. */
  @Override
  public void answerSideQuestions() {
    if (!wide.isEmpty() && !task.ledger().openPairs().isEmpty()) {
      advance(task.budget());
    }
  }

  @Override
  public void close() {
    sites.close();
  }
}
