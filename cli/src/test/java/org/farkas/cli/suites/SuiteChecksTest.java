package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes of the source fail a C suite, and which do not. */
@WithoutLibrarySearch
class SuiteChecksTest extends CommandLineFixture {
  private static final String SANITIZERS =
      "CFLAGS=-fsanitize=address,undefined -fno-sanitize-recover=all";

  private static final String PRODUCER =
      """
      #include <math.h>
      #include <stdio.h>
      #include <stdlib.h>
      struct node { int value; const char *why; struct node *next; };
      struct point { short x, y; };
      void send(const unsigned char *data, unsigned length, struct point to);
      int limit(int channel);
      int append(struct node *last)
      {
        void *scratch = malloc(4);
        free(scratch);
        last->why = "too cold";
        last->next = calloc(1, sizeof *last->next);
        if (!last->next) return -1;
        last->next->value = 41;
        return 0;
      }
      void drop(struct node *node) { if (node) { free(node); } }
      double radius(void) { return 6371000 * sin(0.5); }
      int percent(void) { return (int)(100 * cos(1.0)); }
      void show(void) { printf("%04d %s\\n", 12, "big"); }
      int start(void)
      {
        unsigned char frame[3] = {0x7e, 5, 2};
        struct point to = {8, 9};
        send(frame, 3, to);
        return limit(7);
      }
      """;

  private String made = "";

  /** Whether the suite passes for a source. */
  private boolean passes(String source, String... settings)
      throws IOException, InterruptedException {
    source(source);
    ProcessBuilder make =
        new ProcessBuilder("make", "-B", "-C", results().resolve("tests").toString(), "test");
    make.command().addAll(List.of(settings));
    Process process =
        make.redirectErrorStream(true).redirectOutput(folder.resolve("log.txt").toFile()).start();
    assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
    made = Files.readString(folder.resolve("log.txt"));
    assertThat(made).as("the suite builds").contains("== test_unit");
    return process.exitValue() == 0;
  }

  private String suite() throws IOException {
    return Files.readString(results().resolve("tests/test_unit.c"));
  }

  private void assertNoticed(String source, String... changes) throws Exception {
    for (String change : changes) {
      String[] words = change.split("=>", 2);
      assertThat(source).contains(words[0]);
      assertThat(passes(source.replace(words[0], words[1]))).as(change).isFalse();
    }
  }

  @Test
  @InTier(Tier.ALL)
  void whatTheCodeProducesIsCheckedAndFreed() throws Exception {
    assertThat(generate(PRODUCER)).as(said()).isZero();
    assertThat(passes(PRODUCER, SANITIZERS)).as(made).isTrue();
    assertThat(passes(PRODUCER.replace("sin(0.5)", "sin(0.5 + 1e-14)"))).as(made).isTrue();
    assertNoticed(
        PRODUCER,
        "too cold=>too hot",
        "41=>42",
        "free(scratch);=>",
        "free(node);=>",
        "6371000=>6371001",
        "100 *=>110 *",
        "%04d=>%4d",
        "0x7e, 5=>0x7e, 6",
        "8, 9=>9, 8",
        "limit(7)=>limit(6)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cmocka", "check", "googletest", "cpputest"})
  @InTier(Tier.ALL)
  void frameworksHaveTheSameChecks(String framework) throws Exception {
    assertThat(generate(PRODUCER, "--framework", framework)).as(said()).isZero();
    assertThat(passes(PRODUCER)).as(made).isTrue();
    assertNoticed(PRODUCER, "too cold=>too hot", "%04d=>%4d", "limit(7)=>limit(6)");
  }

  @Test
  void aQueryMayBeCalledLessOftenUnlessAllCallsAreAsserted() throws Exception {
    String twice = "int limit(int);\nint f(void) { return 0 * limit(7) + 0 * limit(7); }\n";
    String once = twice.replace(" + 0 * limit(7)", "");
    assertThat(generate(twice)).as(said()).isZero();
    assertThat(passes(once, "CFLAGS=-O2")).as(made).isTrue();
    assertThat(made).containsPattern("-O0 .*-O2 ");
    assertThat(generate(twice, "--strict-checks", "all")).as(said()).isZero();
    assertThat(passes(once)).isFalse();
  }

  @Test
  @InTier(Tier.ALL)
  void aMovedQueryIsNoChangeOfBehaviourButAnotherArgumentIs() throws Exception {
    String twice = "int limit(int);\nint f(void) { return 0 * limit(7) + 0 * limit(7); }\n";
    String once = twice.replace(" + 0 * limit(7)", "");
    assertThat(generate(twice)).as(said()).isZero();
    assertThat(generate(once)).as(said()).isZero();
    assertThat(generate(once.replace("(7)", "(8)"))).as(said()).isOne();
    assertThat(said())
        .containsIgnoringWhitespaces(
            "limit: expected a call with farkas_with(argument1, 7), but argument1 is 8");
  }

  @Test
  @InTier(Tier.ALL)
  void theCallsOfTheSetUpAreNotChecked() throws Exception {
    String source =
        """
        void note(int);
        int next(void);
        static int base;
        void init(void) { note(1); base = next(); }
        int f(void) { note(2); if (base == 5 && next() == 9) return 1; return 0; }
        """;
    assertThat(generate(source, "--setup", "init", "--strengthen", "on")).as(said()).isZero();
    assertThat(suite()).contains("farkas_forget_calls();");
    assertThat(passes(source.replace("note(1);", "note(1); note(3);"))).isFalse();
    assertThat(made).contains("not ok").doesNotContainPattern("not ok \\d+ - test_f_");
    assertNoticed(source, "note(2)=>note(4)");
  }

  @Test
  @InTier(Tier.ALL)
  void testsAvoidWhatUbsanReports() throws Exception {
    String source =
        """
        struct ring { int at; int cells[4]; int more[400]; };
        int word(const unsigned char *b) { int w = b[0] << 24 | b[1]; return b[0] > 100 ? w : 0; }
        int peek(struct ring *r) { return r->at > 1 ? r->cells[r->at] : 0; }
        int *address(struct ring *r) { return &r->at; }
        """;
    assertThat(generate(source)).as(said()).isZero();
    assertThat(passes(source, SANITIZERS)).as(made).isTrue();
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aTestSaysIfItChecksNothingAndUndefinedBehaviourIsAFinding() throws Exception {
    String source = "void idle(void) {}\nint sign(void) { int one = -1; return one << 3; }\n";
    assertThat(generate(source)).as(said()).isZero();
    assertThat(suite()).containsOnlyOnce("No result to check").doesNotContain("sign(");
    assertThat(said()).containsPattern("Faults found\\s+unit.c:2");
  }

  @Test
  void anUnknownChoiceOfCallsIsRefused() throws Exception {
    assertThat(generate("int f(void) { return 1; }", "--strict-checks", "some")).isEqualTo(2);
    assertThat(said()).contains("use on, off or all");
  }
}
