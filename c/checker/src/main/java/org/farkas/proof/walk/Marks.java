package org.farkas.proof.walk;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.certificate.NecessaryMarks;
import org.farkas.criteria.Target;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Block;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Module;
import org.farkas.model.Decision;
import org.farkas.proof.labels.LabelConditions;
import org.farkas.proof.value.Data;
import org.farkas.proof.value.Datum;
import org.farkas.proof.value.PathState;
import org.farkas.proof.value.PathState.Evaluated;
import org.farkas.source.SourceModel;

/** What the marks in the instrumented program say of labels. */
public final class Marks {
  private final Data data;
  private final TermContext terms;
  private final SourceModel source;
  private final Formula formula;

  private final LabelConditions labels;
  private boolean waysEnd;

  /**
   * @param targets whose labels are looked for
   */
  Marks(Data data, SourceModel source, Formula formula, Collection<Target> targets) {
    this.data = data;
    this.terms = data.terms();
    this.source = source;
    this.formula = formula;
    this.labels = new LabelConditions(terms, source, targets);
  }

  /**
   * From now on ways are followed only up to where the first of the targets is satisfied: what may
   * be satisfied is the first one, then.
   */
  void endWaysWhereTargetsAreSatisfied() {
    waysEnd = true;
  }

  private void satisfied(PathState state, Map<Target, Term> when) {
    Term any = terms.bool(false);
    for (Map.Entry<Target, Term> each : when.entrySet()) {
      formula.hit(each.getKey().id(), terms.and(state.guard, each.getValue()));
      any = terms.or(any, each.getValue());
    }
    if (waysEnd) {
      state.guard = terms.and(state.guard, terms.not(any));
    }
  }

  /** A mark is passed; gets what the call gives it, the mark's number first. */
  void pass(PathState state, MarkCall mark, List<Datum> arguments) {
    int number = mark.number();
    switch (mark.kind()) {
      case CONDITION -> condition(state, number >> 1, (number & 1) == 1);
      case BEGIN -> begin(state, number);
      case END -> end(state, number >> 1);
      case SWITCH -> satisfied(state, labels.switched(number, data.number(arguments.get(1))));
    }
  }

  /** A decision of several conditions begins. */
  private void begin(PathState state, int decision) {
    source.decisions().get(decision).conditions().forEach(state.conditions::remove);
  }

  /** A condition has a value. */
  private void condition(PathState state, int id, boolean value) {
    Decision decision = source.decisions().get(source.conditions().get(id).decision());
    Evaluated now = new Evaluated(terms.bool(true), terms.bool(value));
    if (decision.conditions().size() > 1) {
      state.conditions.put(id, now);
      return;
    }
    satisfied(state, labels.ended(decision, Map.of(id, now)));
  }

  /** A decision of several conditions ends. */
  private void end(PathState state, int id) {
    Decision decision = source.decisions().get(id);
    satisfied(state, labels.ended(decision, state.conditions));
    decision.conditions().forEach(state.conditions::remove);
  }

  /** Where in the program one of the targets may be satisfied. */
  public static Set<CodePoint> places(Module module, SourceModel source, List<Target> targets) {
    Set<MarkCall> decisive = new HashSet<>();
    targets.forEach(target -> decisive.addAll(NecessaryMarks.related(source, target.label())));
    Set<CodePoint> result = new HashSet<>();
    for (Function function : module.functions().values()) {
      for (Block block : function.blocks()) {
        for (int i = 0; i < block.instructions().size(); i++) {
          Optional<MarkCall> mark = MarkCall.of(block.instructions().get(i));
          if (mark.filter(decisive::contains).isPresent()) {
            result.add(new CodePoint(function.name(), block.index(), i));
          }
        }
      }
    }
    return result;
  }
}
