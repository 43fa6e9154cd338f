package org.farkas.criteria;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.criteria.mutants.ExpectedKills;
import org.farkas.model.Decision;
import org.farkas.trace.DecisionRow;

/** Turns what tests do into obligations for the {@link SuiteMinimiser}. */
final class SuiteChoice {
  private final Ledger ledger;
  private final SuitePlan.Sets sets;
  private final IntToLongFunction cost;

  /** For the exact cover; empty if the greedy one is wanted. */
  private final Optional<Budget> exact;

  private boolean minimal;

  SuiteChoice(Ledger ledger, SuitePlan.Sets sets, IntToLongFunction cost, Optional<Budget> exact) {
    this.exact = exact;
    this.minimal = exact.isPresent();
    this.ledger = ledger;
    this.sets = sets;
    this.cost = cost;
  }

  /** Whether every choice so far is known to be the smallest. */
  boolean minimal() {
    return minimal;
  }

  private boolean clean(int test) {
    return !sets.unclean().contains(test);
  }

  private boolean regular(int test) {
    return clean(test) && !sets.instrumented().contains(test);
  }

  /**
   * Of the clean tests that need no instrumented text, those that do everything all of them do; and
   * those that are kept anyway.
   */
  List<Integer> clean(List<Decision> decisions) {
    Pairs pairs = new Pairs(this::regular);
    if (ledger.gap().isPresent()) {
      return clean(this::regular, pairs.completing(ledger.gap().get()), Set.of(), List.of());
    }
    decisions.forEach(pairs::add);
    return clean(this::regular, pairs.rows(), Set.of(), decisions);
  }

  /**
   * Of the other clean tests, those needed for targets that are not done, and for pairs that the
   * first do not show; and those that are kept anyway.
   */
  List<Integer> instrumented(List<Decision> decisions, Set<Target> done) {
    if (sets.instrumented().isEmpty()) {
      return List.of();
    }
    Pairs shown = new Pairs(this::regular);
    Pairs all = new Pairs(this::clean);
    for (Decision decision : decisions) {
      for (int i = 0; i < decision.conditions().size(); i++) {
        if (!shown.add(decision, i)) {
          all.add(decision, i);
        }
      }
    }
    Set<DecisionRow> rows = new HashSet<>(all.rows());
    Pairs regular = new Pairs(this::regular);
    rows.removeIf(regular.seen()::contains);
    minimal &= rows.isEmpty(); // other pairs might need fewer tests
    return clean(test -> clean(test) && !regular(test), rows, done, List.of());
  }

  private List<Integer> clean(
      IntPredicate some, Set<DecisionRow> rows, Set<Target> done, List<Decision> anyPairs) {
    SequencedMap<Integer, Set<Object>> duties = new LinkedHashMap<>();
    ledger
        .tests()
        .forEach(
            (test, seen) -> {
              if (some.test(test)) {
                Set<Object> own = new LinkedHashSet<>(ledger.servedBy(test));
                own.removeAll(done);
                seen.rows().stream().filter(rows::contains).forEach(own::add);
                if (regular(test)) {
                  ExpectedKills kills = ledger.expectedKills();
                  own.addAll(ledger.gap().isEmpty() ? kills.of(test) : kills.survivorsOf(test));
                }
                if (sets.kept().contains(test)) {
                  own.add(test); // what no other test does
                }
                duties.put(test, own);
              }
            });
    leaveToBetterTests(duties);
    return minimise(duties, anyPairs);
  }

  /** A test does not count for a target that a test with fewer drawbacks covers. */
  private void leaveToBetterTests(Map<Integer, Set<Object>> duties) {
    if (duties.keySet().stream().map(this::drawback).distinct().count() <= 1) {
      return;
    }
    Map<Object, Integer> best = new HashMap<>();
    duties.forEach((test, own) -> own.forEach(duty -> best.merge(duty, drawback(test), Math::min)));
    duties.forEach(
        (test, own) ->
            own.removeIf(duty -> duty instanceof Target && best.get(duty) < drawback(test)));
  }

  private int drawback(int test) {
    return sets.drawbacks().getOrDefault(test, 0);
  }

  /** Of the others, those needed for targets that are not done. */
  List<Integer> unclean(Set<Target> done) {
    SequencedMap<Integer, Set<Object>> duties = new LinkedHashMap<>();
    for (int test : ledger.tests().keySet()) {
      if (!clean(test)) {
        Set<Object> own = new LinkedHashSet<>(ledger.servedBy(test));
        own.removeAll(done);
        duties.put(test, own);
      }
    }
    return minimise(duties, List.of());
  }

  /**
   * Chooses tests that do all duties.
   *
   * @param anyPairs decisions whose rows among the duties stand for any unique-cause pairs
   */
  private List<Integer> minimise(
      SequencedMap<Integer, Set<Object>> duties, List<Decision> anyPairs) {
    List<Integer> greedy = greedy(duties);
    if (exact.isEmpty() || greedy.size() <= 1) {
      return greedy;
    }
    ExactChoice<Integer> problem =
        new ExactChoice<>(
            duties.keySet().stream().sorted(Comparator.comparingLong(cost::applyAsLong)).toList(),
            test ->
                duties.get(test).stream()
                    .filter(duty -> anyPairs.isEmpty() || !(duty instanceof DecisionRow))
                    .toList(),
            test -> ledger.tests().get(test).rows());
    anyPairs.forEach(problem::requirePairs);
    ExactChoice.Choice<Integer> choice = problem.solve(greedy, exact.get());
    minimal &= choice.minimal();
    return choice.chosen().stream().sorted().toList();
  }

  private List<Integer> greedy(SequencedMap<Integer, Set<Object>> duties) {
    Map<Object, Integer> numbers = new HashMap<>();
    List<SuiteMinimiser.Offer> offers = new ArrayList<>();
    duties.forEach(
        (test, own) -> {
          BitSet obligations = new BitSet();
          for (Object duty : own) {
            obligations.set(numbers.computeIfAbsent(duty, _ -> numbers.size()));
          }
          offers.add(new SuiteMinimiser.Offer(test, obligations, cost.applyAsLong(test)));
        });
    return SuiteMinimiser.minimise(offers);
  }

  /** One unique-cause pair per condition, preferring rows that serve another condition already. */
  private final class Pairs {
    private final Map<Integer, List<DecisionRow>> byDecision;
    private final Set<DecisionRow> seen = new LinkedHashSet<>();
    private final Set<DecisionRow> chosen = new HashSet<>();
    private final Pairing pairing = new UniqueCausePairing();

    /**
     * @param some the tests whose rows count
     */
    Pairs(IntPredicate some) {
      ledger
          .tests()
          .forEach(
              (test, observations) -> {
                if (some.test(test)) {
                  seen.addAll(observations.rows());
                }
              });
      byDecision = seen.stream().collect(Collectors.groupingBy(DecisionRow::decision));
    }

    Set<DecisionRow> seen() {
      return seen;
    }

    /** The rows of the pairs that were added. */
    Set<DecisionRow> rows() {
      return chosen;
    }

    /** The rows that the pair targets need besides those of existing tests. */
    Set<DecisionRow> completing(CoverageGap gap) {
      for (DecisionRow row : gap.rows()) {
        chosen.add(row);
        byDecision.computeIfAbsent(row.decision(), _ -> new ArrayList<>()).add(row);
      }
      for (PairTarget pair : ledger.pairs()) {
        add(ledger.source().decisions().get(pair.decision()), pair.position());
      }
      gap.rows().forEach(chosen::remove);
      minimal &= chosen.isEmpty(); // other pairs might need fewer tests
      return chosen;
    }

    void add(Decision decision) {
      for (int i = 0; i < decision.conditions().size(); i++) {
        add(decision, i);
      }
    }

    /** Adds a pair for a condition, if there is one. */
    boolean add(Decision decision, int condition) {
      List<DecisionRow> rows = byDecision.computeIfAbsent(decision.id(), _ -> new ArrayList<>());
      rows.sort(Comparator.comparing(row -> !chosen.contains(row)));
      Optional<RowPair> pair = pairing.pair(rows, condition);
      pair.ifPresent(each -> chosen.addAll(List.of(each.whenTrue(), each.whenFalse())));
      return pair.isPresent();
    }
  }
}
