package org.farkas.proof.labels;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.model.FlatDecision;
import org.farkas.model.SwitchInfo;
import org.farkas.proof.value.PathState.Evaluated;
import org.farkas.source.SourceModel;
import org.farkas.trace.ConditionValue;

/** When an evaluation of a decision or a switch satisfies labels. */
public final class LabelConditions {

  private final TermContext terms;
  private final SourceModel source;

  private final Map<Integer, List<Target>> byDecision = new HashMap<>();
  private final Map<Integer, List<Target>> bySwitch = new HashMap<>();

  /**
   * @param targets whose labels are looked for
   */
  public LabelConditions(TermContext terms, SourceModel source, Collection<Target> targets) {
    this.terms = terms;
    this.source = source;

    for (Target target : targets) {
      switch (target.label()) {
        case Label.SwitchCase l -> put(bySwitch, l.switchId(), target);
        case Label.DecisionOutcome l -> put(byDecision, l.decision(), target);
        case Label.Row l -> put(byDecision, l.row().decision(), target);
        case Label.ConditionOutcome l ->
            put(byDecision, source.conditions().get(l.condition()).decision(), target);
      }
    }
  }

  private static void put(Map<Integer, List<Target>> map, int key, Target target) {
    map.computeIfAbsent(key, _ -> new ArrayList<>()).add(target);
  }

  /** A decision ends; conditions that are not given were not evaluated. */
  public Map<Target, Term> ended(Decision decision, Map<Integer, Evaluated> conditions) {
    List<Target> targets = byDecision.getOrDefault(decision.id(), List.of());
    if (targets.isEmpty()) {
      return Map.of();
    }
    Evaluation evaluation = new Evaluation(decision, conditions);
    Map<Target, Term> when = new LinkedHashMap<>();
    for (Target target : targets) {
      Term satisfied =
          switch (target.label()) {
            case Label.DecisionOutcome l -> is(evaluation.outcome(), l.outcome());
            case Label.ConditionOutcome l -> evaluation.condition(l);
            case Label.Row l -> evaluation.row(l);
            case Label.SwitchCase _ -> terms.bool(false);
          };
      when.put(target, satisfied);
    }
    return when;
  }

  private Term is(Term bool, boolean value) {
    return value ? bool : terms.not(bool);
  }

  /** One evaluation of a decision that has come to its end. */
  private final class Evaluation {
    private final Decision decision;
    private final FlatDecision flat;
    private final Evaluated[] nodes;
    private final Term[] masked;

    Evaluation(Decision decision, Map<Integer, Evaluated> conditions) {
      this.decision = decision;
      this.flat = FlatDecision.of(decision.tree());
      this.nodes = new Evaluated[flat.size()];
      this.masked = new Term[flat.size()];
      Term no = terms.bool(false);
      for (int i = 0; i < nodes.length; i++) {
        nodes[i] =
            switch (flat.node(i)) {
              case DecisionTree.Leaf leaf ->
                  conditions.getOrDefault(leaf.condition(), new Evaluated(no, no));
              case DecisionTree.Not _ -> {
                Evaluated operand = nodes[flat.left(i)];
                yield new Evaluated(operand.evaluated(), terms.not(operand.value()));
              }
              // The right operand is evaluated only where the result is its value.
              case DecisionTree.And _, DecisionTree.Or _ -> {
                Evaluated left = nodes[flat.left(i)];
                Evaluated right = nodes[flat.right(i)];
                yield new Evaluated(
                    left.evaluated(), terms.ite(right.evaluated(), right.value(), left.value()));
              }
            };
      }
      masked[flat.root()] = no;
      for (int i = nodes.length - 1; i >= 0; i--) {
        switch (flat.node(i)) {
          case DecisionTree.Leaf _ -> {}
          case DecisionTree.Not _ -> masked[flat.left(i)] = masked[i];
          case DecisionTree.And _ -> operands(i, false);
          case DecisionTree.Or _ -> operands(i, true);
        }
      }
    }

    /** The right operand masks the left one where it has the value that settles the result. */
    private void operands(int node, boolean settling) {
      Evaluated right = nodes[flat.right(node)];
      Term settles = terms.and(right.evaluated(), is(right.value(), settling));
      masked[flat.left(node)] = terms.or(masked[node], settles);
      masked[flat.right(node)] = masked[node];
    }

    Term outcome() {
      return nodes[flat.root()].value();
    }

    Term condition(Label.ConditionOutcome label) {
      for (int i = 0; i < nodes.length; i++) {
        if (flat.node(i) instanceof DecisionTree.Leaf leaf
            && leaf.condition() == label.condition()) {
          Term value = terms.and(nodes[i].evaluated(), is(nodes[i].value(), label.outcome()));
          return label.unmasked() ? terms.and(value, terms.not(masked[i])) : value;
        }
      }
      return terms.bool(false);
    }

    Term row(Label.Row label) {
      Term result = is(outcome(), label.row().outcome());
      for (int i = 0; i < nodes.length; i++) {
        if (flat.node(i) instanceof DecisionTree.Leaf leaf) {
          int position = decision.conditions().indexOf(leaf.condition());
          ConditionValue wanted = label.row().values().get(position);
          Term fits =
              switch (wanted) {
                case NOT_EVALUATED -> terms.not(nodes[i].evaluated());
                case TRUE -> terms.and(nodes[i].evaluated(), nodes[i].value());
                case FALSE -> terms.and(nodes[i].evaluated(), terms.not(nodes[i].value()));
              };
          result = terms.and(result, fits);
        }
      }
      return result;
    }
  }

  /** A switch looks at a value. */
  public Map<Target, Term> switched(int id, Term value) {
    SwitchInfo info = source.switches().get(id);
    Map<Target, Term> when = new LinkedHashMap<>();
    for (Target target : bySwitch.getOrDefault(id, List.of())) {
      int wanted = ((Label.SwitchCase) target.label()).caseIndex();
      when.put(target, SwitchSelection.selected(terms, info, wanted, value));
    }
    return when;
  }
}
