package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.app.generate.CheckpointJson;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.CommandLineFixture;
import org.farkas.model.AssumptionTemplate;
import org.farkas.strategy.allpaths.Checkpoint;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The criterion of all paths from the command line to its files. */
class PathsCommandTest extends CommandLineFixture {
  /** The judge finds the path on which the third element is overwritten. */
  private static final String JUDGED =
      """
      static int count = 3;
      int bump(int a[3], int n)
      {
          if (n > 10)
              return -1;
          count++;
          if (a[0] > a[1]) {
              int t = a[0];
              a[0] = a[1];
              a[1] = t;
              if (n == 7)
                  a[2] ^= 1;
          }
          return a[0];
      }
      int meant(int a[3], int n) { return count < 1000; }
      int judge(const int *old_a, const int *a, int n, int result, int old_count)
      {
          if (n > 10)
              return -1;
          return a[0] <= a[1] && a[2] == old_a[2] && result == a[0] && count == old_count + 1;
      }
      """;

  private List<JsonNode> lines(String function) throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(functionFolder(function).resolve("paths.jsonl"))) {
      lines.add(new ObjectMapper().readTree(line));
    }
    return lines;
  }

  @Test
  void anOracleJudgesEachTestInReportDataAndSuite() throws IOException {
    int code =
        generate(
            JUDGED,
            "--function=bump",
            "--criterion=paths",
            "--precondition=meant",
            "--oracle=judge",
            "--external-aliases=forbidden",
            "--measure=conditions");
    assertThat(code).as(out.toString()).isZero();
    assertThat(out.toString())
        .contains(
            "oracle: 2 tests pass, 1 fails, 1 inconclusive",
            "fails: 4-, 7+, 11+",
            "most conditions: 3, on path ");
    JsonNode result = result("bump");
    assertThat(result.at("/paths/oracle/fail").asInt()).isEqualTo(1);
    assertThat(result.at("/paths/failing/0/path").asText()).isEqualTo("4-, 7+, 11+");
    assertThat(result.at("/paths/worst/0/count").asInt()).isEqualTo(3);
    assertThat(out.toString())
        .contains(result.at("/paths/worst/0/test").asText() + "): 4-, 7+, 11");
    List<String> verdicts = new ArrayList<>();
    result.get("tests").forEach(test -> verdicts.add(test.get("oracle").asText()));
    assertThat(verdicts).containsExactlyInAnyOrder("pass", "pass", "fail", "inconclusive");
    for (JsonNode line : lines("bump")) {
      String path = line.get("path").asText();
      assertThat(line.get("oracle").asText())
          .isEqualTo(path.equals("4+") ? "inconclusive" : path.endsWith("11+") ? "fail" : "pass");
    }
    String suite = suite("bump");
    assertThat(suite)
        .contains(
            "/* Covers this path: 4-, 6, 7+, 8, 9, 10, 11+, 12, 13, 14, 15 */\n"
                + "/* oracle: fail */\n")
        .containsPattern("expect_int\\(judge\\(.*, result, count_old\\), 0\\);")
        .containsPattern("expect_int\\(judge\\(.*, result, count_old\\), 1\\);")
        .contains("/* oracle: inconclusive */\n")
        .doesNotContain("count_old), -1);");
  }

  @Test
  void anOracleWithAParameterOfNoMeaningIsRefused() throws IOException {
    String text = "int unit(int x) { return x > 0; }\nint judge(int y) { return y; }\n";
    int code = generate(text, "--function=unit", "--criterion=paths", "--oracle=judge");
    assertThat(code).isEqualTo(2);
    assertThat(errors.toString()).contains("parameter 'y' of 'judge' matches nothing in 'unit'");
  }

  @Test
  void nothingIsResumedThatWasNotBegunAlike() throws IOException {
    String text = "int unit(int x) { return x > 0 ? 1 : x < -5; }\n";
    assertThat(generate(text, "--function=unit", "--criterion=paths", "--resume")).isZero();
    assertThat(errors.toString()).contains("nothing to resume");
    List<JsonNode> before = lines("unit");
    assertThat(generate(text, "--function=unit", "--criterion=paths", "--resume")).isZero();
    assertThat(lines("unit")).isEqualTo(before);
    assertThat(result("unit").at("/paths/feasible").asInt()).isEqualTo(2);
    assertThat(generate(text + "\n", "--function=unit", "--criterion=k-paths=2", "--resume"))
        .isEqualTo(2);
    assertThat(errors.toString()).contains("or other options");
    assertThat(generate(text.replace("5", "6"), "--function=unit", "--criterion=paths", "--resume"))
        .isEqualTo(2);
    assertThat(errors.toString()).contains("used another source");
  }

  @Test
  void theSuiteKeepsSomeTestsAndTheLinesHaveAll() throws IOException {
    String text =
        """
        int unit(const int a[4])
        {
            int sum = 0;
            for (int i = 0; i < 4; i++)
                if (a[i] > i) sum++;
            return sum;
        }
        """;
    assertThat(generate(text, "--function=unit", "--criterion=paths", "--kept-tests=3")).isZero();
    assertThat(lines("unit")).hasSize(16);
    JsonNode result = result("unit");
    assertThat(result.at("/paths/feasible").asInt()).isEqualTo(16);
    assertThat(result.get("tests")).hasSize(3);
    assertThat(result.at("/targets/total").asInt()).isEqualTo(16);
    assertThat(result.at("/targets/covered").asInt()).isEqualTo(16);
    assertThat(result.at("/targets/notInSuite").asInt()).isEqualTo(13);
    assertThat(result.at("/targets/open").asInt()).isZero();
    assertThat(suite("unit"))
        .contains("test_unit_path_1", "test_unit_path_2", "test_unit_path_3", "this path: 4+, 5")
        .doesNotContain("one path", "test_unit_path_4");
  }

  @Test
  @InTier(Tier.ALL)
  void whatHoldsOfOtherPathsIsSaidWithItsLimits() throws IOException {
    String text =
        """
        int unit(unsigned n)
        {
            int sum = 0;
            while (n--) sum++;
            return sum;
        }
        """;
    assertThat(generate(text, "--function=unit", "--criterion=k-paths=2")).isZero();
    assertThat(out.toString())
        .contains(
            "0 infeasible prefixes, 1 prefix cut at the iteration limit",
            "there are no other paths within the iteration limit");
    assertThat(generate(text, "--function=unit", "--criterion=paths", "--budget=2s"))
        .isEqualTo(ZERO_WITH_GAPS);
    assertThat(notCovered(result("unit"))).containsExactly("further paths of unit taken open");
    assertThat(out.toString())
        .contains("there may be other paths:")
        .containsPattern("time ran out with (1 branch|\\d+ branches) left to try");
  }

  @Test
  void pathsAroundUnknownCodeAreCompleteOnlyUnderAcceptedAssumptions() throws IOException {
    String text =
        """
        volatile int port;
        extern void hook(void);
        int state;
        int unit(void)
        {
            if (port)
                if (!port) return 1;
            if (state > 3) {
                hook();
                if (state <= 3) return 2;
            }
            return 0;
        }
        """;
    assertThat(generate(text, "--function=unit", "--criterion=paths")).isEqualTo(ZERO_WITH_GAPS);
    assertThat(out.toString().replaceAll("\\s+", " "))
        .contains("there may be other paths", "assume: no-interrupts(unit), local-effects(hook)");
    String[] accepting = {
      "--function=unit",
      "--criterion=paths",
      "--assume=no-interrupts(unit)=they are masked",
      "--assume=local-effects(hook)=it is empty"
    };
    assertThat(generate(text, accepting)).as(said()).isZero();
    assertThat(out.toString().replaceAll("\\s+", " "))
        .contains("there are no other paths. Assumes: (1) no undefined behaviour")
        .contains(
            result("unit")
                .at("/paths/assumptionForms")
                .valueStream()
                .flatMap(each -> RecordJson.read(each, AssumptionTemplate.Form.class).stream())
                .map(AssumptionTemplate.Form::shown)
                .toList());
  }

  @Test
  void whatTheUserSaysOfTheInputsIsNamedAmongTheAssumptions() throws IOException {
    String text =
        "int unit(int *a, int *b) { return *a > *b; }\n"
            + "int meant(int *a, int *b) { return a && b; }\n";
    String[] options = {
      "--function=unit",
      "--criterion=paths",
      "--precondition=meant",
      "--external-aliases=forbidden",
      "--length=a=1"
    };
    assertThat(generate(text, options)).isZero();
    assertThat(result("unit").at("/paths/assumptions").toString())
        .contains("capacity of a: 1 elements (fixed by the user)")
        .contains("precondition: meant does not return 0 (fixed by the user)")
        .contains("no sharing: pointers of the inputs lead to different memory (fixed by");
  }

  @Test
  void anOracleSeesVariablesAsInitialisedAndThoseThatTheUnitDoesNotUse() throws IOException {
    String text =
        """
        static int total = 7;
        static short spare[3] = {1, 2, 3};
        static long lone = 5;
        int unit(unsigned x)
        {
            if (x > 3)
                total++;
            return 0;
        }
        int judge(unsigned x, int old_total, const short *old_spare, long old_lone)
        {
            return old_total == 7 && total == old_total + (x > 3) && old_spare[2] == 3
                && old_spare != spare && old_lone == lone;
        }
        int first(int old_total) { return old_total == 7; }
        """;
    String[] options = {
      "--function=unit", "--criterion=paths", "--oracle=judge", "--globals=initial"
    };
    assertThat(generate(text, options)).isZero();
    assertThat(out.toString()).contains("oracle: 2 tests pass, 0 fail, 0 inconclusive");
    assertThat(suite("unit"))
        .containsPattern("expect_int\\(judge\\(.*, total_old, spare_old, lone_old\\), [01]\\);");
    assertThat(errors.toString()).doesNotContain("left out");
  }

  @Test
  void anOracleThatAsksForWhatIsNotKnownOfTheTimeBeforeIsRefused() throws IOException {
    String text =
        """
        static char large[3000000];
        int unit(int x) { large[0] = 1; return x > 0 ? large[1] : 0; }
        int judge(const char *old_large) { return old_large[0] == 0; }
        """;
    assertThat(generate(text, "--function=unit", "--criterion=paths", "--oracle=judge"))
        .isEqualTo(2);
    assertThat(errors.toString())
        .contains("the value of 'large' before the call is not available to 'judge'", "too large");
  }

  @Test
  void onlyLoopsOfTheTextCountAndNothingIsConfirmedWithoutAPath() throws IOException {
    String text =
        """
        extern unsigned long strlen(const char *);
        int unit(const char s[4])
        {
            if (strlen(s) > 2)
                return 1;
            return 0;
        }
        int never(const char s[4]) { return 0; }
        """;
    String[] options = {
      "--function=unit", "--criterion=paths", "--measure=loop-iterations", "--precondition=never"
    };
    assertThat(generate(text, options)).isZero();
    assertThat(out.toString())
        .contains("  0 feasible paths, 0 tests\n", "no input satisfies 'never'")
        .doesNotContain("confirmed by");
    generate(text, "--function=unit", "--criterion=paths", "--measure=loop-iterations");
    assertThat(result("unit").at("/paths/feasible").asInt()).isEqualTo(2);
    assertThat(result("unit").at("/paths/worst/0/count").asInt()).isZero();
  }

  @Test
  void whatWasKilledAtOnceIsResumed() throws IOException {
    String text = "int unit(int x) { return x > 0 ? 1 : x < -5; }\n";
    assertThat(generate(text, "--function=unit", "--criterion=paths")).isZero();
    Path lines = functionFolder("unit").resolve("paths.jsonl");
    List<String> whole = Files.readAllLines(lines);
    // As it was before the first path: a line that is half there stands behind the checkpoint.
    Path checkpoint = functionFolder("unit").resolve("paths-resume.json");
    JsonNode state = new ObjectMapper().readTree(checkpoint.toFile());
    String key = state.get("key").asText();
    Files.writeString(checkpoint, new CheckpointJson(key, 0, Checkpoint.BEGINNING).write());
    Files.writeString(lines, whole.getFirst().substring(0, 20));
    assertThat(generate(text, "--function=unit", "--criterion=paths", "--resume")).isZero();
    assertThat(Files.readAllLines(lines)).isEqualTo(whole);
  }

  /** What runs that look for faults show beside them is no test of the suite. */
  @Test
  void runsThatLookForFaultsCountAsNoTests() throws IOException {
    String text =
        """
        int unit(int *p, const int *q, int n)
        {
            for (int i = 0; i < n && i < 2; i++) p[i] = q[0] + 1;
            if (q[0] == p[1]) return 1;
            return 0;
        }
        """;
    int code = generate(text, "--function=unit", "--criterion=paths", "--external-aliases=tried");
    assertThat(code).as(errors.toString()).isLessThan(2);
    assertThat(out.toString()).contains("8 feasible paths, 8 tests, all confirmed");
  }

  @Test
  void withoutEffectiveTypesPathsMayBeMissing() throws IOException {
    String text =
        "int unit(long p[1], int q[1]) { *p = 5; *q = 9; if (*p == 9) return 1; return 0; }";
    generate(text, "--function", "unit", "--criterion", "paths");
    assertThat(out.toString()).contains("there are no other paths");
    for (String aliases : List.of("", "--external-aliases=tried")) {
      List<String> options =
          new ArrayList<>(List.of("--function", "unit", "--criterion", "paths", aliases));
      options.removeIf(String::isEmpty);
      options.addAll(List.of("--", "-fno-strict-aliasing"));
      generate(text, options.toArray(String[]::new));
      assertThat(out.toString())
          .doesNotContain("there are no other paths")
          .contains("-fno-strict-aliasing");
    }
  }

  private static final String TWO_FUNCTIONS =
      """
      int sign(int x)
      {
          if (x > 0) return 1;
          return 0;
      }
      int both(int x, int y)
      {
          int sum = 0;
          if (x > 3) sum += 1;
          if (y > 5) sum += 2;
          return sum;
      }
      """;

  private int check() {
    return farkas("check", "--out=" + results());
  }

  @Test
  void aProjectKeepsOneTestForEachPathOfEachFunction() throws IOException {
    assertThat(generate(TWO_FUNCTIONS, "--criterion=branch", "--library=off")).as(said()).isZero();
    JsonNode before = result("both");
    assertThat(generate(TWO_FUNCTIONS, "--criterion=paths", "--require=paths=100"))
        .as(said())
        .isZero();
    assertThat(out.toString()).contains("sign\n  2 feasible paths", "both\n  4 feasible paths");
    JsonNode result = result("both");
    assertThat(result.at("/paths/feasible").asInt()).isEqualTo(6);
    assertThat(result.at("/paths/functions/1/function").asText()).isEqualTo("both");
    assertThat(result.at("/paths/functions/1/feasible").asInt()).isEqualTo(4);
    assertThat(lines("sign")).hasSize(2);
    assertThat(result.get("tests").findValuesAsText("id"))
        .containsAll(before.get("tests").findValuesAsText("id"));
    // Every new test takes a path that no committed one took.
    for (JsonNode item : result.get("items")) {
      assertThat(item.get("tests")).hasSize(1);
    }
    assertThat(result.get("tests"))
        .filteredOn(test -> test.get("id").asText().contains("_path_"))
        .isNotEmpty()
        .allMatch(
            test -> test.get("covers").size() == 1 && test.get("id").asText().contains("both"));
    String suite = suite("both");
    assertThat(generate(TWO_FUNCTIONS, "--seed=7")).as(said()).isZero();
    assertThat(suite("both")).isEqualTo(suite);
    assertThat(check()).as(said()).isZero();
    assertThat(farkas("report", results().toString())).as(said()).isZero();
  }

  @Test
  void theTestsOfPathsShowChangedBehaviourAndNewPaths() throws IOException {
    assertThat(generate(TWO_FUNCTIONS, "--criterion=paths", "--require=paths=100")).isZero();
    String suite = suite("both");
    String changed = TWO_FUNCTIONS.replace("sum += 2", "sum += 4");
    assertThat(generate(changed)).as(said()).isOne();
    assertThat(out.toString()).contains("Changed behaviour", "test_both_path_");
    assertThat(suite("both")).isEqualTo(suite);

    String longer = TWO_FUNCTIONS.replace("    return 0;", "    return x == -777 ? 2 : 0;");
    source(longer);
    List<JsonNode> stored = lines("sign");
    assertThat(check()).as(said()).isOne();
    assertThat(said()).contains("--require paths=100 is not met (reached 85.71 %)");
    assertThat(lines("sign")).isEqualTo(stored);
    assertThat(generate(longer)).as(said()).isZero();
    assertThat(result("sign").get("tests")).hasSize(7);
    assertThat(check()).as(said()).isZero();
  }

  @Test
  void aListThatMayLackPathsIsOpenAndFailsARequirement() throws IOException {
    String text = "int unit(int *a, int *b) { *a = 1; *b = 2; return *a == 2 ? 1 : 0; }\n";
    assertThat(generate(text, "--criterion=paths")).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(notCovered(result("unit"))).containsExactly("further paths of unit taken open");
    assertThat(generate(text, "--require=paths=100")).as(said()).isOne();
    String[] sized = {"--external-aliases=forbidden", "--length=a=1", "--length=b=1"};
    assertThat(generate(text, sized)).as(said()).isZero();
    assertThat(check()).as(said()).isZero();
    assertThat(generate(text, "--criterion=branch", "--forget=require")).as(said()).isZero();
  }
}
