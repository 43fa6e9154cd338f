package org.farkas.search;

import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.jspecify.annotations.NullMarked;

/**
 * A source of inputs that guide a search, such as the user's sample files. Unlike seeds, examples
 * are shrunk, and become tests only for the targets that they add. No proof depends on them.
 */
@NullMarked
public interface Examples {
  /**
   * Inputs for the task's entry function, the most promising first; none if it has none for that
   * entry. The stream is read only as far as time allows.
   *
   * @param probe runs inputs natively, and credits nothing
   */
  Stream<InputVector> of(UnitTask task, Function<InputVector, NativeRun> probe);

  /** Whether the examples may cover targets as they are. If not, they only start a solver. */
  default boolean mayCover() {
    return true;
  }

  /** Inputs that combine the examples with a test that a search has found. */
  default Stream<InputVector> combinedWith(UnitTask task, InputVector test) {
    return Stream.empty();
  }
}
