package org.farkas.criteria.cover;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the fewest tests that meet all requirements, by branch and bound.
 *
 * <p>Each unmet requirement gives <em>clauses</em>: sets of tests of which one must be added.
 * Disjoint clauses need different tests, so their number is a lower bound. The search drops
 * dominated tests, takes the tests of unit clauses, and branches on the shortest clause. Of equally
 * useful tests it takes the one with the lowest number. It is deterministic.
 */
@NullMarked
public final class ExactCover {
  /** The counted work of one operation on a set of tests. */
  private static final long SET_NANOS = 40;

  private final Budget budget;
  private BitSet best;
  private boolean cut;

  private ExactCover(BitSet known, Budget budget) {
    this.best = known;
    this.budget = budget;
  }

  /**
   * The smallest cover that was found.
   *
   * @param minimal whether no smaller one exists; false if the budget ended first
   */
  public record Result(BitSet tests, boolean minimal) {}

  /**
   * Searches for a cover.
   *
   * @param tests how many there are
   * @param known meets all requirements; it is the result unless there is a smaller cover
   */
  public static Result of(int tests, List<Requirement> requirements, BitSet known, Budget budget) {
    ExactCover cover = new ExactCover(known, budget);
    BitSet all = new BitSet();
    all.set(0, tests);
    cover.search(requirements.stream().distinct().toList(), new BitSet(), all);
    return new Result(cover.best, !cover.cut);
  }

  /** Looks for a better cover that contains {@code chosen} and otherwise only {@code allowed}. */
  private void search(List<Requirement> requirements, BitSet chosen, BitSet allowed) {
    List<Requirement> unmet = requirements.stream().filter(each -> !each.metBy(chosen)).toList();
    if (unmet.isEmpty()) {
      best = chosen.cardinality() < best.cardinality() ? chosen : best;
      return;
    }
    BitSet useful = undominated(unmet, chosen, allowed);
    List<BitSet> clauses = clauses(unmet, chosen, useful);
    if (clauses.getFirst().isEmpty()) {
      return;
    }
    int bound = chosen.cardinality() + disjoint(clauses);
    List<BitSet> branches = branches(clauses);
    for (int i = 0; i < branches.size() && bound < best.cardinality(); i++) {
      if (cut || budget.exhausted()) {
        cut = true;
        return;
      }
      useful.andNot(branches.get(i)); // later branches do without it
      search(unmet, union(chosen, branches.get(i)), useful);
    }
  }

  /** The alternative additions to the cover, the most promising first. */
  private static List<BitSet> branches(List<BitSet> clauses) {
    BitSet units = new BitSet();
    clauses.stream().filter(clause -> clause.cardinality() == 1).forEach(units::or);
    if (!units.isEmpty()) {
      return List.of(units);
    }
    Map<Integer, Double> gains = new HashMap<>();
    for (BitSet clause : clauses) {
      double gain = 1.0 / clause.cardinality();
      intersection(clause, clauses.getFirst()).stream()
          .forEach(test -> gains.merge(test, gain, Double::sum));
    }
    return clauses.getFirst().stream()
        .boxed()
        .sorted(Comparator.comparingDouble(test -> -gains.getOrDefault(test, 0.0)))
        .map(ExactCover::only)
        .toList();
  }

  /** Leaves out each test that another one can replace in every set that is not hit yet. */
  private BitSet undominated(List<Requirement> unmet, BitSet chosen, BitSet allowed) {
    Set<BitSet> sets = new HashSet<>();
    for (Requirement requirement : unmet) {
      requirement.options().forEach(each -> sets.addAll(List.of(each.first(), each.second())));
    }
    sets.removeIf(chosen::intersects);
    TreeMap<Integer, BitSet> replacements = new TreeMap<>();
    for (BitSet set : sets) {
      BitSet members = intersection(set, allowed);
      members.stream()
          .forEach(
              test -> replacements.computeIfAbsent(test, _ -> union(members, members)).and(set));
      budget.spend(SET_NANOS * (1 + members.cardinality()));
    }
    BitSet useful = new BitSet();
    replacements.keySet().forEach(useful::set);
    replacements
        .descendingMap()
        .forEach(
            (test, others) -> useful.set(test, intersection(others, useful).cardinality() == 1));
    return useful;
  }

  /** The clauses, shortest first. An empty one means that a requirement cannot be met. */
  private List<BitSet> clauses(List<Requirement> unmet, BitSet chosen, BitSet useful) {
    BitSet available = union(chosen, useful);
    Set<BitSet> clauses = new LinkedHashSet<>();
    for (Requirement requirement : unmet) {
      BitSet firsts = new BitSet();
      BitSet seconds = new BitSet();
      for (Requirement.Option option : requirement.options()) {
        if (option.metBy(available)) {
          firsts.or(option.first().intersects(chosen) ? option.second() : option.first());
          seconds.or(option.second().intersects(chosen) ? option.first() : option.second());
        }
      }
      clauses.add(intersection(firsts, useful));
      clauses.add(intersection(seconds, useful));
      budget.spend(SET_NANOS * (20 + 4L * requirement.options().size()));
    }
    return clauses.stream().sorted(Comparator.comparingInt(BitSet::cardinality)).toList();
  }

  private static int disjoint(List<BitSet> clauses) {
    BitSet used = new BitSet();
    int count = 0;
    for (BitSet clause : clauses) {
      if (!clause.intersects(used)) {
        used.or(clause);
        count++;
      }
    }
    return count;
  }

  private static BitSet only(int test) {
    BitSet result = new BitSet();
    result.set(test);
    return result;
  }

  private static BitSet union(BitSet one, BitSet other) {
    BitSet result = (BitSet) one.clone();
    result.or(other);
    return result;
  }

  private static BitSet intersection(BitSet one, BitSet other) {
    BitSet result = (BitSet) one.clone();
    result.and(other);
    return result;
  }
}
