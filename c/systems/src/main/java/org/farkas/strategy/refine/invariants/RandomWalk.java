package org.farkas.strategy.refine.invariants;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Questions;
import org.farkas.search.graph.Vocabulary;

/**
 * Runs transitions on numbers, from a state that a solver has found. Each state on the way refutes
 * candidates as a solver's model would, at a hundredth of the cost.
 */
final class RandomWalk {
  private static final int TRIES = 8;
  private static final int SMALL_BITS = 3;

  private final Vocabulary words;
  private final Questions questions;
  private final Random random = new Random(1);
  private final Map<Place, List<Term>> tracked = new HashMap<>();
  private final Map<Place, List<Way>> ways = new HashMap<>();

  /** A transition, and values with which it is taken. */
  record Move(Transition transition, Evaluator before) {}

  /**
   * @param conditions its guard, and what is so of all memory
   * @param free its variables of which no fact speaks
   */
  private record Way(Transition transition, List<Term> conditions, List<Term> free) {}

  /**
   * @param facts at the places among which it goes: their variables make up a state
   */
  RandomWalk(
      Vocabulary words,
      Questions questions,
      TransitionSystem system,
      Map<Place, List<Term>> facts) {
    this.words = words;
    this.questions = questions;
    facts.forEach((place, all) -> tracked.put(place, words.mentioned(all)));
    for (Place place : facts.keySet()) {
      ways.put(
          place,
          system.from(place).stream()
              .filter(each -> facts.containsKey(each.to()))
              .map(this::way)
              .toList());
    }
  }

  private Way way(Transition transition) {
    List<Term> used = new ArrayList<>(tracked.get(transition.from()));
    used.add(transition.guard());
    tracked.get(transition.to()).forEach(variable -> used.add(transition.after(variable)));
    List<Term> conditions = new ArrayList<>(questions.axioms(used));
    conditions.add(transition.guard());
    List<Term> free = new ArrayList<>(words.mentioned(used));
    free.removeAll(tracked.get(transition.from()));
    return new Way(transition, conditions, free);
  }

  /** A move that may follow another one; empty if a few guesses find none. */
  Optional<Move> behind(Move last) {
    Place place = last.transition().to();
    for (int i = 0; i < TRIES && !ways.get(place).isEmpty(); i++) {
      Way way = ways.get(place).get(random.nextInt(ways.get(place).size()));
      Map<Term, BigInteger> values = new HashMap<>();
      tracked
          .get(place)
          .forEach(each -> values.put(each, last.before().value(last.transition().after(each))));
      way.free().forEach(each -> values.put(each, guess(each, last.before())));
      Evaluator before = new Evaluator(new Assignment(values, Map.of()));
      if (before.holdAll(way.conditions())) {
        return Optional.of(new Move(way.transition(), before));
      }
    }
    return Optional.empty();
  }

  /** What is read or returned changes often; parameters and addresses that did well stay mostly. */
  private BigInteger guess(Term variable, Evaluator last) {
    boolean input =
        !words.lasting(variable) || words.name(variable).orElseThrow() instanceof Vocabulary.Read;
    if (random.nextInt(input ? 2 : TRIES) != 0) {
      return last.value(variable);
    }
    int bits = random.nextBoolean() ? variable.widthBits() : random.nextInt(SMALL_BITS + 1);
    return new BigInteger(Math.min(bits, variable.widthBits()), random);
  }
}
