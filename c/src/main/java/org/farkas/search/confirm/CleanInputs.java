package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.farkas.source.CType;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/**
 * Changes inputs until no check of UBSan fails in their native run. It makes numbers smaller and
 * pointers non-NULL: first all at once, then in halves.
 */
@NullMarked
final class CleanInputs {
  private static final int MAX_RUNS = 150;

  private final Predicate<InputVector> valid;
  private final Function<InputVector, NativeRun> runner;
  private final Predicate<NativeRun> useful;
  private InputVector best;
  private int failures;
  private int runs;

  private CleanInputs(
      InputVector inputs,
      int failures,
      Predicate<InputVector> valid,
      Function<InputVector, NativeRun> runner,
      Predicate<NativeRun> useful) {
    this.best = inputs;
    this.failures = failures;
    this.valid = valid;
    this.runner = runner;
    this.useful = useful;
  }

  /**
   * Similar inputs whose run is clean; empty if none were found.
   *
   * @param valid whether inputs satisfy the user's options
   * @param useful whether a run covers enough to replace the given one
   */
  static Optional<InputVector> of(
      InputVector inputs,
      NativeRun run,
      Predicate<InputVector> valid,
      Function<InputVector, NativeRun> runner,
      Predicate<NativeRun> useful) {
    CleanInputs search =
        new CleanInputs(
            inputs,
            run.undefinedOperations(),
            valid,
            runner,
            each -> each.end().equals(run.end()) && useful.test(each));
    search.apply(numbers(search.best, 1));
    search.apply(pointers(search.best));
    search.apply(numbers(search.best, 0));
    search.apply(numbers(search.best, 3));
    search.apply(numbers(search.best, 7));
    return search.failures == 0 ? Optional.of(search.best) : Optional.empty();
  }

  private void apply(List<UnaryOperator<InputVector>> changes) {
    if (changes.isEmpty() || failures == 0 || runs++ >= MAX_RUNS) {
      return;
    }
    InputVector changed = best;
    for (UnaryOperator<InputVector> change : changes) {
      changed = change.apply(changed);
    }
    Optional<NativeRun> run = Optional.of(changed).filter(valid).map(runner).filter(useful);
    if (run.isPresent()) {
      // Changes that do not help are dropped, since the machine might find fault with them.
      if (run.get().undefinedOperations() < failures) {
        best = changed;
        failures = run.get().undefinedOperations();
      }
    } else if (changes.size() > 1) {
      apply(changes.subList(0, changes.size() / 2));
      apply(changes.subList(changes.size() / 2, changes.size()));
    }
  }

  /** For each integer with more than so many bits, the change that clears the others. */
  private static List<UnaryOperator<InputVector>> numbers(InputVector inputs, int bits) {
    List<UnaryOperator<InputVector>> changes = new ArrayList<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      if (object.origin() instanceof InputObject.InitialVariable || object.holdsInput()) {
        continue;
      }
      for (ScalarCell cell : ScalarCell.of(object)) {
        long value = cell.get(inputs.values().get(id));
        long low = value & ((1L << bits) - 1);
        if (!(cell.type() instanceof CType.Floating)
            && low != value
            && !BaseAddresses.of(inputs.layout()).containsKey(cell.path())) {
          changes.add(
              change(object, old -> old.withBits(cell.bitOffset(), cell.bitWidth(), low)));
        }
      }
    }
    return changes;
  }

  /** For each null pointer that may point to an object, the change that makes it do so. */
  private static List<UnaryOperator<InputVector>> pointers(InputVector inputs) {
    List<UnaryOperator<InputVector>> changes = new ArrayList<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      for (PointerSlot slot : object.slots()) {
        if (slot.in(inputs.values().get(id)) instanceof PointerTarget.Null) {
          slot.choices().stream()
              .filter(PointerTarget.Into.class::isInstance)
              .findFirst()
              .ifPresent(target -> changes.add(change(object, old -> slot.set(old, target))));
        }
      }
    }
    return changes;
  }

  private static UnaryOperator<InputVector> change(
      InputObject object, UnaryOperator<ObjectValue> change) {
    return inputs -> inputs.with(object, change.apply(inputs.values().get(object.id())));
  }
}
