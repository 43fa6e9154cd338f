package org.farkas.strategy.strengthen;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.search.shrink.UnusedInputs;
import org.farkas.search.shrink.VectorShrinker;
import org.farkas.strategy.strengthen.Judge.Fate;
import org.farkas.strategy.strengthen.SurvivorSearch.Sample;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Puts inputs that kill a mutant into the suite. They replace those of a test that covers the same,
 * if it loses no kill. Only when the search is over do the others become new tests.
 */
@NullMarked
final class Killers {
  private static final int MAX_SHRINKING_TRIALS = 120;
  private static final int MAX_CHANCES = 12;
  private static final int MAX_RAW_VALUES = 60;

  private final Judge judge;
  private final UsedInputs used;
  private final Suite suite;
  private final Budget budget;
  private final SortedMap<Integer, Sample> waiting = new TreeMap<>();
  private final Map<Integer, Integer> chances = new HashMap<>();

  Killers(Judge judge, UsedInputs used, Suite suite, Budget budget) {
    this.judge = judge;
    this.used = used;
    this.suite = suite;
    this.budget = budget;
  }

  void offer(Sample sample, int mutant) {
    if (sample.root().isPresent()) {
      boolean fits = !sameCourse(sample.entry(), sample.run().inputs).isEmpty();
      if (fits && fit(sample.entry(), tidied(sample, mutant, Fate.KILLED), mutant)) {
        return;
      }
    }
    // Inputs that descend from a test need less work to become readable.
    waiting.merge(mutant, sample, (old, next) -> old.root().isPresent() ? old : next);
  }

  /**
   * Undefined behaviour is no sure kill, so it earns no new test. But each old test that can be
   * made to provoke it is another chance.
   */
  void offerUndefined(Sample sample, int mutant) {
    if (sample.root().isEmpty() || chances.merge(mutant, 1, Integer::sum) > MAX_CHANCES) {
      return;
    }
    for (Suite.Test test : sameCourse(sample.entry(), sample.run().inputs)) {
      if (judge.fate(test.baseline, mutant) != Fate.UNDEFINED) {
        suite.replace(test, tidied(sample, mutant, Fate.UNDEFINED));
      }
    }
  }

  /** Adds tests for the mutants that are still alive. */
  void addTests() {
    waiting.forEach(
        (mutant, sample) -> {
          if (suite.isAlive(mutant) && !budget.exhausted()) {
            InputVector inputs = tidied(sample, mutant, Fate.KILLED);
            // One more kill does not pay for raw inputs of hundreds of lines.
            boolean raw = sample.root().isEmpty() && UnusedInputs.values(inputs) > MAX_RAW_VALUES;
            if (!raw
                && !fit(sample.entry(), inputs, mutant)
                && !transplant(sample, inputs, mutant)) {
              Optional<Suite.Test> added =
                  suite.add(sample.entry(), inputs, sample.root().orElse(inputs));
              added.ifPresent(test -> credit(test, mutant));
              added.ifPresent(suite::absorb);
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

  /** Gives another test just the values that the kill needs, such as a second boundary. */
  private boolean transplant(Sample sample, InputVector inputs, int mutant) {
    List<InputCell> needed =
        sample.root().map(root -> used.changed(inputs, root)).orElse(List.of());
    for (Suite.Test test : suite.tests().reversed()) {
      InputVector own = test.baseline.inputs;
      if (needed.isEmpty()
          || test.fixed
          || !test.baseline.reached().get(mutant)
          || !test.entry.equals(sample.entry())
          || !needed.stream().allMatch(cell -> cell.isAlike(inputs, own))
          || budget.exhausted()) {
        continue;
      }
      InputVector changed = own;
      for (InputCell cell : needed) {
        changed = cell.with(changed, cell.bits(inputs));
      }
      if (judge.baseline(changed).filter(run -> judge.kills(run, mutant)).isPresent()
          && suite.keeps(test, changed)
          && suite.replace(test, changed)) {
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

  /** A solver's large numbers become the smallest that do. */
  private static InputVector plainer(
      InputVector inputs, InputCell cell, Predicate<InputVector> kills) {
    if (Variations.isReadable(cell, inputs) || cell.isLeast(inputs, kills)) {
      return inputs;
    }
    for (double value : Variations.readableValues(cell, inputs)) {
      InputVector plain = cell.with(inputs, cell.encode(value));
      if (kills.test(plain)) {
        return plain;
      }
    }
    long fails = 0;
    long does = cell.floating() ? 0 : cell.integer(inputs);
    InputVector best = inputs;
    for (int i = 0; i < Integer.SIZE && Math.abs(does - fails) > 1; i++) {
      long middle = fails + (does - fails) / 2;
      InputVector smaller = cell.with(inputs, cell.encode(middle));
      if (kills.test(smaller)) {
        does = middle;
        best = smaller;
      } else {
        fails = middle;
      }
    }
    return best;
  }

  /** The sample's inputs without the changes that the mutant's fate does not need. */
  private InputVector tidied(Sample sample, int mutant, Fate fate) {
    Entry entry = sample.entry();
    Predicate<InputVector> kills =
        inputs ->
            !budget.exhausted()
                && entry.allows(inputs)
                && judge
                    .baseline(inputs)
                    .filter(run -> run.returns() && judge.fate(run, mutant) == fate)
                    .isPresent();
    if (sample.root().isEmpty()) {
      InputVector raw = sample.run().inputs;
      InputVector cleared =
          UnusedInputs.cleared(raw, sample.run().original.accessed(), entry.plain);
      InputVector plain =
          new VectorShrinker(
                  kills.test(cleared) ? cleared : raw, entry.plain, kills, MAX_SHRINKING_TRIALS)
              .shrink();
      return DistinctValues.of(plain, judge, used, entry, kills);
    }
    InputVector root = sample.root().get();
    InputVector best = sample.run().inputs;
    for (InputPointer pointer : UsedInputs.setSince(best, root)) {
      InputVector undone = pointer.with(best, new PointerTarget.Null());
      best = kills.test(undone) ? undone : best;
    }
    for (InputCell cell : used.changed(best, root)) {
      InputVector undone = cell.with(best, cell.isAlike(best, root) ? cell.bits(root) : 0);
      best = kills.test(undone) ? undone : plainer(best, cell, kills);
    }
    return judge.baseline(best).map(it -> UsedInputs.trimmed(it, root)).filter(kills).orElse(best);
  }
}
