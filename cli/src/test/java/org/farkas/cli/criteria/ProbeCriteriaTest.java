package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.Unstrengthened;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Data-flow criteria, boundary values and postconditions, from the command line. */
class ProbeCriteriaTest extends CommandLineFixture {
  private static final String CLAMP =
      """
      int calls;
      static int less(int a, int b) { if (a < b) return 1; return 0; }
      void order(int *a, int n) {
        calls = 1;
        if (n >= 2 && less(a[1], a[0])) { int t = a[0]; a[0] = a[1]; a[1] = t; }
      }
      int ordered(const int *old_a, const int *a, int n) {
        return n < 2 || (!less(a[1], a[0]) && (a[0] == old_a[0] || a[0] == old_a[1]));
      }
      int counted(int old_calls) { return calls != old_calls; }
      int any_index(const int *old_a, int n) { return old_a[n] == 0; }
      int inverse(int n, int result) { return result == 0 || 9 / (n - 7) + 1; }
      int twice(int n) { return n == 7; }
      int first(int n) { if (n > 5) return less(n, 0); return 0; }
      int shares_helper(int n, int result) { return less(n, n + (n < 9)) >= result; }
      """;

  private List<String> items(String unit) throws IOException {
    return itemsOf(result(unit), unit).stream()
        .map(
            item ->
                "%s %d>%d %s"
                    .formatted(
                        item.get("variable").asText(),
                        item.get("defLine").asInt(),
                        item.get("line").asInt(),
                        item.get("verdict").asText()))
        .toList();
  }

  @Test
  @InTier(Tier.ALL)
  void pairsEndAtWritesThroughPointersAndStayOpenAfterCallsThatMayWrite() throws IOException {
    generate(
        """
        void get(int *out);
        int f(int c) {
          int x = 1, y = 2, z = 3, w = 0;
          if (c > 0)
            w = 1;
          int *p = &x;
          *p = 5;
          get(&y);
          if (c > 0)
            z = w;
          return z;
        }
        int g(void) {
          int x = 1, y = 2, *p = &x;
          *p = 5;
          x ^= 1;
          get(&y);
          return y;
        }
        """,
        "--function=f",
        "--function=g",
        "--criterion=all-c-uses");
    assertThat(items("f"))
        .containsExactly(
            "p 6>7 covered",
            "w 3>10 infeasible",
            "w 5>10 covered",
            "z 3>11 covered",
            "z 10>11 covered");
    assertThat(items("g")).containsExactly("p 14>15 covered", "x 14>16 infeasible", "y 14>18 open");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  void aDefinitionWithoutComputationUsesNeedsSomePredicateUse() throws IOException {
    generate(
        "int f(int c,\nint d) {\nif (c)\nreturn d;\nreturn 0; }",
        "--all",
        "--criterion",
        "all-c-uses-some-p-uses");
    assertThat(items("f")).containsExactly("c 1>1 covered", "d 2>4 covered");
  }

  @Test
  void aTestThatPassesTheAddressOfAVariableCoversNoPairOfIt() throws IOException {
    generate(
        "int g;\nint f(int *p) {\ng = 1;\nif (p != &g) return 0;\n*p = 2;\nreturn g; }",
        "--all",
        "--criterion",
        "all-c-uses",
        "--budget",
        "2s");
    assertThat(items("f"))
        .filteredOn(each -> each.startsWith("g 3>6"))
        .hasSize(1)
        .doesNotContain("g 3>6 covered");
  }

  @Test
  void boundariesOfFloatsAreTheNearestValuesOfTheVariable() throws IOException {
    assertThat(
            notCoveredIn(
                "int f(float p, float q) { if (p > 0.1) return 1; return q <= p; }",
                "--criterion",
                "boundary"))
        .containsExactly("f: p > 0.1 at the boundary infeasible");
    assertThat(suite("f")).contains("0.1f", "0.099999994f");
  }

  @Test
  @Unstrengthened
  void boundaryTestsLetTheOutcomeReachTheResult() throws IOException {
    generate(
        "int f(int level, int gain) { int on = 0; if (level >= 90) on = 1; return on * (gain &"
            + " 0xff); }",
        "--all",
        "--criterion",
        "boundary");
    assertThat(result("f").get("tests"))
        .hasSize(3)
        .allSatisfy(test -> assertThat(test.at("/inputs/gain").asLong() & 0xff).isNotZero());
  }

  @Test
  void aPostconditionThatHoldsGetsACertificate() throws IOException {
    assertThat(generate(CLAMP, "--function", "order", "--postcondition", "ordered"))
        .as(said())
        .isZero();
    assertThat(notCovered(result("order"))).containsExactly("ordered violated infeasible");
    assertThat(said()).contains("postcondition `ordered` holds");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aViolationIsAFindingWhoseTestCallsThePostcondition() throws IOException {
    generate(CLAMP, "--function", "order", "--postcondition", "counted");
    assertThat(result("order").at("/findings/0/kind").asText()).isEqualTo("postcondition violated");
    assertThat(Files.readString(results().resolve("tests/findings_unit.c")))
        .contains("calls = 1;", "if (counted(calls_old) == 0)");
  }

  @Test
  void aPostconditionThatFaultsDoesNotHold() throws IOException {
    generate(CLAMP, "--function", "twice", "--postcondition", "inverse");
    assertThat(notCovered(result("twice"))).containsExactly("inverse violated open");
    assertThat(result("twice").at("/findings/0/message").asText())
        .startsWith("inverse() has undefined behaviour: division by zero");
    assertThat(Files.readString(results().resolve("tests/findings_unit.c")))
        .contains("inverse(7, result)");
  }

  @Test
  void whatAPostconditionRunsIsNoCoverage() throws IOException {
    generate(CLAMP, "--function", "first", "--postcondition", "shares_helper");
    assertThat(notCovered(result("first"))).contains("a < b true infeasible");
  }

  @Test
  void postconditionsThatDoNotFitAreRefused() throws IOException {
    assertThat(generate(CLAMP, "--function", "order", "--postcondition", "any_index")).isEqualTo(2);
    assertThat(said()).contains("bad-postcondition", "--length a=N");
    assertThat(generate(CLAMP, "--all", "--postcondition", "ordered")).isEqualTo(2);
    assertThat(said()).contains("name it with --function");
  }
}
