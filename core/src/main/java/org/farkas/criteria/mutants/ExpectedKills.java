package org.farkas.criteria.mutants;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/**
 * The mutants that each test of a ledger is expected to kill. A suite keeps a test for each of
 * them. An expectation is no verdict: only a failing run of a delivered test shows a kill.
 */
@NullMarked
public final class ExpectedKills {
  private final Map<Integer, SortedSet<Mutant>> byTest = new HashMap<>();

  private final Map<Integer, Set<Integer>> byMutant = new HashMap<>();

  private Predicate<Mutant> survivesExistingTests = _ -> false;

  /** Says which mutants the existing tests are known to leave alive. */
  public synchronized void setSurvivors(Predicate<Mutant> survives) {
    survivesExistingTests = survives;
  }

  /** Those of a test's mutants. Beside existing tests, only they earn it a place in the suite. */
  public synchronized List<Mutant> survivorsOf(int test) {
    return of(test).stream().filter(survivesExistingTests).toList();
  }

  /** Adds to what a test is expected to kill. */
  public synchronized void add(int test, Collection<Mutant> mutants) {
    byTest
        .computeIfAbsent(test, _ -> new TreeSet<>(Comparator.comparingInt(Mutant::id)))
        .addAll(mutants);
    mutants.forEach(each -> byMutant.computeIfAbsent(each.id(), _ -> new HashSet<>()).add(test));
  }

  /** The mutants of a test, by number. */
  public synchronized List<Mutant> of(int test) {
    SortedSet<Mutant> killed = byTest.get(test);
    return killed == null ? List.of() : List.copyOf(killed);
  }

  /** The first mutant that a test kills and no other test of the suite does. */
  public synchronized Optional<Mutant> onlyBy(int test, Set<Integer> suite) {
    return of(test).stream()
        .filter(
            mutant ->
                byMutant.getOrDefault(mutant.id(), Set.of()).stream()
                    .noneMatch(other -> other != test && suite.contains(other)))
        .findFirst();
  }
}
