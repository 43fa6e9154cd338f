package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.project.function.Stage;
import org.farkas.app.project.module.UnfinishedRun;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.Budget;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.report.Report;
import org.farkas.schedule.Progress;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

/** A run that was interrupted goes through the stages that it had not reached. */
@WithoutLibrarySearch
class ResumedRunTest extends CommandLineFixture {
  private static final String MIX =
      """
      int mix(int a, int b, int c) { return 3 * a + b - c; }
      int steps(unsigned short n) {
        unsigned x = n, count = 0;
        while (x > 1 && count < 1000) { x = x & 1 ? 3 * x + 1 : x / 2; count++; }
        return count;
      }
      """;

  private List<String> generate(String out) {
    return List.of(
        "generate",
        folder.resolve("unit.c").toString(),
        "--jobs=1",
        "--budget=500ms",
        "--deterministic",
        "--accept",
        "--out=" + folder.resolve(out));
  }

  /** Runs the project into {@code out}, and interrupts it at the status that ends with a text. */
  private void interruptAt(String status) {
    Interrupter user = new Interrupter(status, Budget.ofMillis(CountedWork.HANG_GUARD_MILLIS));
    GenerateLine line = new GenerateLine(generate("out").stream().skip(1).toList());
    assertThat(line.run(user, user.whole())).isEqualTo(ExitStatus.INTERRUPTED);
    assertThat(unfinished()).exists();
  }

  private record Interrupter(String status, Budget whole) implements UserInterface {
    @Override
    public void status(String unit, String text) {
      if (text.endsWith(status)) {
        whole.cancel();
      }
    }

    @Override
    public Progress progress(String unit, Budget budget) {
      return Progress.NONE;
    }

    @Override
    public void unitDone(Report report, List<Path> written) {}

    @Override
    public ExitStatus failed(String unit, Throwable failure) {
      throw new AssertionError(failure);
    }

    @Override
    public void note(String text) {}
  }

  private Path unfinished() {
    return folder.resolve("out/modules/unit/unfinished.json");
  }

  private FunctionState stateOfMix() {
    return FunctionState.read(folder.resolve("out/modules/unit/mix")).orElseThrow();
  }

  private void assertEndsLikeAnUnbrokenRun() {
    assertThat(farkas(generate("out"))).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(farkas(generate("unbroken"))).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(folder.resolve("out/tests/test_unit.c"))
        .hasSameTextualContentAs(folder.resolve("unbroken/tests/test_unit.c"));
    assertThat(unfinished()).doesNotExist();
  }

  @Test
  void itStrengthensTheTestsThatWereFoundBefore() throws IOException {
    source(MIX);
    interruptAt(": steps");
    assertThat(stateOfMix().finishedStages()).doesNotContain(Stage.STRENGTHENING);
    Files.delete(unfinished()); // a run in real time leaves none, and so does not start again

    assertThat(farkas(generate("out"))).as(said()).isEqualTo(ZERO_WITH_GAPS);

    assertThat(folder.resolve("out/tests/test_unit.c"))
        .content()
        .contains("mix(")
        .doesNotContain("mix(0, 0, 0)");
    assertThat(stateOfMix().stages()).containsExactly(Stage.values());
  }

  @Test
  void withCountedWorkItDeliversTheSuiteOfAnUnbrokenRun() throws IOException {
    source(MIX);
    interruptAt(": steps");

    assertEndsLikeAnUnbrokenRun();
  }

  @Test
  void aKillBetweenTheLastWritesLosesNoEarlierResult() throws IOException {
    source(MIX.replace("3 * a + b - c", "b"));
    assertThat(farkas(generate("out"))).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(farkas(generate("unbroken"))).as(said()).isEqualTo(ZERO_WITH_GAPS);
    Path inputs = folder.resolve("out/modules/unit/mix/" + InputsFile.PATH);
    source(MIX.replace("3 * a + b - c", "a > 7 ? c : b"));
    String before = Files.readString(inputs);

    interruptAt(": checking the suite");
    Files.writeString(inputs, "what the last writes have left");
    interruptAt(": mix");

    assertThat(
            RecordJson.read(unfinished(), UnfinishedRun.class)
                .orElseThrow()
                .files()
                .get("mix/" + InputsFile.PATH))
        .asString()
        .isEqualTo(before);
    assertEndsLikeAnUnbrokenRun();
  }
}
