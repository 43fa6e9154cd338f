package org.farkas.strategy.refine.invariants;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Questions;
import org.farkas.search.graph.Vocabulary;

/**
 * Tries to prove that no run comes to some places, by the cheapest means first: without any
 * invariant; orders that hold in every iteration; clauses over modes; sums; clauses over orders.
 * Where limits were in the way, all is done again with larger ones. For one thread.
 */
public final class InvariantProver {
  private static final long FIRST_QUERY_MILLIS = 400;
  private static final int FIRST_STEPS = 200;
  private static final int MOST_PATIENCE = 64;

  private final Vocabulary words;
  private final TermContext terms;
  private final Questions questions;
  private final TransitionSystem system;
  private final LoopInvariants invariants;
  private final Supplier<Collection<Place>> goals;
  private final Map<Place, Predicates> predicates = new HashMap<>();
  private final Deque<Job> agenda = new ArrayDeque<>();

  /** Made once the system is complete, if an invariant is needed at all. */
  private StateVariables state;

  /** How many times the first limits a pass has. */
  private int patience = 1;

  private boolean stepsRanOut;

  /**
   * @param goals the places that are still wanted: fewer and fewer
   */
  public InvariantProver(FlatUnit unit, Questions questions, Supplier<Collection<Place>> goals) {
    this.words = unit.words();
    this.terms = words.terms();
    this.system = new TransitionSystem(unit);
    this.invariants = new LoopInvariants(terms, system, questions);
    this.goals = goals;
    this.questions = questions;
    invariants.allow(FIRST_QUERY_MILLIS);
    agenda.add(() -> system.grow(questions::outOfTime));
    forEachGoal(this::exclusion);
    later(
        () -> {
          state = new StateVariables(words, system);
          return List.of(state::grow);
        });
    planPass();
  }

  private void planPass() {
    forEachNest(header -> bothWays(predicates(header).orders()));
    forEachGoal(goal -> clauses(goal, Predicates::modes));
    forEachNest(
        header ->
            Stream.concat(
                bothWays(predicates(header).orders()), predicates(header).sums().stream()));
    forEachGoal(goal -> clauses(goal, Predicates::orders));
  }

  /** Does a little more; false if nothing is left to try. */
  public boolean step() {
    if (agenda.isEmpty()) {
      if (patience == MOST_PATIENCE || !stepsRanOut && !invariants.timedOut()) {
        return false;
      }
      patience *= 4;
      stepsRanOut = false;
      invariants.allow(patience * FIRST_QUERY_MILLIS);
      planPass();
    }
    Job job = agenda.removeFirst();
    if (job.step()) {
      agenda.addFirst(job);
    }
    return true;
  }

  /** Whether every method has been tried once. Later passes repeat them with larger limits. */
  public boolean finishedFirstPass() {
    return patience > 1;
  }

  /** Jobs that are made when all before them are done. */
  private void later(Supplier<List<Job>> jobs) {
    agenda.add(planning(jobs));
  }

  private Job planning(Supplier<List<Job>> jobs) {
    return () -> {
      jobs.get().reversed().forEach(agenda::addFirst);
      return false;
    };
  }

  private void forEachGoal(Function<Place, Job> job) {
    later(() -> goals.get().stream().map(goal -> whileWanted(goal, job.apply(goal))).toList());
  }

  private Job whileWanted(Place goal, Job job) {
    return () -> !excludes(goal) && goals.get().contains(goal) && job.step();
  }

  private void forEachNest(Function<Place, Stream<Term>> guesses) {
    later(
        () -> {
          Set<Place> relevant = system.leadingTo(goals.get());
          return system.nests().stream()
              .filter(relevant::containsAll)
              .map(
                  nest ->
                      planning(
                          () ->
                              List.of(
                                  houdini(nest, guesses), planning(() -> exclusionsBehind(nest)))))
              .toList();
        });
  }

  private List<Job> exclusionsBehind(List<Place> nest) {
    return nest.stream()
        .flatMap(header -> system.from(header).stream())
        .map(Transition::to)
        .distinct()
        .map(goal -> whileWanted(goal, exclusion(goal)))
        .toList();
  }

  private Job exclusion(Place goal) {
    return () -> {
      invariants.exclude(goal);
      return false;
    };
  }

  /** A header has to carry what was found before the nest, and what its other headers need. */
  private Job houdini(List<Place> nest, Function<Place, Stream<Term>> guesses) {
    Map<Place, SequencedSet<Term>> candidates = new LinkedHashMap<>();
    Set<Term> carried = new LinkedHashSet<>();
    for (Place header : nest) {
      candidates.put(
          header, guesses.apply(header).collect(Collectors.toCollection(LinkedHashSet::new)));
      system.to(header).forEach(each -> carried.addAll(invariants.at(each.from())));
      carried.addAll(candidates.get(header));
    }
    candidates.forEach(
        (header, all) ->
            carried.stream().filter(each -> state.describe(header, each)).forEach(all::add));
    return new Houdini(words, questions, system, invariants, candidates);
  }

  private Stream<Term> bothWays(Collection<Term> some) {
    return some.stream().flatMap(each -> Stream.of(each, terms.not(each)));
  }

  private Job clauses(Place goal, Function<Predicates, Collection<Term>> kind) {
    Map<Place, Collection<Term>> chosen = new HashMap<>();
    Job search =
        new PropertyDirected(
            terms,
            system,
            invariants,
            header -> chosen.computeIfAbsent(header, _ -> kind.apply(predicates(header))),
            goal);
    return new Job() {
      private int stepsLeft = patience * FIRST_STEPS;

      @Override
      public boolean step() {
        stepsRanOut |= --stepsLeft == 0;
        return stepsLeft > 0 && search.step();
      }
    };
  }

  private Predicates predicates(Place header) {
    return predicates.computeIfAbsent(header, _ -> new Predicates(words, system, state, header));
  }

  /** Whether it is proved that no run comes to a place. */
  public boolean excludes(Place place) {
    return invariants.excludes(place);
  }

  /** The facts that the proofs so far rest on, by places. */
  public Map<Place, List<Term>> invariant() {
    return invariants.proved();
  }

  /** How much is proved so far; it grows with each place that is excluded. */
  public int provedFacts() {
    return invariants.provedFacts();
  }
}
