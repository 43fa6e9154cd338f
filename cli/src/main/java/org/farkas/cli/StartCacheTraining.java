package org.farkas.cli;

import java.util.List;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/** The runs from which Java records its ahead-of-time cache; see {@code scripts/environment.sh}. */
@NullMarked
public final class StartCacheTraining {
  private StartCacheTraining() {}

  /** Takes the examples and a scratch folder. The last run reuses the results of the one before. */
  public static void main(String[] arguments) {
    Budget budget = Budget.ofMillis(Long.MAX_VALUE);
    Interrupts interrupts = Interrupts.cancelling(budget);
    String file = arguments[0] + "/strings/setting.c";
    // It has enough targets for a native sweep.
    String large = arguments[0] + "/pump/pump.c";
    List<String> project =
        List.of(
            "generate", file, large, "--total-budget", "6s", "--out", arguments[1] + "/project");
    Main.run(
        List.of("generate", file, "--all", "--budget", "3s", "--out", arguments[1] + "/all"),
        budget);
    Main.run(project, budget);
    Main.run(project, budget);
    interrupts.finished();
    System.exit(0);
  }
}
