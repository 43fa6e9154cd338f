package org.farkas.benchmarks.field.existing;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** For each place of a file, whether each of its outcomes is covered. */
@NullMarked
final class Outcomes {
  private final Map<Place, List<Boolean>> byPlace = new TreeMap<>();

  Set<Place> places() {
    return byPlace.keySet();
  }

  List<Boolean> at(Place place) {
    return byPlace.getOrDefault(place, List.of());
  }

  /** Adds further outcomes. A macro can put several conditions at one place. */
  void add(Place place, List<Boolean> outcomes) {
    byPlace.merge(place, outcomes, (a, b) -> Stream.concat(a.stream(), b.stream()).toList());
  }

  void addAll(Outcomes others) {
    others.byPlace.forEach(this::add);
  }

  Outcomes movedBy(UnaryOperator<Place> move) {
    Outcomes moved = new Outcomes();
    byPlace.forEach((place, outcomes) -> moved.add(move.apply(place), outcomes));
    return moved;
  }

  /** Adds another instance of a function. An outcome is covered if any instance covers it. */
  void unite(Outcomes instance) {
    instance.byPlace.forEach((place, outcomes) -> byPlace.merge(place, outcomes, Outcomes::either));
  }

  private static List<Boolean> either(List<Boolean> a, List<Boolean> b) {
    return IntStream.range(0, Math.max(a.size(), b.size()))
        .mapToObj(i -> (i < a.size() && a.get(i)) || (i < b.size() && b.get(i)))
        .toList();
  }
}
