package org.farkas.strategy.refine.invariants;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.StronglyConnectedComponents;
import org.farkas.expr.Term;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;

/** The unit's entry and the headers of its loops, with the transitions out of them. */
final class TransitionSystem {
  private final FlatUnit unit;
  private final Map<Place, List<Transition>> out = new LinkedHashMap<>();
  private final Map<Place, List<Transition>> in = new HashMap<>();
  private final SequencedSet<Place> waiting = new LinkedHashSet<>();

  TransitionSystem(FlatUnit unit) {
    this.unit = unit;
    waiting.add(entry());
  }

  /**
   * Adds the transitions out of one more cut point, unless it is told to stop; false if it was
   * complete already.
   */
  boolean grow(BooleanSupplier stop) {
    if (waiting.isEmpty()) {
      return false;
    }
    Place start = waiting.getFirst();
    Term given = start.equals(entry()) ? meant() : unit.words().terms().bool(true);
    Optional<List<Transition>> found = LargeBlock.from(unit, unit.graph(), start, given, stop);
    if (found.isEmpty()) {
      return true;
    }
    waiting.removeFirst();
    out.put(start, found.get());
    for (Transition each : out.get(start)) {
      in.computeIfAbsent(each.to(), _ -> new ArrayList<>()).add(each);
      if (each.to() instanceof Place.Code && !out.containsKey(each.to())) {
        waiting.add(each.to());
      }
    }
    return true;
  }

  /** What the user says of the inputs. A precondition may accept all that comes to a loop of it. */
  private Term meant() {
    return unit.precondition()
        .map(
            graph ->
                LargeBlock.from(unit, graph, graph.entry(), unit.ranges(), () -> false)
                    .orElseThrow()
                    .stream()
                    .filter(each -> !(each.to() instanceof Place.Label))
                    .map(Transition::guard)
                    .toList())
        .map(unit.words().terms()::any)
        .orElse(unit.ranges());
  }

  Place entry() {
    return unit.graph().entry();
  }

  List<Transition> from(Place place) {
    return out.getOrDefault(place, List.of());
  }

  List<Transition> to(Place place) {
    return in.getOrDefault(place, List.of());
  }

  /** The headers from which some ways lead to one of these places. */
  Set<Place> leadingTo(Collection<Place> places) {
    Set<Place> result = new HashSet<>();
    Deque<Place> open = new ArrayDeque<>(places);
    while (!open.isEmpty()) {
      to(open.remove()).stream().map(Transition::from).filter(result::add).forEach(open::add);
    }
    result.remove(entry());
    return result;
  }

  /**
   * The headers of each outermost loop and the loops in it; a nest stands behind those before it.
   */
  List<List<Place>> nests() {
    List<Place> places = List.copyOf(out.keySet());
    Map<Place, Integer> numbers = new HashMap<>();
    places.forEach(place -> numbers.put(place, numbers.size()));
    List<List<Integer>> successors =
        places.stream()
            .map(
                place ->
                    from(place).stream()
                        .map(each -> numbers.get(each.to()))
                        .filter(Objects::nonNull)
                        .toList())
            .toList();
    return StronglyConnectedComponents.of(DirectedGraph.of(successors))
        .components()
        .reversed()
        .stream()
        .map(component -> component.stream().sorted().map(places::get).toList())
        .filter(nest -> !nest.contains(entry()))
        .toList();
  }
}
