package org.farkas.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs the programs that the tests of installations need. */
final class Programs {
  static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

  private Programs() {}

  /** Returns standard output and standard error of a command that must succeed. */
  static String run(Path folder, String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s printed:%n%s", List.of(command), output).isZero();
    return output;
  }
}
