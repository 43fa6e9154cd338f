package org.farkas.evolve.fitness;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The search for inputs that take all branches on the path to one target, in any language. */
@NullMarked
public interface Problem {
  List<Gene> genes();

  /** The branches that the target depends on, outermost first. */
  List<Branch> branches();

  /**
   * Runs candidates, each with one value for each gene. Large batches are cheaper.
   *
   * @return for each candidate and branch the branch distance: 0 if it is satisfied, infinity if it
   *     cannot be evaluated. Branches after the first positive one were not executed.
   */
  List<double[]> distances(List<long[]> candidates);

  /** Whether the search must stop, because its budget has ended. */
  boolean exhausted();
}
