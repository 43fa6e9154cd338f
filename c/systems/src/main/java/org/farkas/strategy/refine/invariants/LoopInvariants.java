package org.farkas.strategy.refine.invariants;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Questions;
import org.farkas.solve.Answer;

/** Facts that were found to hold at loops' headers, and the proofs that are made of them. */
final class LoopInvariants {
  /** By what the time of a question is divided that can be done without. */
  private static final int BRIEFLY = 3;

  /** An invariant of more facts is not for reading anyway. */
  private static final int MOST_FACTS_PRUNED = 12;

  private final TermContext terms;
  private final TransitionSystem system;
  private final Questions questions;
  private final Map<Place, SequencedSet<Term>> found = new HashMap<>();

  /** Inductive by themselves. */
  private final SequencedSet<Fact> proved = new LinkedHashSet<>();

  private record Fact(Place place, Term holds) {}

  /** What a question may take; see {@link #allow}. */
  private long queryMillis;

  private boolean timedOut;

  LoopInvariants(TermContext terms, TransitionSystem system, Questions questions) {
    this.terms = terms;
    this.system = system;
    this.questions = questions;
  }

  /** From now on a question may take so long. */
  void allow(long millis) {
    queryMillis = millis;
    timedOut = false;
  }

  /** Whether some question since then was left without an answer. */
  boolean timedOut() {
    return timedOut;
  }

  /** What was found at a place; may be added to. */
  SequencedSet<Term> at(Place place) {
    return found.computeIfAbsent(place, _ -> new LinkedHashSet<>());
  }

  /** Whether a transition can be taken where the facts at its start, and more constraints, hold. */
  Answer ask(Transition transition, Collection<Term> more) {
    Answer answer = ask(transition, at(transition.from()), more, queryMillis);
    timedOut |= answer instanceof Answer.Unknown;
    return answer;
  }

  /** The same in a part of the time, for whoever has another way to find out. */
  Answer askBriefly(Transition transition, Collection<Term> more) {
    return ask(transition, at(transition.from()), more, queryMillis / BRIEFLY);
  }

  private Answer ask(
      Transition transition, Collection<Term> facts, Collection<Term> more, long millis) {
    List<Term> all = new ArrayList<>(Terms.conjuncts(transition.guard()));
    all.addAll(facts);
    all.addAll(more);
    return questions.ask(all, millis);
  }

  /**
   * Proves that no run comes to a place, if the facts are enough. Each fact that a refutation uses
   * is proved in turn: no transition into its place breaks it.
   */
  boolean exclude(Place goal) {
    List<Fact> needed = new ArrayList<>(List.of(new Fact(goal, terms.bool(false))));
    for (int i = 0; i < needed.size(); i++) {
      for (Transition each : system.to(needed.get(i).place())) {
        Predicate<Term> kept =
            holds ->
                proved.contains(new Fact(each.from(), holds))
                    || needed.contains(new Fact(each.from(), holds));
        Optional<List<Term>> used =
            support(each, terms.not(each.after(needed.get(i).holds())), kept);
        if (used.isEmpty()) {
          return false;
        }
        used.get().stream()
            .filter(kept.negate())
            .forEach(holds -> needed.add(new Fact(each.from(), holds)));
      }
    }
    proved.addAll(needed);
    return true;
  }

  /**
   * The facts at a transition's start by which it is not taken where a condition holds.
   *
   * @param kept facts that the proof has anyway
   */
  private Optional<List<Term>> support(
      Transition transition, Term condition, Predicate<Term> kept) {
    if (!(ask(transition, List.of(condition)) instanceof Answer.Unsat(List<Term> core))) {
      return Optional.empty();
    }
    List<Term> used = new ArrayList<>(at(transition.from()));
    used.retainAll(Set.copyOf(core));
    // A core holds whatever the solver has come across; a reader wants what is needed.
    for (Term fact :
        used.size() > MOST_FACTS_PRUNED ? List.<Term>of() : List.copyOf(used).reversed()) {
      List<Term> fewer = new ArrayList<>(used);
      if (!kept.test(fact)
          && fewer.remove(fact)
          && ask(transition, fewer, List.of(condition), queryMillis / BRIEFLY)
              instanceof Answer.Unsat(List<Term> smaller)) {
        used.remove(fact);
        used.retainAll(Set.copyOf(smaller));
      }
    }
    return Optional.of(used);
  }

  /** Whether it is proved that no run comes to a place. */
  boolean excludes(Place place) {
    return proved.contains(new Fact(place, terms.bool(false)));
  }

  /** All that is proved, by places. */
  Map<Place, List<Term>> proved() {
    return proved.stream()
        .collect(
            Collectors.groupingBy(
                Fact::place,
                LinkedHashMap::new,
                Collectors.mapping(Fact::holds, Collectors.toList())));
  }

  int provedFacts() {
    return proved.size();
  }
}
