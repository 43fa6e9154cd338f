package org.farkas.search.confirm;

import java.util.Optional;
import java.util.function.Function;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.PathEnd;
import org.farkas.search.shrink.InputPointer;
import org.farkas.testcase.InputVector;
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
    return InputPointer.of(inputs)
        .filter(each -> each.slot().path().equals(path) && each.isNull(inputs))
        .flatMap(each -> each.slot().firstValid().map(to -> each.with(inputs, to)).stream())
        .findFirst();
  }
}
