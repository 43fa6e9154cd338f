package org.farkas.criteria.mutants;

import java.util.Set;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/** What the delivered suite did on one mutant. */
@NullMarked
public sealed interface MutantRun {
  /**
   * Tests that pass on the program failed, crashed or timed out on the mutant.
   *
   * @param tests their names in the plan; at least one, but not necessarily all
   */
  record Killed(Set<String> tests) implements MutantRun {
    public Killed {
      if (tests.isEmpty()) {
        throw new IllegalArgumentException("a kill needs a test");
      }
      tests = Set.copyOf(tests);
    }
  }

  /** No test failed. */
  record Survived() implements MutantRun {}

  /** No test executes the mutant's code. */
  record NotReached() implements MutantRun {}

  /** The suite was not run on the mutant, or the run says nothing. */
  record NotRun(OpenReason reason) implements MutantRun {}
}
