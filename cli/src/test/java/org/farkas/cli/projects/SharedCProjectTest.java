package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.farkas.cli.fixtures.SharedProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each command on one generated C project. */
@InTier(Tier.FAST)
class SharedCProjectTest extends SharedProjectFixture {
  private static final String SUITE = "farkas-out/tests/test_fan.c";

  SharedCProjectTest() {
    super("c");
  }

  @Test
  void everyTargetIsInTheSuiteOrInfeasible() throws IOException {
    assertThat(gaps("modules/fan")).containsExactly("limit > 300 true infeasible");
    assertThat(onOutput("certify")).as(said()).isZero();
    assertThat(onOutput("explain", "fan.c:4")).as(said()).isZero();
    assertThat(said()).contains("infeasible");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replay", "run", "check"})
  void theSuitePassesUntilAnOutputChanges(String command) throws IOException {
    assertThat(command.equals("check") ? check() : onOutput(command)).as(said()).isZero();
    edit("fan.c", "90", "91");
    assertThat(command.equals("check") ? check() : onOutput(command)).as(said()).isOne();
  }

  @Test
  void listNamesTheFile() {
    assertThat(farkas("list", root().toString())).as(said()).isZero();
    assertThat(said()).contains("fan.c");
  }

  @Test
  void mergeKeepsTheEditsOfBothSides() throws IOException {
    Tools.require("git");
    Path ours = file("ours", "// ours\n" + text(SUITE));
    Path theirs = file("theirs", text(SUITE) + "// theirs\n");

    assertThat(
            farkas(
                "merge",
                root().resolve(SUITE).toString(),
                ours.toString(),
                theirs.toString(),
                SUITE))
        .as(said())
        .isZero();
    assertThat(text("ours")).isEqualTo("// ours\n" + text("theirs"));
  }
}
