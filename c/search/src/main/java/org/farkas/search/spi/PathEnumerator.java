package org.farkas.search.spi;

import java.util.Optional;
import java.util.function.Consumer;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.UnitTask;
import org.farkas.testcase.InputLayout;
import org.jspecify.annotations.NullMarked;

/** A strategy's own search for the paths of a unit. It finds inputs, and may miss paths. */
@NullMarked
@FunctionalInterface
public interface PathEnumerator {
  /**
   * Finds inputs for paths. A path may be reported more than once.
   *
   * @param shared whether pointers among the inputs may alias
   * @param iterations of each loop, at most; unlimited if empty
   * @param found gets inputs over the layout that satisfy the precondition
   */
  void enumerate(
      UnitTask task,
      InputLayout layout,
      boolean shared,
      Optional<Integer> iterations,
      Consumer<Assignment> found);
}
