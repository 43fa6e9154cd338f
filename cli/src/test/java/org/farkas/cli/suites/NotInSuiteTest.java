package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Targets that no test of the delivered suite shows are covered, but counted apart. */
class NotInSuiteTest extends CommandLineFixture {
  /** Farkas reads system headers as clang does. */
  private static final String SYSTEM_HEADER =
      """
      #include <stdlib.h>
      #ifdef __clang__
      #define ABORT_WITH_GCC(condition)
      #else
      #define ABORT_WITH_GCC(condition) if (condition) abort()
      #endif
      """;

  /** The gcc build of the suite aborts under the condition. */
  private static final String ABORTS_WITH_GCC =
      """
      #include <checks.h>
      int f(int x)
      {
          if (x > 0) {
              ABORT_WITH_GCC(CONDITION);
              return 1;
          }
          return 0;
      }
      """;

  private JsonNode generated(String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--function", "f", "--budget", "5s"));
    all.addAll(List.of(options));
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isZero();
    return result("f");
  }

  private JsonNode abortingWithGcc(String condition) throws IOException {
    Path headers = Files.createDirectory(folder.resolve("system"));
    Files.writeString(headers.resolve("checks.h"), SYSTEM_HEADER);
    return generated(
        ABORTS_WITH_GCC.replace("CONDITION", condition), "--", "-isystem", headers.toString());
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aLeftOutTestIsReplaced() throws IOException {
    JsonNode result = abortingWithGcc("x == 1");

    assertThat(notInSuite(result)).isEmpty();
    assertThat(result.get("tests").findValuesAsText("program")).containsOnly("compared");
    assertThat(said()).contains("3 of 3 targets covered by 2 tests", "100.0 % of all targets");
    assertThat(suite("f")).contains("test_f_returns_1_").doesNotContain("f(1)");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
    assertThat(said()).contains("3 of 3 targets covered");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aTestWhoseReplacementsAreLeftOutTooIsCountedApart() throws IOException {
    JsonNode result = abortingWithGcc("1");

    assertThat(notInSuite(result)).containsExactly("x > 0 true");
    assertThat(result.get("tests").findValuesAsText("program"))
        .containsExactlyInAnyOrder("compared", "left out");
    assertThat(suite("f")).contains("test_f_returns_0").doesNotContain("test_f_returns_1");
  }

  @Test
  void aFaultingTestCountsAsCoveredButNotInThePercentages() throws IOException {
    JsonNode result = generated("int f(int x) { if (x == 7) return 1 / (x - 7); return 0; }");

    assertThat(notInSuite(result)).containsExactly("x == 7 true");
    assertThat(result.at("/targets/covered").asInt()).isEqualTo(3);
    assertThat(result.at("/percentCovered/ofAll").asDouble()).isEqualTo(100);
    assertThat(said())
        .contains(
            "1 of the covered targets is not in the suite",
            "in the suite: 66.6 % of all targets, 66.6 % of the feasible ones",
            "conditions: 1 of 2, function entries: 1 of 1",
            "Covered, but not in the suite (1 target)",
            "reached by fault_f_fails_for_")
        .doesNotContain("100.0 %");
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatNeverEndsAndCannotBeStoppedIsCountedApart() throws IOException {
    String text = "unsigned long n; int f(int x) { if (x == 7) for (;;) n++; return 0; }";

    assertThat(notInSuite(generated(text))).containsExactly("x == 7 true");
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatIdlesIsStoppedInTheSuite() throws IOException {
    JsonNode result = generated("int f(int x) { if (x == 7) for (;;) {} return 0; }");

    assertThat(notInSuite(result)).isEmpty();
    assertThat(suite("f")).contains("f(7)", "FARKAS_UNTIL_IDLE(20) {");
  }

  @Test
  @InTier(Tier.ALL)
  void noTargetOfAFunctionThatCannotBeStoppedIsInTheSuite() throws IOException {
    JsonNode result = generated("unsigned long n; void f(void) { for (;;) n++; }");

    assertThat(notInSuite(result)).containsExactly("f entered");
  }

  @Test
  @InTier(Tier.ALL)
  void aLoopThatCallsStubsIsStoppedInTheSuite() throws IOException {
    JsonNode result =
        generated(
            """
            void sample(int *out);
            void alarm_on(void);
            void f(void) { for (;;) { int v; sample(&v); if (v > 3) alarm_on(); } }
            """);

    assertThat(notInSuite(result)).isEmpty();
    assertThat(notCovered(result)).isEmpty();
    assertThat(testsOf("f")).contains("FARKAS_UNTIL_STUB_CALL(");
  }

  @Test
  void aTestThatOnlyReplayCanRunIsCountedApart() throws IOException {
    JsonNode result =
        generated(
            """
            volatile int flag;
            int f(void) { int before = flag; if (before != flag) return 1; return 0; }
            """,
            "--volatile-reads",
            "2");

    assertThat(notInSuite(result)).containsExactly("before != flag true");
  }

  @Test
  void aPairNeedsBothOfItsTestsInTheSuite() throws IOException {
    // Only the row FT faults. The pair of b needs it; that of a is T- and FF.
    JsonNode result =
        generated(
            "int f(int a, int b) { if (a || b) return 10 / a; return 0; }",
            "--criterion",
            "mcdc-unique-cause");

    assertThat(notInSuite(result)).containsExactly("b independent");
    assertThat(said()).contains("condition pairs: 1 of 2");
  }
}
