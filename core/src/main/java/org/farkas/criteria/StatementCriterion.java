package org.farkas.criteria;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;

/**
 * Statement coverage: every statement that does something begins to be executed. Blocks, empty
 * statements, labels and declarations without initialisers are none.
 */
public final class StatementCriterion implements Criterion {
  @Override
  public String name() {
    return "statement";
  }

  @Override
  public Set<Decision.Kind> onRequest() {
    return Set.of(Decision.Kind.STATEMENT);
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    List<Target> targets = new ArrayList<>();
    for (Decision statement : Decisions.of(Decision.Kind.STATEMENT, source, functions)) {
      targets.add(Decisions.mark(source, statement, Target.Kind.STATEMENT, "executed"));
    }
    return Decisions.inOrder(targets);
  }
}
