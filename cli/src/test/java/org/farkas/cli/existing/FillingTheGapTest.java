package org.farkas.cli.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.OwnTestsFixture;
import org.junit.jupiter.api.Test;

@WithoutLibrarySearch
class FillingTheGapTest extends OwnTestsFixture {
  private void project(String calls) throws IOException {
    write(
        "gate.c",
        """
        int both(int a, int b) { return a > 0 && b > 0; }
        int dead(unsigned char c) { return c > 300 ? 1 : 2; }
        """);
    write("done.c", "int done(void) { return 1; }\n");
    write(
        "gate_test.c",
        "int both(int, int), dead(unsigned char), done(void);\nint main(void) { %s return 0; }\n"
            .formatted(calls));
    write("Makefile", "test:\n\t$(CC) -o gate_test *.c && ./gate_test\n");
  }

  @Test
  void onlyTheGapGetsTestsAndProofs() throws IOException {
    project("both(1, 1); both(0, 0); dead(1); done();");

    assertThat(run("generate", "--existing", "--require", "mcdc=100")).as(said()).isZero();

    assertThat(said())
        .contains("Existing tests 77.7 %, generated tests 11.1 %, infeasible 11.1 %, open 0.0 %");
    assertThat(project().get("files").findValuesAsText("tests")).containsExactly("0", "1");
    assertThat(results().resolve("tests/test_done.c")).doesNotExist();
    assertThat(Files.readString(results().resolve("report/index.html")))
        .contains("7 by existing tests, and 1 more by 1 generated");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();

    assertThat(run("generate", "--existing", "--require-existing", "mcdc=100")).isOne();
    assertThat(said()).contains("Required mcdc 100 % by existing tests, reached 87.50 %: not met");
  }

  @Test
  void withoutAGapTheSuitesOfABuildAreEmptyAndPass() throws Exception {
    project("both(1, 1); both(0, 0); both(1, 0); dead(1); done();");
    String out = root().resolve("generated").toString();
    assertThat(run("generate", "--existing", "--out", out)).as(said()).isZero();
    assertThat(new ProcessBuilder("make", "-sC", out + "/tests", "test").start().waitFor())
        .isZero();

    String command = "test -f generated/tests/CMakeLists.txt && make test";
    assertThat(run("measure", "--run", command)).as(said()).isZero();
  }

  @Test
  void oneGeneratedTestCompletesAPair() throws IOException {
    project("both(1, 1); both(0, 0); dead(1); done();");

    assertThat(run("generate", "--existing", "--criterion", "mcdc-unique-cause"))
        .as(said())
        .isZero();

    assertThat(project().get("files").findValuesAsText("tests")).containsExactly("0", "1");
    assertThat(project().at("/targets/notInSuite").asInt()).isZero();
  }

  @Test
  void theSuiteFollowsTheExistingTestsAndSurvivesAMeasurement() throws IOException {
    project("dead(1); done();");
    assertThat(run("generate", "--existing")).as(said()).isZero();
    String suite = Files.readString(results().resolve("tests/test_gate.c"));

    assertThat(run("measure")).as(said()).isZero();
    assertThat(results().resolve("tests/test_gate.c")).hasContent(suite);

    project("both(1, 1); both(0, 0); both(1, 0); dead(1);");
    assertThat(run("generate", "--existing")).as(said()).isZero();
    assertThat(results().resolve("tests/test_gate.c")).hasContent(suite);
    assertThat(run("generate", "--existing", "--prune")).as(said()).isZero();
    assertThat(results().resolve("tests/test_gate.c")).doesNotExist();
    assertThat(results().resolve("tests/test_done.c")).exists();
  }
}
