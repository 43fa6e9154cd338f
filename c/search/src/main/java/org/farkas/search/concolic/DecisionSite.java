package org.farkas.search.concolic;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.model.Decision;
import org.farkas.trace.TraceWord;
import org.jspecify.annotations.NullMarked;

/**
 * One evaluation of a decision of several conditions, at the end of a fixed path.
 *
 * <p>It learns the terms of the conditions from runs, and solves for a whole label in one query. So
 * the work grows with the number of conditions, not with the number of rows. A condition that no
 * run has evaluated yet is taken to be free, until a run shows its term.
 */
@NullMarked
public final class DecisionSite {
  /** Runs for one label beyond one for each condition: for conditions that call functions. */
  private static final int SPARE_RUNS = 8;

  private final ConcolicMachine machine;
  private final TermContext terms;
  private final Decision decision;

  /** Trace position of the word that begins the evaluation. */
  private final int begin;

  private final List<Term> context;

  /** At twice the position plus the value: the known ways in which a condition gets that value. */
  private final List<Set<Term>> ways;

  /** By position: the condition's terms when true, without the checks before it. */
  private final List<Set<Term>> tested;

  private Assignment model;

  private DecisionSite(ConcolicMachine machine, Decision decision, ConcolicPath path, int begin) {
    this.machine = machine;
    this.terms = machine.terms();
    this.decision = decision;
    this.begin = begin;
    this.context = path.before(firstStep(path));
    this.ways = sets(2 * decision.conditions().size());
    this.tested = sets(decision.conditions().size());
    this.model = path.model();
    learn(path);
  }

  private static List<Set<Term>> sets(int count) {
    return Stream.<Set<Term>>generate(LinkedHashSet::new).limit(count).toList();
  }

  /** The first evaluations of a decision on a path. */
  public static List<DecisionSite> on(
      ConcolicMachine machine, Decision decision, ConcolicPath path, int most) {
    return IntStream.range(0, path.trace().size())
        .filter(at -> path.trace().word(at) == TraceWord.begin(decision.id()))
        .limit(most)
        .mapToObj(at -> new DecisionSite(machine, decision, path, at))
        .toList();
  }

  public ConcolicMachine machine() {
    return machine;
  }

  /** The constraints of the path to it. */
  public List<Term> context() {
    return Collections.unmodifiableList(context);
  }

  /** The term of the condition at a position, if all runs that evaluated it agree on one. */
  public Optional<Term> term(int position) {
    Set<Term> known = tested.get(position);
    return known.size() == 1 ? known.stream().findFirst() : Optional.empty();
  }

  /** A run in which this evaluation satisfies the label; without a fault if one is found. */
  public Optional<ConcolicPath> reach(Label label, Budget budget) {
    for (int run = 0; run < tested.size() + SPARE_RUNS && !budget.exhausted(); run++) {
      List<Term> constraints = new ArrayList<>(context);
      constraints.add(new DecisionFormula(terms, decision, this::literal).of(label));
      Optional<ConcolicPath> path =
          machine.solve(constraints, model, budget).map(found -> machine.run(found, budget));
      if (path.isEmpty()) {
        break;
      }
      // A condition that faults, on a null pointer say, shows its term only in a repaired run.
      ConcolicPath found = path.get();
      boolean satisfied = satisfies(found, label);
      ConcolicPath clean =
          machine.repaired(
              found,
              other ->
                  satisfied
                      ? satisfies(other, label)
                      : other.before(firstStep(other)).equals(context),
              budget);
      model = clean.model();
      boolean learnt = learn(found);
      learnt |= learn(clean);
      if (satisfies(clean, label)) {
        return Optional.of(clean);
      }
      if (!learnt) {
        break;
      }
    }
    return Optional.empty();
  }

  /** A value that no run has shown needs a way that no run has taken. */
  private Term literal(int position, boolean value) {
    Set<Term> known = ways(position, value);
    return known.isEmpty() ? terms.not(terms.any(ways(position, !value))) : terms.any(known);
  }

  private Set<Term> ways(int position, boolean value) {
    return ways.get(2 * position + (value ? 1 : 0));
  }

  /** Adds what a run shows of the conditions, and says whether any of it is new. */
  private boolean learn(ConcolicPath path) {
    boolean learnt = false;
    int from = firstStep(path);
    for (int step : evaluation(path)) {
      Step.Evaluated condition = path.evaluated(step);
      Term checks = terms.all(path.steps().subList(from, step).stream().map(Step::taken).toList());
      Term taken = path.steps().get(step).taken();
      learnt |= ways(condition.position(), condition.value()).add(terms.and(checks, taken));
      if (!taken.isConstant()) {
        ways(condition.position(), !condition.value()).add(terms.and(checks, terms.not(taken)));
      }
      if (!taken.isConstant() || checks.isTrue()) {
        tested.get(condition.position()).add(condition.value() ? taken : terms.not(taken));
      }
      from = step + 1;
    }
    return learnt;
  }

  private boolean satisfies(ConcolicPath path, Label label) {
    Map<Integer, Boolean> values = new HashMap<>();
    for (int i = 0; i < decision.conditions().size(); i++) {
      int position = i;
      machine
          .source()
          .conditions()
          .get(decision.conditions().get(i))
          .constant()
          .ifPresent(value -> values.put(position, value));
    }
    evaluation(path).stream()
        .map(path::evaluated)
        .forEach(each -> values.put(each.position(), each.value()));
    return new DecisionFormula(
            terms,
            decision,
            (position, value) -> terms.bool(Objects.equals(values.get(position), value)))
        .of(label)
        .isTrue();
  }

  /** The steps of the conditions of this evaluation. */
  private List<Integer> evaluation(ConcolicPath path) {
    List<Integer> steps = new ArrayList<>();
    for (int i = firstStep(path); i < path.steps().size(); i++) {
      int previous = steps.isEmpty() ? Step.NONE : steps.getLast();
      if (path.steps()
          .get(i)
          .condition()
          .filter(each -> each.decision() == decision.id() && each.previous() == previous)
          .isPresent()) {
        steps.add(i);
      }
    }
    return steps;
  }

  private int firstStep(ConcolicPath path) {
    return (int) path.steps().stream().takeWhile(step -> step.tracePosition() <= begin).count();
  }
}
