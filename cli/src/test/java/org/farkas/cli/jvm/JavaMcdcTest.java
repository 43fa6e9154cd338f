package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Unstrengthened
class JavaMcdcTest extends JavaFixture {
  private static final String SWITCHES =
      """

      if (c != 2) switch (c) { case 1: case 2: r++; case 4: break; case 6: default: r--; }
      switch (a & 0xf00) { case 0x100: case 'a': r++; break; case -1: case 0: break; }
      """;

  @Test
  void generatedDecisionsHaveTheTargetsAndVerdictsOfC() throws IOException {
    compare(1, 5);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  @InTier(Tier.ALL)
  void moreDecisions(int seed) throws IOException {
    compare(seed, 25);
  }

  private void compare(int seed, int decisions) throws IOException {
    Random random = new Random(seed);
    List<String> forms = List.of("if (%s) r++;", "r += %s ? 1 : 2;", "while (%s) { r++; break; }");
    String body =
        Stream.generate(
                () -> forms.get(random.nextInt(forms.size())).formatted(expression(random, 3)))
            .limit(decisions)
            .collect(
                Collectors.joining(
                    "\n",
                    "int unit(int a, int b, int c) { int r = 0;\n",
                    SWITCHES + "return r; }"));
    generate(body, "--function=unit", "--criterion=condition,mcdc", "--minimise=greedy");
    List<String> ofC = verdicts(result("unit"));
    generateAnew(
        java("Unit", "class Unit { static " + body + "}"),
        "--criterion=condition,mcdc",
        "--budget=10s");

    assertThat(ofC).anyMatch(it -> it.endsWith("infeasible")).noneMatch(it -> it.endsWith("open"));
    assertThat(verdicts(result("Unit"))).as(body).containsExactlyInAnyOrderElementsOf(ofC);
    assertThat(farkas("certify", results().resolve("Unit").toString())).as(said()).isZero();
  }

  private static String expression(Random random, int depth) {
    return switch (depth == 0 ? 0 : random.nextInt(8)) {
      case 0 ->
          "%c %s %c"
              .formatted(
                  "ab".charAt(random.nextInt(2)),
                  List.of("<", "<=", ">", ">=", "==", "!=").get(random.nextInt(6)),
                  "c0039".charAt(random.nextInt(5)));
      case 1 -> "!(" + expression(random, depth - 1) + ")";
      case 2 ->
          "(%s ? %s : %s)"
              .formatted(
                  expression(random, 0), expression(random, depth - 1), expression(random, 0));
      default ->
          "(%s %s %s)"
              .formatted(
                  expression(random, depth - 1),
                  random.nextBoolean() ? "&&" : "||",
                  expression(random, depth - 1));
    };
  }

  private static List<String> verdicts(JsonNode result) {
    return result
        .get("items")
        .valueStream()
        .filter(it -> !it.get("kind").asText().equals("entry"))
        .map(
            it ->
                Stream.of("line", "column", "text", "outcome")
                        .map(name -> it.required(name) + " ")
                        .collect(Collectors.joining())
                    + it.get("id").asText().contains("value")
                    + " "
                    + it.get("verdict").asText())
        .toList();
  }

  @Test
  void eachLabelOfASwitchIsATarget() throws IOException {
    generateFor(
        java(
            "Labels",
            """
            import java.time.DayOfWeek;
            class Labels {
              enum Gear { A, B, C, D, E }
              static int gear(Gear g) {
                if (g == Gear.B) return 3;
                switch (g) { case A: case B: return 1; case C: return 2; case E: default: return 0; }
              }
              static Object day(DayOfWeek d) {
                return new StringBuilder(switch (d) { case SUNDAY, FRIDAY -> "a"; default -> "b"; });
              }
              static long text(long sum, String s) {
                try { sum /= 2; } finally {
                  switch (s) { case "x", "y": sum++; break; default: case "z": sum--; }
                }
                return sum;
              }
              static int computed(int k) {
                return switch (k & 6) { case 1 << 1, 1 + 2 -> 1; default -> 0; };
              }
            }
            """),
        "--criterion=mcdc",
        "--budget=2s");

    assertThat(
            result("Labels")
                .get("items")
                .valueStream()
                .filter(
                    it ->
                        it.get("kind").asText().equals("case")
                            && it.get("verdict").asText().equals("covered"))
                .map(it -> it.get("text").asText()))
        .as(said())
        .containsExactlyInAnyOrder(
            "case A",
            "case C",
            "case E",
            "default",
            "case SUNDAY",
            "case FRIDAY",
            "default",
            "case \"x\"",
            "case \"y\"",
            "case \"z\"",
            "default",
            "switch (k & 6) case 2",
            "switch (k & 6) default");
    assertThat(notCovered(result("Labels")))
        .containsExactly("case B taken open", "switch (k & 6) case 3 taken infeasible");
  }

  @Test
  @InTier(Tier.ALL)
  void theSummarySaysThatAnEvaluationWhichThrowsDoesNotCount() throws IOException {
    generateFor(
        java(
            "Cut", "class Cut { static boolean f(int[] v, int i) { return i > 0 && v[-i] > 0; } }"),
        "--criterion=condition",
        "--budget=1s");

    assertThat(notCovered(result("Cut"))).contains("i > 0 true infeasible");
    assertThat(said()).contains("only if its decision is evaluated to the end");
  }

  @Test
  void exceptionsAfterADecisionBelongToTheirOwnOperations() throws IOException {
    generateFor(
        java(
            "Late",
            """
            class Late {
              static int f(int a, int b, Object name) {
                if (a > 0 && b > 0) return ((String) name).length();
                return 7 / a;
              }
            }
            """),
        "--criterion=mcdc,exceptions",
        "--budget=2s");

    assertThat(notCovered(result("Late"))).as(said()).isEmpty();
    assertThat(result("Late").get("items").findValuesAsText("kind"))
        .filteredOn("exception"::equals)
        .hasSize(2);
  }

  @Test
  @InTier(Tier.ALL)
  void patternsOverSeveralLinesAndInOneArmMatchTheBytecode() throws IOException {
    generateFor(
        java(
            "Kinds",
            """
            class Kinds {
              static boolean isWord(Object o) {
                return o instanceof String text
                    && text.length() > 1
                    && text.length() < 9;
              }
              static int size(Object o, boolean big) {
                return switch (o) {
                  case Integer _, String _ -> big ? 2 : 1;
                  default -> 0;
                };
              }
            }
            """),
        "--criterion=condition",
        "--budget=2s");

    assertThat(conditionItems(result("Kinds"))).hasSize(8);
    assertThat(notCovered(result("Kinds"))).as(said()).isEmpty();
  }

  @Test
  void rowsSurviveRecursionAndCopiesAndAnUnmatchedDecisionStaysOpen() throws IOException {
    generateFor(
        java(
            "Walk",
            """
            class Walk {
              static final boolean DEBUG = false;
              static boolean odd(int n) {
                if (DEBUG && n > 1) n = 0;
                return n % 4 != 0 && !odd(n % 4 - 1);
              }
              static long sum(long[] all, Object name) {
                long sum = 0;
                try { for (long each : all) sum += each; }
                finally { if (sum > 1 && name instanceof String text && text.isEmpty()) sum = 0; }
                return sum + java.util.Arrays.stream(all).filter(it -> it > 2 || it > 5).count();
              }
              static int pick(int k, boolean on) {
                return switch (k) { case 1 -> on; default -> true; } ? 1 : 2;
              }
            }
            """),
        "--criterion=mcdc",
        "--budget=3s");

    assertThat(notCovered(result("Walk")))
        .containsExactly(
            "it > 5 true infeasible",
            "switch (k) { case 1 -> on; default -> true; } true open",
            "switch (k) { case 1 -> on; default -> true; } false open");
    assertThat(reasons(result("Walk")).get(14)).contains("cannot match");
    assertThat(
            result("Walk")
                .get("decisions")
                .valueStream()
                .filter(it -> it.get("line").asInt() == 5)
                .flatMap(it -> it.findValuesAsText("values").stream()))
        .contains("TT", "TF", "F-");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }
}
