package org.farkas.strategy.refine.invariants;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.expr.eval.Evaluator;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Questions;
import org.farkas.search.graph.Vocabulary;
import org.farkas.solve.Answer;

/**
 * Of candidates at the headers of one nest of loops, the largest set that implies itself: those
 * that some transition breaks are dropped until there is none. Flanagan and Leino, "Houdini, an
 * Annotation Assistant for ESC/Java" (FME 2001).
 */
final class Houdini implements Job {
  /** A random walk ends after so many moves that break nothing. */
  private static final int IDLE_MOVES = 24;

  private final TermContext terms;
  private final RandomWalk walk;
  private final TransitionSystem system;
  private final LoopInvariants invariants;
  private final Map<Place, SequencedSet<Term>> candidates;

  /** Candidates that a transition may break. */
  private final Deque<Check> open = new ArrayDeque<>();

  private record Check(Transition transition, List<Term> facts) {}

  Houdini(
      Vocabulary words,
      Questions questions,
      TransitionSystem system,
      LoopInvariants invariants,
      Map<Place, SequencedSet<Term>> candidates) {
    this.terms = words.terms();
    this.system = system;
    this.invariants = invariants;
    this.candidates = candidates;
    candidates.forEach((header, all) -> all.removeAll(invariants.at(header)));
    Map<Place, List<Term>> facts = new LinkedHashMap<>();
    candidates.forEach(
        (header, all) ->
            facts.put(
                header, Stream.concat(all.stream(), invariants.at(header).stream()).toList()));
    this.walk = new RandomWalk(words, questions, system, facts);
    candidates.keySet().forEach(header -> system.to(header).forEach(this::checkAgain));
  }

  private void checkAgain(Transition transition) {
    if (candidates.containsKey(transition.to())) {
      open.removeIf(check -> check.transition() == transition);
      open.add(new Check(transition, List.copyOf(candidates.get(transition.to()))));
    }
  }

  @Override
  public boolean step() {
    if (open.isEmpty()) {
      candidates.forEach((header, all) -> invariants.at(header).addAll(all));
      return false;
    }
    Check check = open.remove();
    Transition transition = check.transition();
    Set<Term> supposed = candidates.getOrDefault(transition.from(), new LinkedHashSet<>());
    List<Term> facts =
        check.facts().stream()
            .filter(candidates.get(transition.to())::contains)
            .filter(fact -> !supposed.contains(transition.after(fact)))
            .toList();
    List<Term> asked = new ArrayList<>(supposed);
    asked.add(terms.not(terms.all(facts.stream().map(transition::after).toList())));
    // Many facts are refuted at once, but proved more quickly one by one.
    switch (facts.size() > 1
        ? invariants.askBriefly(transition, asked)
        : invariants.ask(transition, asked)) {
      case Answer.Unsat _ -> {}
      case Answer.Sat(Assignment model) -> {
        open.addFirst(check);
        dropAlong(new RandomWalk.Move(transition, new Evaluator(model)));
      }
      case Answer.Unknown _ when facts.size() > 1 ->
          facts.forEach(fact -> open.add(new Check(transition, List.of(fact))));
      case Answer.Unknown _ -> drop(transition.to(), facts::contains);
    }
    return true;
  }

  /** What is left holds behind a move, so it has to hold behind the next one, too. */
  private void dropAlong(RandomWalk.Move first) {
    Optional<RandomWalk.Move> next = Optional.of(first);
    for (int idle = 0; next.isPresent() && idle < IDLE_MOVES; ) {
      RandomWalk.Move move = next.get();
      idle =
          drop(move.transition().to(), fact -> !move.before().holds(move.transition().after(fact)))
              ? 0
              : idle + 1;
      next = walk.behind(move);
    }
  }

  private boolean drop(Place header, Predicate<Term> broken) {
    boolean any = candidates.get(header).removeIf(broken);
    if (any) {
      system.from(header).forEach(this::checkAgain);
    }
    return any;
  }
}
