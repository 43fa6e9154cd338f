package org.farkas.emit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.EmittedFile;
import org.farkas.replay.trial.FrameworkLibrary;
import org.farkas.testcase.InputVector;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without processes, a test passes or is skipped, whatever earlier tests leave in variables. */
class OneProcessTest {
  private static final String COUNTER =
      "int count(int by) { static int total; return total += by; }\n";

  @TempDir Path folder;

  private static EmittedFile emit(EmissionTrial trial, SuiteStyle style) {
    List<InputVector> vectors =
        IntStream.of(1, 2, 3)
            .mapToObj(by -> new InputEdit(trial.layout("count")).set("by", by).vector())
            .toList();
    return new StyledEmitter(style).emit(trial.request("count", trial.tests(vectors))).getFirst();
  }

  private String passes(String source, String... flags) {
    try (EmissionTrial trial = new EmissionTrial(folder, source)) {
      EmittedFile file = emit(trial, new PlainStyle());
      assertThat(trial.compile(file, trial.compilers().getFirst(), flags)).isEmpty();
      EmissionTrial.Outcome outcome = trial.execute(file);
      assertThat(outcome.status()).as(outcome.output()).isZero();
      return outcome.output();
    }
  }

  @Test
  void onlyTheFirstTestOfAStaticLocalRuns() {
    assertThat(passes(COUNTER, "-DFARKAS_ONE_PROCESS"))
        .contains(
            "ok 1 - test_vector_1\n", "ok 2 - test_vector_2 # SKIP", "ok 3 - test_vector_3 # SKIP")
        .contains("# skipped 2 of 3 tests");
  }

  @Test
  void aSkippedTestRunsAloneWithoutACommandLine() {
    assertThat(passes(COUNTER, "-DFARKAS_ONE_PROCESS", "-DFARKAS_ONLY=3"))
        .isEqualTo("ok 3 - test_vector_3\n");
  }

  @Test
  void aLargeStaticLocalCountsToo() {
    String source = "int count(int by) { static int all[4096]; return all[7] += by; }\n";
    assertThat(passes(source, "-DFARKAS_ONE_PROCESS")).contains("# skipped 2 of 3 tests");
  }

  @Test
  void variablesThatTestsSetSkipNothing() {
    String source = "int total, all[4096]; int count(int by) { return total += by; }\n";
    assertThat(passes(source, "-DFARKAS_ONE_PROCESS")).doesNotContain("SKIP");
  }

  @Test
  void checkNamesAndCountsWhatItSkips() throws IOException, InterruptedException {
    TestFramework check = TestFramework.named("check").orElseThrow();
    Optional<FrameworkLibrary> library =
        FrameworkLibrary.find(check, List.of(), folder, folder.resolve("scratch"));
    Tools.require(library.isPresent(), "Check");
    try (EmissionTrial trial = new EmissionTrial(folder, COUNTER)) {
      Files.writeString(folder.resolve("suite.c"), emit(trial, check).content());
    }
    Process run =
        new ProcessBuilder(
                "sh",
                "-c",
                "cc -DFARKAS_ONE_PROCESS -o suite suite.c $(pkg-config --cflags --libs check)"
                    + " && ./suite")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(run.inputReader().readAllAsString())
        .contains("SKIP vector 2", "SKIP vector 3", "Checks: 1, Failures: 0", "Skipped: 2");
    assertThat(run.waitFor()).isZero();
  }
}
