package org.farkas.cli.searches;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.farkas.cli.CommandLineFixture;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Test-Comp tasks work as the competition gives them. */
class TestCompTasksTest extends CommandLineFixture {
  private static final String TASK =
      """
      extern void abort(void);
      extern void __assert_fail(const char *, const char *, unsigned, const char *)
          __attribute__((__noreturn__));
      void reach_error() { __assert_fail("0", "task.c", 3, "reach_error"); }
      extern int __VERIFIER_nondet_int(void);
      void check(int c) { if (!c) { ERROR: { reach_error(); abort(); } } }
      int main(void) { int x = __VERIFIER_nondet_int(); if (x > 0) check(x != 123456); return 0; }
      """;

  private void generated(String text, String criterion) throws IOException {
    assertThat(generate(text, "--function=main", "--framework=test-comp", "--criterion", criterion))
        .as(said())
        .isZero();
  }

  /** The archive's texts by name; each is also delivered as a file. */
  private Map<String, String> archive() throws IOException {
    Path tests = functionFolder("main");
    Map<String, String> texts = new TreeMap<>();
    try (ZipFile zip = new ZipFile(tests.resolve("test-suite.zip").toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        String text = new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
        assertThat(tests.resolve(entry.getName())).hasContent(text);
        texts.put(entry.getName(), text);
      }
    }
    return texts;
  }

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(strings = {"branch", "mcdc"})
  void theErrorIsFoundInAnyFunctionAndMarked(String criterion) throws IOException {
    generated(TASK, criterion);

    assertThat(archive()).containsKey("test-suite/metadata.xml");
    assertThat(archive().values())
        .filteredOn(text -> text.contains("<testcase"))
        .hasSizeGreaterThanOrEqualTo(3)
        .anyMatch(text -> text.contains(">123456<"))
        .allMatch(text -> text.contains("coversError=\"true\"") == text.contains(">123456<"));
    // The test that reaches the error faults, and the suite holds it.
    assertThat(notInSuite(result("main"))).isEmpty();
    assertThat(said())
        .contains("1 with a fault", "100.0 % of all")
        .doesNotContain("not in the suite");
    assertThat(result("main").path("tests").findValues("faultsInSuite")).hasSize(1);
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(strings = {"", "+ __VERIFIER_nondet_char()"})
  void aTaskThatFillsALargeArrayGetsAllItsInputs(String more) throws IOException {
    generated(
        """
        extern int __VERIFIER_nondet_int(void);
        extern char __VERIFIER_nondet_char(void);
        int a[12000];
        int main(void) {
          int key = __VERIFIER_nondet_int();
          for (int i = 0; i < 12000; i++) a[i] = __VERIFIER_nondet_int() %s;
          return key;
        }
        """
            .formatted(more),
        "branch");

    assertThat(notInSuite(result("main"))).isEmpty();
    assertThat(archive().values())
        .filteredOn(text -> text.contains("<testcase"))
        .isNotEmpty()
        .allMatch(text -> text.split("<input", -1).length == 2 + 12000 * (more.isEmpty() ? 1 : 2));
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatDoesNotEndIsInTheSuite() throws IOException {
    generated(
        """
        extern int __VERIFIER_nondet_int(void);
        int main(void) { if (__VERIFIER_nondet_int() == 4711) for (;;) {} return 0; }
        """,
        "branch");

    assertThat(notInSuite(result("main"))).isEmpty();
    assertThat(archive().values()).anyMatch(text -> text.contains(">4711<"));
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatDependsOnTheOrderOfArgumentsIsNotInTheSuite() throws IOException {
    generated(
        """
        extern int __VERIFIER_nondet_int(void);
        static int f(int a, int b) { if (a == 11 && b == 22) return 1; return 0; }
        int main(void) { return f(__VERIFIER_nondet_int(), __VERIFIER_nondet_int()); }
        """,
        "branch");

    assertThat(notInSuite(result("main"))).containsExactly("a == 11 && b == 22 true");
    assertThat(said()).doesNotContain("100.0 %");
  }

  @ParameterizedTest
  @InTier(Tier.FAST)
  @CsvSource(
      delimiter = ':',
      value = {
        "statement: BASICBLOCKENTRY",
        "statement,values: BASICBLOCKENTRY",
        "branch: DECISIONEDGE",
        "statement,branch: DECISIONEDGE",
        "branch,condition: CONDITIONEDGE",
        "mcdc,statement: CONDITIONEDGE"
      })
  void theSpecificationIsThatOfTheStrongestCriterion(String criteria, String edges) {
    assertThat(TestComp.specification(criteria, "main"))
        .isEqualTo("COVER( init(main()), FQL(COVER EDGES(@" + edges + ")) )");
  }
}
