package org.farkas.testcase;

import java.util.Optional;

/**
 * Runs input vectors on the natively compiled, instrumented program, each in a process of its own
 * that is thrown away. One thread at a time.
 */
public interface NativeRunner extends AutoCloseable {
  /**
   * Runs one vector.
   *
   * @param timeoutMillis after which the run is killed and ends as {@code TIMEOUT}
   * @throws org.farkas.base.DiagnosticException category RESOURCES when the runner itself is gone
   */
  NativeRun run(InputVector inputs, long timeoutMillis);

  /** Starts a runner for searches, which the caller closes; empty if there can be none. */
  default Optional<DistanceRunner> distances() {
    return Optional.empty();
  }

  /**
   * Runs one vector in a build with sanitizers, which the first call makes. Empty if there is no
   * such build.
   *
   * @param variation chooses the contents of uninitialised memory, addresses, time and random
   *     numbers
   * @throws org.farkas.base.DiagnosticException category INTERNAL, once, if the build fails
   */
  default Optional<SanitizedRun> runSanitized(
      InputVector inputs, int variation, long timeoutMillis) {
    return Optional.empty();
  }

  @Override
  void close();
}
