package org.farkas.criteria.names;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The tests of one function that have the same cause, and how many of them show each fact. */
@NullMarked
final class Rivals {
  private final Set<String> behaviours = new HashSet<>();
  private final Map<Fact, Integer> counts = new HashMap<>();
  private int size;

  void add(String behaviour, Set<Fact> facts) {
    size++;
    behaviours.add(behaviour);
    // What always holds in a run also holds at some time.
    Set<Fact> implied = new HashSet<>(facts);
    facts.forEach(fact -> implied.add(new Fact(fact.conditions(), false)));
    implied.forEach(fact -> counts.merge(fact, 1, Integer::sum));
  }

  boolean show(String behaviour) {
    return behaviours.contains(behaviour);
  }

  /** How many of them say the same, or more. */
  int sharing(Fact fact) {
    return counts.getOrDefault(fact, 0);
  }

  int size() {
    return size;
  }
}
