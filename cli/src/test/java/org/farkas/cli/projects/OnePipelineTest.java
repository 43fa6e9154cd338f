package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Options work both in project runs and in runs of named functions or classes. */
@WithoutLibrarySearch
class OnePipelineTest extends ProjectFixture {
  /** The targets after the assembly stay open. */
  private static final String RATIO =
      "int ratio(int a) { if (a > 5) { __asm__(\"rdtsc\"); if (a > 9) return 2; } return 0; }\n";

  private static final String GATE =
      """
      static int big(int x) { if (x > 100) return 1; return 0; }
      int gate(int x) { if (x > 10) return 0; return big(x); }
      """;

  @Test
  void aRequirementDecidesTheExitCodeOfAFunctionRun() throws IOException {
    Path source = file("a.c", RATIO);

    assertThat(run(source, "--function=ratio", "--require=branch=20")).as(said()).isZero();
    assertThat(out.toString()).containsPattern("Required branch 20 %, reached \\d+.\\d+ %: met");
    assertThat(run(source, "--function=ratio", "--require=branch=100", "--callees=real"))
        .as(said())
        .isEqualTo(1);
    assertThat(errors.toString()).contains("--callees real finds no other file");
    assertThat(out.toString()).contains("not met");
    assertThat(itemsOf(result(output(), "ratio"), "ratio")).isNotEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void ofTheKeysOfTheProjectOnlyTheRequirementAppliesToARunOfOneFile() throws IOException {
    Path source = file("a.c", RATIO);
    file(
        "farkas.yaml",
        """
        exclude: [a.c]
        require: {mcdc: 1}
        justify:
          - {function: ratio, reason: assembly}
        """);

    assertThat(run(source, "--function=ratio")).as(said()).isZero();
    assertThat(said()).contains("ratio in a.c").contains("Required mcdc 1 %");
    assertThat(run(source, "--function=ratio", "--require=mcdc=100")).as(said()).isZero();
  }

  @Test
  void aMistypedOptionStopsAProjectRunBeforeItWrites() throws IOException {
    file("a.c", GATE);
    assertThat(run("--seeds=" + folder.resolve("nowhere"))).isEqualTo(2);
    assertThat(errors.toString()).contains("[seeds-missing]");
    assertThat(run("--requir=mcdc=100")).isEqualTo(2);
    assertThat(errors.toString()).contains("did you mean --require?");
    assertThat(output().resolve("tests")).doesNotExist();
    assertThat(output().resolve("project.json")).doesNotExist();
  }

  @Test
  void pathsMeetNoRequirementOfAnotherCriterion() throws IOException {
    Path source = file("a.c", GATE);

    assertThat(run(source, "--all", "--criterion=paths", "--require=mcdc=100")).isEqualTo(2);

    assertThat(errors.toString())
        .contains("--require mcdc cannot be used with the criterion paths");
  }

  @Test
  @InTier(Tier.ALL)
  void aFunctionOfAProjectGetsItsFileItsFlagsAndItsCallees() throws IOException {
    file("src/main.c", "int over(int);\nint check(int x) { return over(x); }\n");
    file(
        "src/over.c",
        "int limit(void);\nint over(int x) { if (x > limit() + MORE) return 1; return 0; }\n");
    file("src/limit.c", "int limit(void) { return 40; }\n");
    file(
        "compile_commands.json",
        """
        [{"directory": ".", "file": "src/main.c", "command": "cc -c src/main.c"},
         {"directory": ".", "file": "src/limit.c", "command": "cc -c src/limit.c"},
         {"directory": ".", "file": "src/over.c", "command": "cc -DMORE=2 -c src/over.c"}]
        """);

    assertThat(run("--function=over", "--callees=real", "--total-budget=20s")).as(said()).isZero();

    assertThat(errors.toString()).containsPattern("using over in \\S*src/over.c");
    assertThat(output().resolve("tests/test_over.c"))
        .content()
        .contains("limit.c", "-DMORE=2")
        .doesNotContain("int limit(void)");
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
  }

  @Test
  void aFunctionThatNoChosenFileDefinesIsRefused() throws IOException {
    file("a.c", GATE);
    file("b.c", "int b(void) { return 1; }\n");
    file("c.c", "int c(void) { return 1; }\n");

    assertThat(run("--function=gate", "--exclude=a.c")).isEqualTo(2);
    assertThat(errors.toString()).contains("defines 'gate'", "[unknown-function]");
    assertThat(output().resolve("tests")).doesNotExist();
  }

  @Test
  void allTestsEveryChosenFileOfAProject() throws IOException {
    file("a.c", GATE);
    file("b.c", "int b(void) { return 1; }\n");
    file("c.c", "int c(void) { return 1; }\n");

    assertThat(run("--all", "--exclude=a.c")).as(said()).isZero();
    assertThat(searched()).containsExactly("b", "c");
  }

  @Test
  @InTier(Tier.ALL)
  void aTotalBudgetLimitsTheSearchOfAFunction() throws IOException {
    Path source =
        file(
            "a.c",
            """
            int steps(unsigned n) {
              unsigned hash = 1;
              for (unsigned i = 0; i < n; i++) hash = hash * 31 + (hash >> 7);
              if (n > 100000 && hash == 12345) return 1;
              return 0;
            }
            """);

    assertThat(run(source, "--all", "--budget=1h", "--total-budget=1s"))
        .as(said())
        .isEqualTo(ZERO_WITH_GAPS);

    assertThat(result(output(), "steps").path("interrupted").asBoolean()).isFalse();
  }

  @Test
  @InTier(Tier.ALL)
  void theScopeSaysWhetherCallersSearchForTheTargetsOfOtherFunctions() throws IOException {
    file("a.c", GATE);

    Path proofs = Path.of("modules/a/gate/certificates");
    Path wider = folder.resolve("wider");

    assertThat(run("--scope=function")).as(said()).isZero();
    assertThat(farkas("generate", root() + "", "--out=" + wider)).as(said()).isZero();

    assertThat(output().resolve(proofs)).doesNotExist();
    assertThat(wider.resolve(proofs)).isNotEmptyDirectory();
  }

  @Test
  @InTier(Tier.ALL)
  void aCallersProofDoesNotDecideAPublicCallee() throws IOException {
    file("a.c", GATE.replace("static ", ""));

    assertThat(run("--scope=all")).as(said()).isZero();

    assertThat(output().resolve("modules/a/gate/certificates")).isNotEmptyDirectory();
    assertThat(project().at("/targets/infeasible").asInt()).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aProjectKeepsTheTestsOfAFunctionRun() throws IOException {
    Path source = file("a.c", "int sign(int x) { if (x > 0) return 1; return 0; }\n");
    Path seeds = folder.resolve("seeds");
    assertThat(farkas("generate", source + "", "--all", "--range=x=777..778", "--out=" + seeds))
        .isZero();

    assertThat(run("--seeds=" + seeds)).as(said()).isZero();

    assertThat(text("farkas-out/tests/test_a.c")).containsPattern("77[78]");
    JsonNode targets = project().get("targets");
    assertThat(targets.get("covered")).isEqualTo(targets.get("total"));

    Path again = folder.resolve("again");
    assertThat(farkas("generate", source + "", "--all", "--seeds=" + output(), "--out=" + again))
        .isZero();
    assertThat(again.resolve("tests/test_a.c")).content().containsPattern("77[78]");
  }

  @Test
  @InTier(Tier.ALL)
  void aRequirementAppliesToOneClass() throws IOException {
    Path source =
        file(
            "Sign.java",
            "public class Sign { public static int of(int x) { return x > 0 && x < 0 ? 1 : 0; } }");

    assertThat(run(source, "--budget=1s", "--require=branch=75")).as(said()).isZero();

    assertThat(out.toString()).contains("Required branch 75 %, reached 100.00 %: met");
  }
}
