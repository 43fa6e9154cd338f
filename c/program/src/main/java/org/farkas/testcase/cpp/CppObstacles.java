package org.farkas.testcase.cpp;

import java.util.Optional;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.jspecify.annotations.NullMarked;

/** The runs that a C++ suite cannot repeat, although the machine finds no fault in them. */
@NullMarked
public final class CppObstacles {
  private CppObstacles() {}

  /** Why no C++ test can be written for a run, if that is so. */
  public static Optional<String> of(InputVector inputs, NativeRun run) {
    if (run.returned().isEmpty()) {
      return Optional.of("the function does not return");
    }
    if (run.undefinedOperations() > 0) {
      return run.undefinedBehaviour()
          .map("it has undefined behaviour that UBSan reports: "::concat);
    }
    return inputs.failingAllocations().isEmpty()
        ? Optional.empty()
        : Optional.of("it needs an allocation to fail");
  }
}
