package org.farkas.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Keeps the cheapest row for each goal, and cheap variations that may kill mutants. */
@NullMarked
final class RowPool {
  /** A row must save so much to replace another. */
  private static final int LEAST_SAVING = 2;

  private static final int MAX_VARIANT_COST = 160;
  private static final int MAX_VARIANTS = 4_000;

  private final Subject subject;
  private final RowCosts costs;
  private final int[] leastCosts;
  private final Map<Integer, Row> cheapest = new TreeMap<>();
  private final Set<Integer> tried = new HashSet<>();

  /** Samples and fixtures stay even if other rows take their goals. */
  private final List<Row> pinned = new ArrayList<>();

  /** By the hash of its operations, its path and its text, the cheapest list of steps. */
  private final Map<Long, Variant> variants = new LinkedHashMap<>();

  private final Set<Integer> forbidden = new HashSet<>();

  private UnaryOperator<List<Step>> normalisation = it -> it;

  private record Variant(List<Step> steps, int cost) {}

  RowPool(Subject subject, RowCosts costs) {
    this.subject = subject;
    this.costs = costs;
    this.leastCosts = new int[subject.goalCount()];
    Arrays.fill(leastCosts, Integer.MAX_VALUE);
  }

  /** Sets what becomes of each list that is offered. */
  void normalise(UnaryOperator<List<Step>> change) {
    normalisation = change;
  }

  /** Drops the rows with some operations, now and later. Returns whether there are any. */
  boolean forbid(Set<Integer> operations) {
    if (!forbidden.addAll(operations)) {
      return false;
    }
    List<Row> rows = rows();
    pinned.removeIf(it -> !allows(it.steps()));
    variants.values().removeIf(it -> !allows(it.steps()));
    cheapest.clear();
    tried.clear();
    Arrays.fill(leastCosts, Integer.MAX_VALUE);
    rows.forEach(this::add);
    return true;
  }

  boolean allows(List<Step> steps) {
    return steps.stream().noneMatch(it -> forbidden.contains(it.operation()));
  }

  /** Runs the lists that are new, and keeps the best. Returns how many wanted goals have gained. */
  int offer(List<List<Step>> candidates, long millis) {
    List<List<Step>> fresh =
        candidates.stream()
            .map(normalisation)
            .filter(it -> !Steps.calls(it).isEmpty() && allows(it) && tried.add(hashOf(it)))
            .toList();
    List<Optional<Probe>> probes = subject.probe(fresh, millis);
    int[] hoped = leastCosts.clone();
    Map<Integer, Integer> winners = new HashMap<>();
    for (int i = 0; i < fresh.size(); i++) {
      if (probes.get(i).isPresent()) {
        Probe probe = probes.get(i).get();
        int cost = costs.of(fresh.get(i), probe);
        for (int n = 0; n < probe.goals().size(); n++) {
          int goal = probe.goals().get(n);
          if (cost + LEAST_SAVING <= hoped[goal]) {
            hoped[goal] = cost;
            winners.put(goal, i);
          }
        }
        keepVariant(fresh.get(i), probe, cost);
      }
    }
    List<List<Step>> best = winners.values().stream().sorted().distinct().map(fresh::get).toList();
    return subject.confirm(best, millis).stream()
        .flatMap(Optional::stream)
        .mapToInt(this::add)
        .sum();
  }

  /** The hash codes of enumerations differ between runs, and those of texts do not. */
  private static int hashOf(List<Step> steps) {
    int hash = 0;
    for (Step step : steps) {
      hash = 1_000_003 * hash + Objects.hash(step.operation(), step.times(), step.watched());
      for (Argument each : step.arguments()) {
        hash =
            1_000_003 * hash
                + Objects.hash(
                    each.mode().name(),
                    each.source(),
                    each.value(),
                    each.bytes(),
                    each.sample(),
                    each.edits());
      }
    }
    return hash;
  }

  private void keepVariant(List<Step> steps, Probe probe, int cost) {
    if (cost > MAX_VARIANT_COST || probe.oddities() > 0) {
      return;
    }
    long key = probe.textHash() + 31L * probe.goals().stream().map(it -> it * it).sum();
    key += steps.stream().mapToLong(it -> it.operation() * 1_000_003L).sum();
    Variant known = variants.get(key);
    if (known == null || cost < known.cost) {
      variants.put(key, new Variant(steps, cost));
    }
  }

  /** Returns the number of wanted goals that a row reaches first, or at a much lower cost. */
  int add(Row row) {
    int cost = costs.of(row);
    int gained = 0;
    boolean counts = !row.shows().isEmpty() && allows(row.steps());
    for (int n = 0; n < row.probe().goals().size() && counts; n++) {
      int goal = row.probe().goals().get(n);
      if (cost < leastCosts[goal]) {
        gained += subject.isWanted(goal) && cost < leastCosts[goal] / 5 * 4 ? 1 : 0;
        leastCosts[goal] = cost;
        cheapest.put(goal, row);
      }
    }
    return gained;
  }

  void pin(Row row) {
    pinned.add(row);
    add(row);
  }

  boolean isPinned(Row row) {
    return pinned.stream().anyMatch(it -> it.steps().equals(row.steps()));
  }

  /** The wanted goals of which a row is the cheapest. */
  BitSet goalsOf(Row row) {
    BitSet own = new BitSet();
    Set<Row> same = Collections.newSetFromMap(new IdentityHashMap<>());
    same.add(row);
    int cost = costs.of(row);
    row.probe().goals().stream()
        .filter(
            it -> leastCosts[it] == cost && subject.isWanted(it) && same.contains(cheapest.get(it)))
        .forEach(own::set);
    return own;
  }

  /** The cost of the cheapest row with a goal; the greatest integer if there is none. */
  int costOf(int goal) {
    return leastCosts[goal];
  }

  List<Row> rows() {
    Set<Row> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    return Stream.concat(pinned.stream(), cheapest.values().stream()).filter(seen::add).toList();
  }

  /** Lists that have reached nothing new, the cheapest ones first. */
  List<List<Step>> variants() {
    return variants.values().stream()
        .sorted(Comparator.comparingInt(Variant::cost))
        .limit(MAX_VARIANTS)
        .map(Variant::steps)
        .toList();
  }
}
