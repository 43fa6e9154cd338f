package org.farkas.strategy.refine.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.DirectedGraph;
import org.farkas.expr.Remainders;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.ProgramGraph;
import org.farkas.search.graph.Step;
import org.farkas.search.graph.Vocabulary;
import org.farkas.search.graph.Write;

/**
 * Composes the steps from one cut point up to the next ones: Beyer, Cimatti, Griggio, Keremoglu,
 * Sebastiani, "Software Model Checking via Large-Block Encoding" (FMCAD 2009).
 */
final class LargeBlock {
  private final FlatUnit unit;
  private final ProgramGraph graph;
  private final Vocabulary words;
  private final TermContext terms;

  /** One value for all ways: without cycles SSA form defines a register once, before its uses. */
  private final Map<Term, Term> registers = new HashMap<>();

  private final Remainders remainders;
  private final Map<Place, Ways> arrived = new LinkedHashMap<>();

  /**
   * Some ways to a place.
   *
   * @param marks of the conditions that were evaluated on some of them
   * @param assigned registers that their last steps gave values
   */
  private record Ways(Term guard, MemoryState memory, MarkValues marks, Map<Term, Term> assigned) {}

  private LargeBlock(FlatUnit unit, ProgramGraph graph) {
    this.unit = unit;
    this.graph = graph;
    this.words = unit.words();
    this.terms = words.terms();
    this.remainders = new Remainders(terms, words::unknown);
  }

  /**
   * The transitions out of a place, for states of which something is given; empty if it is told to
   * stop.
   */
  static Optional<List<Transition>> from(
      FlatUnit unit, ProgramGraph graph, Place start, Term given, BooleanSupplier stop) {
    return new LargeBlock(unit, graph).transitions(start, given, stop);
  }

  private Optional<List<Transition>> transitions(Place start, Term given, BooleanSupplier stop) {
    arrived.put(
        start,
        new Ways(
            terms.bool(true), MemoryState.atStart(unit), new MarkValues.Unchanged(), Map.of()));
    for (Place place : inOrder(start)) {
      if (stop.getAsBoolean()) {
        return Optional.empty();
      }
      Ways ways = arrived.remove(place);
      if (ways != null) {
        registers.putAll(ways.assigned());
        Values values = new Values(ways);
        graph.from(place).forEach(step -> take(step, ways, values));
      }
    }
    List<Transition> result = new ArrayList<>();
    arrived.forEach(
        (place, ways) ->
            result.add(
                new Transition(
                    start, place, terms.and(given, ways.guard()), new Values(ways)::of)));
    return Optional.of(result);
  }

  /** The block's places, each behind all that lead to it. */
  private List<Place> inOrder(Place start) {
    List<Place> places = new ArrayList<>(List.of(start));
    Map<Place, Integer> numbers = new HashMap<>();
    List<List<Integer>> successors = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      List<Integer> next = new ArrayList<>();
      for (Step step : graph.from(places.get(i))) {
        if (step.to() instanceof Place.Code && !unit.isLoopHeader(step.to())) {
          if (numbers.putIfAbsent(step.to(), places.size()) == null) {
            places.add(step.to());
          }
          next.add(numbers.get(step.to()));
        }
      }
      successors.add(next);
    }
    return DepthFirstOrder.from(DirectedGraph.of(successors), 0).reversePostorder().stream()
        .map(places::get)
        .toList();
  }

  private void take(Step step, Ways before, Values values) {
    Term guard = terms.and(before.guard(), values.of(step.guard()));
    if (guard.isFalse()) {
      return;
    }
    Map<Term, Term> marks = new LinkedHashMap<>();
    Map<Term, Term> assigned = new LinkedHashMap<>();
    step.assigned()
        .forEach(
            (variable, value) -> {
              boolean mark = words.name(variable).orElseThrow() instanceof Vocabulary.Mark;
              (mark ? marks : assigned).put(variable, values.of(value));
            });
    arrived.merge(
        step.to(),
        new Ways(guard, values.behind(step.writes()), before.marks().with(marks), assigned),
        this::joined);
  }

  private Ways joined(Ways others, Ways one) {
    Map<Term, Term> assigned = new LinkedHashMap<>(others.assigned());
    one.assigned()
        .forEach(
            (register, value) ->
                assigned.merge(
                    register, value, (other, own) -> terms.ite(one.guard(), own, other)));
    return new Ways(
        terms.or(others.guard(), one.guard()),
        one.memory().or(one.guard(), others.memory()),
        one.marks().or(terms, one.guard(), others.marks()),
        assigned);
  }

  /** What terms are at the end of some ways. */
  private final class Values {
    private final Ways ways;
    private final Rewriting rewriting = new Rewriting(terms, this::variable);

    /** Memory behind so many writes of the piece of code that begins here. */
    private final List<MemoryState> memories = new ArrayList<>();

    Values(Ways ways) {
      this.ways = ways;
      memories.add(ways.memory());
    }

    Term of(Term term) {
      return remainders.relaxed(rewriting.of(term));
    }

    MemoryState behind(List<Write> writes) {
      while (memories.size() <= writes.size()) {
        Write next = writes.get(memories.size() - 1).map(this::of);
        memories.add(memories.getLast().behind(next));
      }
      return memories.get(writes.size());
    }

    private Term variable(Term variable) {
      return switch (words.name(variable).orElseThrow()) {
        case Vocabulary.Register _ -> {
          Term value = ways.assigned().getOrDefault(variable, registers.get(variable));
          yield value != null ? value : unit.definitions().expanded(variable);
        }
        case Vocabulary.Mark _ -> ways.marks().of(variable);
        case Vocabulary.Read read -> ways.memory().read(read.at(of(read.address())));
        case Vocabulary.Late(List<Write> writes, Vocabulary.Read read) ->
            behind(writes).read(read.at(of(read.address())));
        case Vocabulary.Variable _, Vocabulary.FunctionAddress _, Vocabulary.Unknown _ -> variable;
      };
    }
  }
}
