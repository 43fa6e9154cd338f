package org.farkas.strategy.refine.invariants;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.search.graph.Place;
import org.farkas.solve.Answer;

/**
 * Looks for clauses over given predicates that are inductive together and exclude one place.
 * Bradley, "SAT-Based Model Checking without Unrolling" (VMCAI 2011), over predicates as in
 * Cimatti, Griggio, Mover, Tonetta, "IC3 Modulo Theories via Implicit Predicate Abstraction" (TACAS
 * 2014).
 *
 * <p>A clause of level k holds at its header in all runs of at most k transitions. States that lead
 * to the place are blocked level by level; when no clause is left at some level, those above it are
 * inductive. If such states lead back to the entry, there are no such clauses.
 */
final class PropertyDirected implements Job {
  private final TermContext terms;
  private final TransitionSystem system;
  private final LoopInvariants invariants;
  private final Function<Place, Collection<Term>> predicates;
  private final Place goal;

  /** With their levels. */
  private final Map<Cube, Integer> blocked = new LinkedHashMap<>();

  /** Cubes that lead to the goal, each at one level below the one under it; the goal lowest. */
  private final Deque<Cube> obligations = new ArrayDeque<>();

  private int depth = 1;

  /** The states at a place in which all of some literals hold. */
  private record Cube(Place place, List<Term> literals) {}

  /** What leads into a cube. */
  private sealed interface Before {}

  /** Nothing, nor into this larger cube. */
  private record Nothing(Cube larger) implements Before {}

  private record State(Place place, Assignment values) implements Before {}

  private record NotKnown() implements Before {}

  PropertyDirected(
      TermContext terms,
      TransitionSystem system,
      LoopInvariants invariants,
      Function<Place, Collection<Term>> predicates,
      Place goal) {
    this.terms = terms;
    this.system = system;
    this.invariants = invariants;
    this.predicates = predicates;
    this.goal = goal;
    obligations.push(new Cube(goal, List.of()));
  }

  @Override
  public boolean step() {
    int level = depth + 2 - obligations.size();
    return switch (before(obligations.element(), level)) {
      case NotKnown _ -> false;
      case State state when state.place().equals(system.entry()) -> false;
      case State state -> {
        obligations.push(cube(state));
        yield true;
      }
      case Nothing _ when obligations.size() == 1 -> deepen();
      case Nothing(Cube larger) -> {
        obligations.pop();
        block(generalised(larger, level), level);
        yield true;
      }
    };
  }

  private Cube cube(State state) {
    Evaluator values = new Evaluator(state.values());
    return new Cube(
        state.place(),
        predicates.apply(state.place()).stream()
            .map(each -> values.holds(each) ? each : terms.not(each))
            .filter(literal -> !invariants.at(state.place()).contains(literal))
            .toList());
  }

  /** A state outside the cube, of the level below, from which a transition leads into it. */
  private Before before(Cube cube, int level) {
    Set<Term> needed = new HashSet<>();
    for (Transition each : system.to(cube.place())) {
      if (level == 1 && !each.from().equals(system.entry())) {
        continue;
      }
      List<Term> asked = clauses(each.from(), level - 1);
      if (each.from().equals(cube.place())) {
        asked.add(clause(cube));
      }
      cube.literals().forEach(literal -> asked.add(each.after(literal)));
      switch (invariants.ask(each, asked)) {
        case Answer.Sat(Assignment model) -> {
          return new State(each.from(), model);
        }
        case Answer.Unknown _ -> {
          return new NotKnown();
        }
        case Answer.Unsat(List<Term> core) -> {
          // Several literals may have become the same term, false above all: one of them will do.
          Set<Term> left = new HashSet<>(core);
          needed.forEach(literal -> left.remove(each.after(literal)));
          cube.literals().stream()
              .filter(literal -> left.remove(each.after(literal)))
              .forEach(needed::add);
        }
      }
    }
    return new Nothing(
        new Cube(cube.place(), cube.literals().stream().filter(needed::contains).toList()));
  }

  private List<Term> clauses(Place place, int level) {
    List<Term> result = new ArrayList<>();
    blocked.forEach(
        (cube, upTo) -> {
          if (upTo >= level && cube.place().equals(place)) {
            result.add(clause(cube));
          }
        });
    return result;
  }

  private Term clause(Cube cube) {
    return terms.any(cube.literals().stream().map(terms::not).toList());
  }

  /** Without the literals that it can do without; the first predicates are kept longest. */
  private Cube generalised(Cube cube, int level) {
    Cube result = cube;
    for (Term literal : cube.literals().reversed()) {
      List<Term> fewer = new ArrayList<>(result.literals());
      if (fewer.remove(literal)
          && before(new Cube(cube.place(), fewer), level) instanceof Nothing(Cube larger)) {
        result = larger;
      }
    }
    return result;
  }

  private void block(Cube cube, int level) {
    int highest = level;
    while (highest < depth && before(cube, highest + 1) instanceof Nothing) {
      highest++;
    }
    int upTo = highest;
    blocked
        .entrySet()
        .removeIf(
            each ->
                each.getValue() <= upTo
                    && each.getKey().place().equals(cube.place())
                    && each.getKey().literals().containsAll(cube.literals()));
    blocked.merge(cube, upTo, Math::max);
  }

  /** Adds a level and moves clauses up; false if some have turned out to be inductive. */
  private boolean deepen() {
    depth++;
    for (int level = 1; level < depth; level++) {
      for (Map.Entry<Cube, Integer> each : blocked.entrySet()) {
        if (each.getValue() == level && before(each.getKey(), level + 1) instanceof Nothing) {
          each.setValue(level + 1);
        }
      }
      if (!blocked.containsValue(level)) {
        for (Cube cube : blocked.keySet()) {
          if (blocked.get(cube) > level) {
            invariants.at(cube.place()).add(clause(cube));
          }
        }
        invariants.exclude(goal);
        return false;
      }
    }
    return true;
  }
}
