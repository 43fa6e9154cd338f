package org.farkas.search.confirm;

import java.util.Optional;
import java.util.function.Function;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.PathEnd;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Repairs inputs whose run dereferences a NULL input pointer after it has reached a target. Often
 * the target does not depend on that pointer, so it can point to an object without any search.
 */
@NullMarked
final class NullRepairs {
  private static final int MAX_POINTERS = 8;

  private NullRepairs() {}

  /** The inputs with the pointers that their run needs, if it then has no fault at one of them. */
  static Optional<InputVector> of(
      InputVector inputs, PathEnd end, Function<InputVector, ConcreteRun> machine) {
    Optional<InputVector> next = repaired(inputs, end);
    for (int i = 0; i < MAX_POINTERS && next.isPresent(); i++) {
      ConcreteRun run = machine.apply(next.get());
      InputVector planned = run.completed().orElse(next.get());
      if (RunComparison.isClean(run.end()) || run.end() instanceof PathEnd.Bound) {
        return Optional.of(planned);
      }
      next = repaired(planned, run.end());
    }
    return Optional.empty();
  }

  static Optional<InputVector> repaired(InputVector inputs, PathEnd end) {
    return end instanceof PathEnd.Undefined fault
        ? fault.guessedSubject().flatMap(path -> withPointer(inputs, path))
        : Optional.empty();
  }

  static Optional<InputVector> withPointer(InputVector inputs, String path) {
    for (int id = 0; id < inputs.objectCount(); id++) {
      ObjectValue value = inputs.values().get(id);
      for (PointerSlot slot : inputs.object(id).slots()) {
        Optional<PointerTarget> target =
            slot.path().equals(path) && slot.in(value) instanceof PointerTarget.Null
                ? slot.choices().stream().filter(NullRepairs::isValid).findFirst()
                : Optional.empty();
        if (target.isPresent()) {
          return Optional.of(inputs.withValue(id, slot.set(value, target.get())));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isValid(PointerTarget target) {
    return target instanceof PointerTarget.Into || target instanceof PointerTarget.Function;
  }
}
