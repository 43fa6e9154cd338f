package org.farkas.testing;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import org.farkas.base.Executables;

/**
 * Ends a test that lacks a program or library which {@code .ci/run} installs. The test is skipped,
 * but with {@code CI=true} it fails, so that CI cannot lose a check unnoticed.
 */
public final class Tools {
  private Tools() {}

  /** Requires these programs on the {@code PATH}. */
  public static void require(String... programs) {
    for (String program : programs) {
      require(Executables.find(program).isPresent(), program);
    }
  }

  /** Requires a tool that the caller has looked for. */
  public static void require(boolean present, String tool) {
    if (!present) {
      RunLog.named("farkas.missing").append(tool);
      missing(tool, "true".equals(System.getenv("CI")));
    }
  }

  static void missing(String tool, boolean inCi) {
    String message = "This test needs " + tool + ", which .ci/run installs.";
    if (inCi) {
      fail(message);
    } else {
      abort(message);
    }
  }
}
