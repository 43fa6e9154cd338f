package org.farkas.crosscheck;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a delivered suite with sanitizers, and with a pattern in uninitialised variables. */
public final class SanitizedRun {
  private static final String COMPILER =
      "gcc -ftrivial-auto-var-init=pattern -fsanitize=address,undefined -fno-sanitize-recover=all";

  /** A unit may ask for more than there is. */
  private static final Map<String, String> ENVIRONMENT =
      Map.of("ASAN_OPTIONS", "allocator_may_return_null=1");

  private static final long SECONDS = 300;

  private SanitizedRun() {}

  /**
   * What the suite printed if it did not pass.
   *
   * @param unit a module's folder, with {@code result.json}
   */
  public static Optional<String> failureOf(Path unit, Path scratch) throws IOException {
    Ledger ledger = Ledger.read(unit.resolve("result.json"));
    return failureOf(UnitCheck.suite(unit, "test_", ledger).orElseThrow(), scratch);
  }

  static Optional<String> failureOf(EmittedSuite suite, Path scratch) {
    Path program = scratch.resolve("sanitized");
    String command = suite.command(COMPILER, program, "");
    Shell.run(suite.file().getParent(), List.of("sh", "-c", command)).orFail(command);
    Shell.Finished run = Shell.run(scratch, List.of(program.toString()), ENVIRONMENT, SECONDS);
    // A test that is expected to exit or abort would pass even if a sanitizer ended it.
    boolean reported =
        run.errors().contains("ERROR: AddressSanitizer") || run.errors().contains("runtime error:");
    return run.exit() == 0 && !reported
        ? Optional.empty()
        : Optional.of((run.errors() + run.output()).strip());
  }
}
