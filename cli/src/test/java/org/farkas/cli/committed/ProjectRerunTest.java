package org.farkas.cli.committed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Later runs of a project: what they reuse, and what they refuse to overwrite. */
@WithoutLibrarySearch
class ProjectRerunTest extends ProjectFixture {
  private static final String SUITE = "farkas-out/tests/test_a.c";

  @BeforeEach
  void firstRun() throws IOException {
    file("include/limit.h", "#define LIMIT 3\n");
    file(
        "src/a.c",
        """
        #include <assert.h>
        #include "limit.h"
        void send(int code);
        int timeout_for(int fast) { send(1); return fast ? 50 : 500; }
        int over(unsigned char x) { assert(x != 9); return x > 300 || x > LIMIT; }
        """);
    assertThat(run()).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void committedOutputWorksInAnotherCheckout() throws Exception {
    assertThat(shell("grep -rF \"$PWD\" farkas-out")).isEqualTo(1);
    moveCheckout();

    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    assertThat(out.toString()).contains("1 of 1 certificate confirmed");
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
    assertThat(run()).as(said()).isZero();
    assertThat(searched()).isEmpty();
  }

  @Test
  void onlyWhatAnEditReachesIsSearchedAgain() throws IOException {
    String suite = text(SUITE);
    edit("src/a.c", "return fast", "/* a comment */ return fast");
    file("src/a.c", text("src/a.c") + "\n");

    assertThat(run()).as(said()).isZero();
    assertThat(searched()).isEmpty();
    assertThat(text(SUITE)).isEqualTo(suite);
    assertThat(farkas("certify", output().toString())).as(said()).isZero();

    edit("include/limit.h", "3", "200");
    assertThat(run("--accept")).as(said()).isZero();
    assertThat(searched()).containsExactly("over");
  }

  @Test
  void theTestsOfANewCallerDoNotReplaceThoseOfAnUnchangedFunction() throws IOException {
    List<String> tests =
        text(SUITE)
            .lines()
            .filter(each -> each.startsWith("static void test_timeout_for"))
            .toList();
    assertThat(tests).hasSize(2);
    file(
        "src/a.c",
        text("src/a.c")
            + "int next(int slow) { return slow ? timeout_for(0) : timeout_for(1); }\n");

    assertThat(run()).as(said()).isZero();
    assertThat(searched()).containsExactly("next");
    assertThat(text(SUITE)).contains(tests);
  }

  @Test
  @InTier(Tier.ALL)
  void changedBehaviourNeedsAccept() throws IOException {
    String suite = text(SUITE);
    edit("src/a.c", "50 :", "60 :");
    edit("src/a.c", "send(1)", "send(2)");

    assertThat(run()).as(said()).isEqualTo(1);
    assertThat(out.toString())
        .contains("result is 60, expected 50", "send_arguments[0].code is 2, expected 1");
    assertThat(said()).contains("use --accept").doesNotContain("generate again");
    assertThat(text(SUITE)).isEqualTo(suite);

    assertThat(run("--accept")).as(said()).isZero();
    assertThat(text(SUITE)).contains("expect_int(result, 60);");
  }

  @Test
  @InTier(Tier.ALL)
  void anEditedSuiteStillGetsNewTests() throws IOException {
    file(SUITE, text(SUITE) + "/* mine */\n");
    file("src/a.c", text("src/a.c") + "int more(void) { return 1; }\n");
    file("src/b.c", "int other(void) { return 2; }\n");

    assertThat(run()).as(said()).isZero();

    assertThat(text(SUITE)).contains("more()").endsWith("/* mine */\n");
    assertThat(text("farkas-out/tests/test_b.c")).contains("other()");
  }

  @Test
  @InTier(Tier.ALL)
  void aFullDiskIsReportedOnceAndFinishedWorkIsKept() throws Exception {
    file("src/b.c", "int b(void) { return 2; }\n");
    file("src/c.c", "int c(void) { return 3; }\n");
    // A file is first written under this name, so the next write to each folder fails.
    String part = ".farkas-%d.part".formatted(ProcessHandle.current().pid());
    for (Path full : List.of(output(), output().resolve("tests"))) {
      Files.createSymbolicLink(full.resolve(part), Path.of("/dev/full"));
    }

    assertThat(run()).as(said()).isEqualTo(5);
    assertThat(errors.toString()).containsOnlyOnce("[disk-full]");

    shell("find farkas-out -name '*.part' -delete");
    assertThat(run()).as(said()).isZero();
    assertThat(searched()).isSubsetOf("c");
  }

  @Test
  @InTier(Tier.ALL)
  void aRunThatWasKilledGoesOnWithTheFunctionsThatAreLeft() throws Exception {
    assertThat(
            shell(
                "cd farkas-out && rm -r project.json tests scenarios modules/a/*.json"
                    + " modules/a/over"))
        .isZero();

    assertThat(run()).as(said()).isZero();

    assertThat(searched()).containsExactly("over");
    assertThat(text(SUITE)).contains("timeout_for(");
  }
}
