package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.function.Stage;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.Budget;
import org.farkas.job.ExitStatus;
import org.farkas.report.console.Style;
import org.junit.jupiter.api.Test;

/** A run that was interrupted goes through the stages that it had not reached. */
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

  private List<String> generate(String out, boolean deterministic) {
    List<String> arguments =
        new ArrayList<>(
            List.of("generate", folder.resolve("unit.c").toString(), "--jobs=1", "--budget=500ms"));
    arguments.add("--out=" + folder.resolve(out));
    if (deterministic) {
      arguments.add("--deterministic");
    }
    return arguments;
  }

  /** Interrupts a run while it searches its second function. */
  private void interrupted(List<String> arguments) throws InterruptedException {
    Budget whole = Budget.ofMillis(120_000);
    Path state = folder.resolve("out/modules/unit/mix/state.json");
    TerminalConsole console =
        new TerminalConsole(new PrintWriter(out), new PrintWriter(errors), Style.PLAIN, arguments);
    Thread watcher =
        Thread.startVirtualThread(
            () -> {
              while (!whole.exhausted() && !Files.exists(state)) {
                LockSupport.parkNanos(1_000_000);
              }
              whole.cancel();
            });
    assertThat(Cli.run(arguments, console, ClangEngine::open, whole))
        .isEqualTo(ExitStatus.INTERRUPTED);
    watcher.join();
    assertThat(FunctionState.read(state.getParent()).orElseThrow().finishedStages())
        .doesNotContain(Stage.STRENGTHENING);
  }

  @Test
  void itStrengthensTheTestsThatWereFoundBefore() throws Exception {
    source(MIX);
    interrupted(generate("out", false));

    assertThat(farkasInRealTime(generate("out", false))).as(said()).isOne();

    assertThat(folder.resolve("out/tests/test_unit.c"))
        .content()
        .contains("mix(")
        .doesNotContain("mix(0, 0, 0)");
    assertThat(FunctionState.read(folder.resolve("out/modules/unit/mix")).orElseThrow().stages())
        .containsExactly(Stage.values());
  }

  @Test
  void withCountedWorkItDeliversTheSuiteOfAnUnbrokenRun() throws Exception {
    source(MIX);
    interrupted(generate("out", true));

    assertThat(farkas(generate("out", true))).as(said()).isOne();
    assertThat(farkas(generate("unbroken", true))).as(said()).isOne();

    assertThat(folder.resolve("out/tests/test_unit.c"))
        .hasSameTextualContentAs(folder.resolve("unbroken/tests/test_unit.c"));
    assertThat(folder.resolve("out/modules/unit/unfinished.json")).doesNotExist();
  }
}
