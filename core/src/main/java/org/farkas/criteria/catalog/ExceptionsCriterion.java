package org.farkas.criteria.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Decisions;
import org.farkas.criteria.Target;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.jspecify.annotations.NullMarked;

/**
 * Branch coverage, and the exceptional exits: each {@code throw} statement is executed, and each
 * branch that can fail is left by an exception. It is not in {@link Criteria#ALL}, because C has no
 * exceptions.
 */
@NullMarked
public final class ExceptionsCriterion implements Criterion {
  public static final String NAME = "exceptions";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    List<Target> targets = new ArrayList<>(new BranchCriterion().targets(source, functions));
    for (Decision exit : Decisions.of(Decision.Kind.EXCEPTION, source, functions)) {

      targets.add(Decisions.mark(source, exit, Target.Kind.EXCEPTION, "raises"));
    }
    return Decisions.inOrder(targets);
  }
}
