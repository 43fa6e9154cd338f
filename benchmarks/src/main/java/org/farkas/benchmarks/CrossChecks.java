package org.farkas.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Starts the cross-check. It is part of the tests, and so runs from its source. */
@NullMarked
final class CrossChecks {
  private static final String SOURCE = "cli/src/test/java/org/farkas/crosscheck/CrossCheck.java";

  private CrossChecks() {}

  static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Arguments.ROOT.resolve(SOURCE).toString(),
                Arguments.ROOT.toString()));
    command.addAll(List.of(arguments));
    System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
  }
}
