package org.farkas.criteria;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.trace.DecisionRow;

/**
 * Unique-cause MC/DC: for each condition of each decision that is not constant, two rows that show
 * its independent effect (see {@link UniqueCausePairing}). The items are {@link #pairs} and the
 * targets of {@link McdcStructure}; the auxiliary targets are what is searched for to find them,
 * and count for nothing by themselves.
 */
public final class UniqueCauseMcdcCriterion implements Criterion {
  /** A decision with more rows is searched for masking MC/DC instead. */
  static final int MAX_ROWS = 64;

  @Override
  public String name() {
    return "mcdc-unique-cause";
  }

  @Override
  public Set<Decision.Kind> onRequest() {
    return McdcStructure.MARKS;
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    return McdcStructure.targets(source, functions);
  }

  @Override
  public List<Target> auxiliary(DecisionModel source, Set<String> functions) {
    List<Target> targets = new ArrayList<>();
    for (Decision decision : Decisions.in(source, functions)) {
      targets.addAll(
          Decisions.rows(source, decision, MAX_ROWS)
              .orElseGet(() -> MaskingMcdcCriterion.targets(source, decision)));
    }
    return Decisions.inOrder(targets);
  }

  @Override
  public List<PairTarget> pairs(DecisionModel source, Set<String> functions) {
    List<PairTarget> result = new ArrayList<>();
    for (Decision decision : Decisions.in(source, functions)) {
      Optional<List<DecisionRow>> rows =
          Decisions.rows(source, decision, MAX_ROWS)
              .map(list -> list.stream().map(t -> ((Label.Row) t.label()).row()).toList());
      for (Condition condition : Decisions.conditions(source, decision)) {
        int position = decision.conditions().indexOf(condition.id());
        result.add(
            new PairTarget(
                "c" + condition.id() + ".unique-cause",
                condition.id(),
                decision.id(),
                position,
                condition.where(),
                condition.text(),
                decision.function(),
                rows.map(list -> PairTarget.among(list, position)).orElse(List.of()),
                rows.isPresent()));
      }
    }
    result.sort(Comparator.comparing(PairTarget::where));
    return List.copyOf(result);
  }
}
