package org.farkas.cli.release;

import java.util.List;
import org.farkas.base.Budget;
import org.farkas.cli.Interrupts;
import org.farkas.cli.Main;
import org.jspecify.annotations.NullMarked;

/** The runs from which Java records its ahead-of-time cache; see {@code scripts/environment.sh}. */
@NullMarked
public final class StartCacheTraining {
  private StartCacheTraining() {}

  /** Takes the examples and a scratch folder. */
  public static void main(String[] arguments) {
    Budget budget = Budget.ofMillis(Long.MAX_VALUE);
    Interrupts interrupts = Interrupts.cancelling(budget);
    commands(arguments[0], arguments[1]).forEach(each -> Main.run(each, budget));
    interrupts.finished();
    System.exit(0);
  }

  /**
   * The pump has enough targets for a native sweep, and the greenhouse has state and stubs. The
   * last run reuses the results of the one before.
   */
  public static List<List<String>> commands(String examples, String out) {
    List<String> pump =
        List.of(
            "generate",
            examples + "/pump",
            "--criterion=mcdc,condition,branch",
            "--total-budget=10s",
            "--out",
            out + "/pump");
    return List.of(
        List.of(
            "generate",
            examples + "/strings/setting.c",
            "--all",
            "--budget=3s",
            "--out",
            out + "/all"),
        List.of(
            "generate",
            examples + "/strings/setting.c",
            "--function=is_blank",
            "--out",
            out + "/function"),
        List.of(
            "generate", examples + "/greenhouse/src", "--budget=300ms", "--out", out + "/folder"),
        pump,
        pump);
  }
}
