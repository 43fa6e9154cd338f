package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.farkas.base.reduce.Reducer;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.model.RunEnd;
import org.farkas.search.UnitTask;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Changes inputs until no check of UBSan fails in their native run. It makes numbers smaller and
 * pointers non-NULL: first all at once, then in halves.
 */
@NullMarked
final class CleanInputs {
  private static final int MAX_RUNS = 150;

  /** After so many searches in vain, the undefined behaviour is probably on every path. */
  private static final int MAX_FRUITLESS_SEARCHES = 4;

  private final UnitTask task;
  private final Predicate<InputVector> valid;
  private final Function<InputVector, NativeRun> runner;
  private int fruitless;

  /**
   * Prepares the searches of one unit.
   *
   * @param valid whether inputs satisfy the precondition
   */
  CleanInputs(
      UnitTask task, Predicate<InputVector> valid, Function<InputVector, NativeRun> runner) {
    this.task = task;
    this.valid = valid;
    this.runner = runner;
  }

  /**
   * Similar inputs whose run is clean and covers the same open targets; empty if none are found.
   */
  Optional<InputVector> of(InputVector inputs, NativeRun run) {
    if (fruitless >= MAX_FRUITLESS_SEARCHES) {
      return Optional.empty();
    }
    Search search = new Search(inputs, run);
    search.apply(numbers(search.best, 1));
    search.apply(pointers(search.best));
    search.apply(numbers(search.best, 0));
    search.apply(numbers(search.best, 3));
    search.apply(numbers(search.best, 7));
    fruitless += search.failures == 0 ? 0 : 1;
    return search.failures == 0 ? Optional.of(search.best) : Optional.empty();
  }

  private final class Search {
    private final RunEnd end;
    private final List<Target> wanted;
    private InputVector best;
    private int failures;
    private int runs;

    Search(InputVector inputs, NativeRun run) {
      this.end = run.end();
      this.wanted = task.ledger().preview(run.trace()).newlyCovered();
      this.best = inputs;
      this.failures = run.undefinedOperations();
    }

    private boolean coversEnough(NativeRun run) {
      Ledger.Credit credit = task.ledger().preview(run.trace());
      return run.end().equals(end)
          && credit.addsSomething()
          && credit.newlyCovered().containsAll(wanted);
    }

    void apply(List<UnaryOperator<InputVector>> changes) {
      Reducer.inHalves(changes, some -> failures == 0 || runs++ >= MAX_RUNS || attempt(some));
    }

    /** Returns whether the changed inputs cover enough. */
    private boolean attempt(List<UnaryOperator<InputVector>> changes) {
      InputVector changed = best;
      for (UnaryOperator<InputVector> change : changes) {
        changed = change.apply(changed);
      }
      if (!ContractWalk.keeps(changed, task.options()) || !valid.test(changed)) {
        return false;
      }
      NativeRun run = runner.apply(changed);
      boolean covers = coversEnough(run);
      // Changes that do not help are dropped, since the machine might find fault with them.
      if (covers && run.undefinedOperations() < failures) {
        best = changed;
        failures = run.undefinedOperations();
      }
      return covers;
    }
  }

  /** For each integer with more than so many bits, the change that clears the others. */
  private static List<UnaryOperator<InputVector>> numbers(InputVector inputs, int bits) {
    Set<String> addresses = BaseAddresses.of(inputs.layout()).keySet();
    List<UnaryOperator<InputVector>> changes = new ArrayList<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      if (object.origin() instanceof InputObject.InitialVariable || object.holdsInput()) {
        continue;
      }
      for (InputCell cell : InputCell.of(object).toList()) {
        long low = cell.bits(inputs) & ((1L << bits) - 1);
        if (!cell.floating()
            && low != cell.bits(inputs)
            && !addresses.contains(cell.cell().path())) {
          changes.add(old -> cell.with(old, low));
        }
      }
    }
    return changes;
  }

  /** For each null pointer that may point to an object, the change that makes it do so. */
  private static List<UnaryOperator<InputVector>> pointers(InputVector inputs) {
    List<UnaryOperator<InputVector>> changes = new ArrayList<>();
    for (InputPointer pointer : InputPointer.of(inputs).filter(it -> it.isNull(inputs)).toList()) {
      pointer.slot().choices().stream()
          .filter(PointerTarget.Into.class::isInstance)
          .findFirst()
          .ifPresent(target -> changes.add(old -> pointer.with(old, target)));
    }
    return changes;
  }
}
