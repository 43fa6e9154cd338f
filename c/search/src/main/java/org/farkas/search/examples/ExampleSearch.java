package org.farkas.search.examples;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.search.Candidate;
import org.farkas.search.Examples;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.BranchFlipper;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.spi.LateSearch;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tries the {@link Examples} of a task, lets a solver continue those that it keeps, and combines
 * them with the tests of other searches. It proves nothing.
 */
@NullMarked
public final class ExampleSearch implements Search {
  /** It runs once more when the other searches have had so long to find tests. */
  private static final long AGAIN_AFTER_MILLIS = 500;

  /** So many combinations with one test may be in vain, one after the other. */
  private static final int PATIENCE = 8;

  private static final int MAX_COMBINED_TESTS = 40;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final ExampleGoals goals;
  private final BranchFlipper flipper;
  private final Deque<Examples> sources;
  private final boolean mayCover;

  /** The numbers of the tests that come from examples, or were combined with them. */
  private final Set<Integer> handled = new HashSet<>();

  private @Nullable ExampleReducer reducer;
  private Iterator<InputVector> pending = Collections.emptyIterator();
  private int combinedTests;
  private int fruitless;

  public ExampleSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.goals = new ExampleGoals(task.ledger());
    this.flipper = BranchFlipper.lookingBack(task, confirmer, statistics);
    this.sources = new ArrayDeque<>(task.known().examples());
    this.mayCover = sources.stream().anyMatch(Examples::mayCover);
  }

  /**
   * Tries examples for at most half of the budget; returns the searches that do the rest. Examples
   * that only start a solver get a quarter, so that a short budget leaves the others their turn.
   */
  public static List<Search> begin(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    ExampleSearch search = new ExampleSearch(task, confirmer, statistics);
    Budget first = task.budget().slice(task.budget().remainingMillis() / (search.mayCover ? 2 : 4));
    while (search.isNeeded() && !first.exhausted() && search.takeStep(first)) {}
    return List.of(
        search,
        LateSearch.after(AGAIN_AFTER_MILLIS, (_, _, _) -> search)
            .open(task, confirmer, statistics));
  }

  @Override
  public boolean isCheap() {
    return true;
  }

  /** After {@link #begin}, the other searches have their first turns. */
  @Override
  public long joinsAfterMillis() {
    return mayCover ? 0 : 1;
  }

  @Override
  public synchronized boolean advance(Budget budget) {
    while (isNeeded()) {
      if (budget.exhausted()) {
        return true;
      }
      // One example may take longer than a time slice.
      Budget enough =
          task.budget()
              .slice(Math.max(budget.remainingMillis(), task.budget().remainingMillis() / 4));
      if (!takeStep(enough) && !flipNext(enough) && !combineNext()) {
        break;
      }
    }
    return false;
  }

  private boolean isNeeded() {
    return !task.known().examples().isEmpty() && !task.ledger().undecided().isEmpty();
  }

  /** An example that covers nothing goes to the solver before the next one is tried. */
  private boolean takeStep(Budget budget) {
    return (!mayCover && flipNext(budget)) || tryNext(budget);
  }

  private boolean tryNext(Budget budget) {
    while (!pending.hasNext() && !sources.isEmpty()) {
      Examples source = sources.remove();
      pending =
          source.of(source.mayCover() ? task.with(budget) : task, confirmer::probe).iterator();
    }
    if (!pending.hasNext() || (combinedTests > 0 && fruitless >= PATIENCE)) {
      return false;
    }
    if (reducer == null) {
      reducer = new ExampleReducer(task, confirmer, goals, flipper::add);
    }
    int before = confirmer.candidates().size();
    fruitless = reducer.tryOut(pending.next(), budget) ? 0 : fruitless + 1;
    testsFrom(before).forEach(test -> handled.add(test.number()));
    return true;
  }

  private boolean flipNext(Budget budget) {
    if (!flipper.hasTests()) {
      return false;
    }
    int before = confirmer.candidates().size();
    if (flipper.flipNext(budget)) {
      for (Candidate test : testsFrom(before)) {
        flipper.add(test.inputs());
      }
    }
    return true;
  }

  /** Later tests have come further, so they are taken first. */
  private boolean combineNext() {
    List<Candidate> tests = confirmer.candidates();
    Optional<Candidate> next =
        tests.reversed().stream()
            .filter(test -> test.clean() && !handled.contains(test.number()))
            .findFirst();
    if (next.isEmpty() || combinedTests >= MAX_COMBINED_TESTS) {
      return false;
    }
    tests.forEach(test -> goals.note(task.ledger().observations(test.number())));
    handled.add(next.get().number());
    combinedTests++;
    fruitless = 0;
    pending = Collections.emptyIterator();
    for (Examples each : task.known().examples()) {
      pending =
          pending.hasNext() ? pending : each.combinedWith(task, next.get().inputs()).iterator();
    }
    return true;
  }

  private List<Candidate> testsFrom(int first) {
    List<Candidate> tests = confirmer.candidates();
    return tests.subList(first, tests.size());
  }
}
