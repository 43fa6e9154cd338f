package org.farkas.emit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.replay.trial.SuiteTrial;
import org.farkas.testcase.InputVector;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuiteTrialTest {
  @TempDir Path folder;

  @Test
  @InTier(Tier.ALL)
  void aTestThatHangsIsStoppedSoonAndNotTriedWithTheNextCompiler() throws IOException {
    String source = "int half(int x) { return x / 2; }\n";
    try (EmissionTrial trial = new EmissionTrial(folder, source)) {
      InputVector vector = new InputEdit(trial.layout("half")).set("x", 8).vector();
      EmissionRequest request = trial.request("half", trial.tests(List.of(vector)));
      EmittedFile file = new StyledEmitter(new PlainStyle()).emit(request).getFirst();
      // It hangs only if the trial sets a short limit; with the default minute it would pass.
      String hang =
          "\n#if defined FARKAS_SECONDS && FARKAS_SECONDS < 19\nwhile (x == 8) { }\n#endif\n";
      Files.writeString(folder.resolve("unit.c"), source.replace("return", hang + "return"));

      SuiteTrial.Result result =
          new SuiteTrial(trial.source(folder.resolve("scratch")))
              .of(file, true, QuietWarnings.NONE);

      assertThat(result.failedTests().get(1)).contains("timed out");
    }
  }

  @Test
  @InTier(Tier.GATE)
  void theHeapStaysClearOfDeviceRegisters() throws IOException {
    String source = "int half(int x) { return x / 2; }\n";
    try (EmissionTrial trial = new EmissionTrial(folder, source)) {
      InputVector vector = new InputEdit(trial.layout("half")).set("x", 8).vector();
      EmissionRequest request = trial.request("half", trial.tests(List.of(vector)));
      EmittedFile file = new StyledEmitter(new PlainStyle()).emit(request).getFirst();
      Files.writeString(
          folder.resolve("unit.c"),
          "int half(int x) { return (unsigned long)__builtin_malloc(8) >> 32 ? x / 2 : -1; }\n");

      SuiteTrial.Result result =
          new SuiteTrial(trial.source(folder.resolve("scratch")))
              .of(file, true, QuietWarnings.NONE);

      assertThat(result.problem()).isEmpty();
      assertThat(result.failedTests()).isEmpty();
    }
  }
}
