package org.farkas.testcase.cpp;

import java.util.Optional;
import org.farkas.model.RunEnd;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.jspecify.annotations.NullMarked;

/** The runs that a C++ suite cannot repeat, although the machine finds no fault in them. */
@NullMarked
public final class CppObstacles {
  private CppObstacles() {}

  /** Why no C++ test can be written for a run, if that is so. */
  public static Optional<String> of(InputVector inputs, NativeRun run) {
    if (run.returned().isEmpty() && exitCode(run).isEmpty()) {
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

  /** The status with which a run has ended its process, as the parent sees it. */
  public static Optional<Integer> exitCode(NativeRun run) {
    return Optional.of(run.end())
        .filter(it -> it.kind() == RunEnd.Kind.EXITED)
        .map(it -> it.code() & 0xff);
  }
}
