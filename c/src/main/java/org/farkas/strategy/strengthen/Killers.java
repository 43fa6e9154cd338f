package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.strategy.simplify.VectorShrinker;
import org.farkas.strategy.strengthen.Judge.Baseline;
import org.farkas.strategy.strengthen.SurvivorSearch.Sample;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/**
 * Puts inputs that kill a mutant into the suite. They replace those of a test that covers the same,
 * if it loses no kill. Only when the search is over do the others become new tests.
 */
@NullMarked
final class Killers {
  private static final int MAX_SHRINKING_TRIALS = 120;

  private final Judge judge;
  private final UsedInputs used;
  private final Suite suite;
  private final Budget budget;
  private final SortedMap<Integer, Sample> waiting = new TreeMap<>();

  Killers(Judge judge, UsedInputs used, Suite suite, Budget budget) {
    this.judge = judge;
    this.used = used;
    this.suite = suite;
    this.budget = budget;
  }

  void offer(Sample sample, int mutant) {
    if (sample.root().isPresent()) {
      boolean fits = !sameCourse(sample.entry(), sample.run().inputs).isEmpty();
      if (fits && fit(sample.entry(), tidied(sample, mutant), mutant)) {
        return;
      }
    }
    // Inputs that descend from a test need less work to become readable.
    waiting.merge(mutant, sample, (old, next) -> old.root().isPresent() ? old : next);
  }

  /** Adds tests for the mutants that are still alive. */
  void addTests() {
    waiting.forEach(
        (mutant, sample) -> {
          if (suite.isAlive(mutant) && !budget.exhausted()) {
            InputVector inputs = tidied(sample, mutant);
            if (!fit(sample.entry(), inputs, mutant)) {
              suite.add(sample.entry(), inputs).ifPresent(test -> credit(test, mutant));
            }
          }
        });
  }

  private boolean fit(Entry entry, InputVector inputs, int mutant) {
    for (Suite.Test test : sameCourse(entry, inputs)) {
      if (suite.replace(test, inputs)) {
        credit(test, mutant);
        return true;
      }
    }
    return false;
  }

  private void credit(Suite.Test test, int mutant) {
    suite.credit(test, mutant);
    suite.measure(test, budget::exhausted);
  }

  private List<Suite.Test> sameCourse(Entry entry, InputVector inputs) {
    Optional<Entry.Course> course = entry.course(inputs);
    return suite.tests().stream()
        .filter(test -> !test.fixed && test.entry.equals(entry))
        .filter(test -> course.filter(test.course::equals).isPresent())
        .toList();
  }

  /** The sample's inputs without the changes that the kill does not need. */
  private InputVector tidied(Sample sample, int mutant) {
    Entry entry = sample.entry();
    Predicate<InputVector> kills =
        inputs ->
            !budget.exhausted()
                && entry.allows(inputs)
                && judge
                    .baseline(inputs)
                    .filter(run -> run.returns() && judge.kills(run, mutant))
                    .isPresent();
    if (sample.root().isEmpty()) {
      InputVector plain =
          new VectorShrinker(sample.run().inputs, entry.plain, kills, MAX_SHRINKING_TRIALS)
              .shrink();
      return DistinctValues.of(plain, judge, used, entry, kills);
    }
    InputVector root = sample.root().get();
    InputVector best = sample.run().inputs;
    for (InputCell cell : used.changed(best, root)) {
      InputVector undone = cell.with(best, cell.in(root) ? cell.bits(root) : 0);
      best = kills.test(undone) ? undone : best;
    }
    return judge.baseline(best).map(it -> UsedInputs.trimmed(it, root)).filter(kills).orElse(best);
  }
}
