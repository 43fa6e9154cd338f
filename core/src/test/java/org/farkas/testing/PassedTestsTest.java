package org.farkas.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PassedTestsTest {
  @Test
  void aResumedRunRepeatsWhatHasFailed(@TempDir Path folder) {
    RunLog log = new RunLog(Optional.of(folder.resolve("passed")));
    PassedTests first = new PassedTests(log);
    first.finished("[A]/[cases]/[#1]", false);
    first.finished("[A]/[cases]/[#10]", true);
    first.finished("[A]/[cases]", true);
    first.finished("[B]/[plain]", true);
    first.finished("[B]", false);
    assertThat(PassedTests.read(log)).containsExactly("[A]/[cases]/[#10]");

    PassedTests second = new PassedTests(log);
    second.finished("[A]/[cases]/[#1]", true);
    second.finished("[A]/[cases]", true);
    assertThat(PassedTests.read(log)).contains("[A]/[cases]");
  }
}
