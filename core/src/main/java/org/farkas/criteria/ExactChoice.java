package org.farkas.criteria;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.farkas.base.Budget;
import org.farkas.criteria.cover.ExactCover;
import org.farkas.criteria.cover.Requirement;
import org.farkas.model.Decision;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;

/** States the choice among tests, or among rows, as a problem for {@link ExactCover}. */
@NullMarked
public final class ExactChoice<T> {
  private final List<T> candidates;
  private final Map<Object, BitSet> byDuty = new LinkedHashMap<>();
  private final Map<Integer, Map<DecisionRow, BitSet>> byRow = new HashMap<>();
  private final List<Requirement> pairs = new ArrayList<>();

  /**
   * Begins a problem in which every duty of a candidate is required.
   *
   * @param candidates the preferred ones first
   * @param rows what a candidate contributes to pairs
   */
  public ExactChoice(
      List<T> candidates,
      Function<T, Collection<?>> duties,
      Function<T, Collection<DecisionRow>> rows) {
    this.candidates = List.copyOf(candidates);
    for (int i = 0; i < candidates.size(); i++) {
      for (Object duty : duties.apply(candidates.get(i))) {
        byDuty.computeIfAbsent(duty, _ -> new BitSet()).set(i);
      }
      for (DecisionRow row : rows.apply(candidates.get(i))) {
        byRow
            .computeIfAbsent(row.decision(), _ -> new LinkedHashMap<>())
            .computeIfAbsent(row, _ -> new BitSet())
            .set(i);
      }
    }
  }

  /** Also requires some unique-cause pair for each condition that has one among the candidates. */
  public void requirePairs(Decision decision) {
    Map<DecisionRow, BitSet> shown = byRow.getOrDefault(decision.id(), Map.of());
    Masking masking = Masking.of(decision);
    Map<DecisionRow, BitSet> unmasked = new HashMap<>();
    shown.keySet().forEach(row -> unmasked.put(row, masking.unmasked(row)));
    for (int i = 0; i < decision.conditions().size(); i++) {
      int position = i;
      List<Map.Entry<DecisionRow, BitSet>> deciding =
          shown.entrySet().stream()
              .filter(each -> Objects.requireNonNull(unmasked.get(each.getKey())).get(position))
              .toList();
      List<Requirement.Option> options = new ArrayList<>();
      for (Map.Entry<DecisionRow, BitSet> one : deciding) {
        BitSet partners = new BitSet();
        deciding.stream()
            .filter(other -> UniqueCausePairing.isPair(one.getKey(), other.getKey(), position))
            .forEach(other -> partners.or(other.getValue()));
        if (!partners.isEmpty()) {
          options.add(new Requirement.Option(one.getValue(), partners));
        }
      }
      if (!options.isEmpty()) {
        pairs.add(new Requirement(options));
      }
    }
  }

  /**
   * A choice that meets all requirements.
   *
   * @param minimal whether no smaller one does
   */
  public record Choice<T>(List<T> chosen, boolean minimal) {}

  /** The smallest choice found within the budget; {@code known} meets all requirements. */
  public Choice<T> solve(Collection<T> known, Budget budget) {
    List<Requirement> requirements = new ArrayList<>(pairs);
    byDuty.values().forEach(each -> requirements.add(Requirement.anyOf(each)));
    Set<T> members = new HashSet<>(known);
    BitSet start = new BitSet();
    for (int i = 0; i < candidates.size(); i++) {
      start.set(i, members.contains(candidates.get(i)));
    }
    ExactCover.Result result = ExactCover.of(candidates.size(), requirements, start, budget);
    return new Choice<>(
        result.tests().stream().mapToObj(candidates::get).toList(), result.minimal());
  }
}
