package org.farkas.replay.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.replay.NativeUnit.INT;
import static org.farkas.replay.NativeUnit.pointer;

import java.nio.file.Path;
import org.farkas.model.RunEnd;
import org.farkas.replay.NativeUnit;
import org.farkas.testcase.InputVector;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One replay server lasts for many runs. */
@InTier(Tier.ALL)
class NativeReplaySpeedTest {
  private static final int RUNS = 3_500;

  @TempDir Path scratch;

  @Test
  void thousandsOfRunsInARowAllReturn() {
    NativeUnit unit =
        new NativeUnit(
                scratch,
                """
                static int total;
                int f(int *p, int n) {
                  for (int i = 0; ((i < n) ? __farkas_condition(1) : __farkas_condition(0)); i++) {
                    total += p[i];
                  }
                  return total;
                }
                """)
            .defines("f", INT, pointer(INT), INT)
            .variable("total", INT);
    InputVector inputs =
        unit.inputs("f", "total")
            .point("argument1", "*argument1")
            .set("*argument1", 4, 4, 7)
            .set("argument2", 8)
            .vector();
    try (NativeReplay replay = unit.start()) {
      for (int i = 0; i < RUNS; i++) {
        assertThat(replay.run(inputs, CountedWork.HANG_GUARD_MILLIS).end())
            .isEqualTo(RunEnd.RETURNED);
      }
    }
  }
}
