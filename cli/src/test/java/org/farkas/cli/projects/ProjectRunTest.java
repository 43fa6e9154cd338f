package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One command for a code base: its files, its verdicts and its suites. */
@WithoutLibrarySearch
class ProjectRunTest extends ProjectFixture {
  @Test
  void theExampleIsDecidedThroughItsCmakeFileAndItsSuitesPass() throws Exception {
    Files.createDirectories(root());

    assertThat(run(Path.of("../examples/greenhouse"), "--require", "mcdc=100")).as(said()).isZero();

    assertThat(project().findValuesAsText("name"))
        .containsExactlyInAnyOrder(
            "clamp", "set_vent", "climate_step", "frame_apply", "sensor_temperature");
    assertThat(project().findValuesAsText("provedFor")).containsExactly("every caller");
    assertThat(out.toString()).doesNotContain("only by a direct call");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
  }

  @Test
  void anEditLeavesTheTestsOfUnchangedFunctionsAsTheyAre() throws IOException {
    for (String name : List.of("climate.c", "sensor.c", "greenhouse.h")) {
      file("src/" + name, Files.readString(Path.of("../examples/greenhouse/src", name)));
    }
    String[] options = {
      "--deterministic", "--strengthen=on", "--accept", "--", "-DSENSOR_CHANNELS=4"
    };
    assertThat(run(options)).as(said()).isZero();
    String suite = text("farkas-out/tests/test_climate.c");

    edit("src/sensor.c", "raw / 4", "raw / 5");
    assertThat(run(options)).as(said()).isZero();
    assertThat(text("farkas-out/tests/test_climate.c")).isEqualTo(suite);

    // The new function renumbers the file's mutants.
    edit(
        "src/climate.c",
        "static void set_vent",
        "int first(int x) { return clamp(x + 1, 2, 9); }\nstatic void set_vent");
    assertThat(run(options)).as(said()).isZero();
    List<String> tests =
        Stream.of(suite.split("(?<=\n}\n)\n"))
            .filter(each -> each.contains("static void test_"))
            .toList();
    assertThat(tests).hasSizeGreaterThan(5);
    assertThat(text("farkas-out/tests/test_climate.c")).contains("test_first").contains(tests);
  }

  @Test
  void eachFileGetsItsOwnFlagsAndABrokenOneStopsNoOther() throws Exception {
    file("inc/limit.h", "#define LIMIT 7\n");
    file("a/util.c", "#include <limit.h>\nint over(int x) { return x > LIMIT ? ANSWER : 0; }\n");
    file("b/util.c", "int size(void) { return sizeof NAME; }\n");
    file("broken.c", "int f( {\n");
    Path database =
        file(
            "build/compile_commands.json",
            """
            [{"directory": ".", "file": "../a/util.c",
              "arguments": ["ccache", "cc", "-I", "../inc", "-DANSWER=42", "-Werror", "-c", "../a/util.c"]},
             {"directory": "..", "file": "b/util.c", "command": "cc '-DNAME=\\"a b\\"' -o b.o -c b/util.c"},
             {"directory": "..", "file": "broken.c", "command": "cc -c broken.c"}]
            """);

    assertThat(run(database)).as(said()).isEqualTo(2);

    assertThat(project().at("/failures").findValuesAsText("file")).containsExactly("broken.c");
    assertThat(text("farkas-out/tests/test_a_util.c"))
        .contains("-DANSWER=42", "expect_int(result, ANSWER);");
    assertThat(text("farkas-out/tests/test_b_util.c")).contains("expect_int(result, 4);");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(shell("cmake -S farkas-out/tests -B ../b && cmake --build ../b && cd ../b && ctest"))
        .isZero();
  }

  @Test
  void badInputGetsOneMessage() throws IOException {
    assertThat(run(file("x/compile_commands.json", "[{\"file\": "))).isEqualTo(2);
    assertThat(errors.toString()).contains("[bad-database]");

    file("src/a.c", "int f(void) { return 1; }\n");
    assertThat(run("--exclude", "src")).isEqualTo(2);
    assertThat(errors.toString()).contains("[no-sources]");
    file("src/a.c", "#include <missing.h>\n");
    assertThat(run()).isEqualTo(2);
    assertThat(out.toString()).contains("no file has a result").doesNotContain("100.0");
    assertThat(run("--require", "mcdc=101")).isEqualTo(2);
    assertThat(errors.toString()).contains("[bad-option]");
  }

  @Test
  void aProofFromOneCallerIsNotEnough() throws IOException {
    file(
        "a.c",
        """
        static int sign(int n) { return n < 0 ? -1 : 1; }
        static int wide(int n) { return n > 255 ? 1 : 0; }
        static int given(int n) { return n > 255 ? 1 : 0; }
        int (*const hook)(int) = given;
        int small(unsigned char n) { return sign(n) + wide(n) + given(n); }
        int any(int n) { return sign(n); }
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(project().at("/files/0/gaps").findValuesAsText("function")).containsExactly("wide");
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    edit("farkas-out/modules/a/result.json", "\"function\" : \"wide\"", "\"function\" : \"sign\"");
    assertThat(farkas("certify", output().toString())).as(said()).isEqualTo(1);
  }

  @Test
  void aVariadicFunctionIsSearchedThroughItsCallersButNotProvedByThem() throws IOException {
    file(
        "a.c",
        """
        #include <stdarg.h>
        int first(int n, ...) {
          va_list list;
          va_start(list, n);
          int value = 0;
          do value = va_arg(list, int); while (0);
          va_end(list);
          if (value == 77) return 1;
          if (value < 0) return 2;
          return 0;
        }
        int small(unsigned char n) { return first(1, n); }
        """);

    assertThat(run("--budget", "300ms")).as(said()).isEqualTo(ZERO_WITH_GAPS);

    assertThat(project().at("/files/0/gaps").findValuesAsText("text")).containsExactly("value < 0");
    assertThat(project().at("/targets/infeasible").asInt()).isZero();
    assertThat(out.toString()).contains("Data model: 32-bit int, 64-bit long, signed char");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void testsOfALargeStructureStayShort() throws IOException {
    file(
        "a.c",
        """
        struct state { int table[3000]; int ready; };
        int step(const struct state *s) { return s->ready ? 1 : 0; }
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(text("farkas-out/tests/test_a.c")).contains(".ready = 1").hasSizeLessThan(4_000);
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aSuiteNoticesAChangeThatItDoesNotName() throws Exception {
    file(
        "a.c",
        """
        struct timer { char on; int period, count; } table[4];
        int arm(unsigned i) { if (i >= 4) return -1; table[i].period = 5; return 0; }
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(text("farkas-out/tests/test_a.c"))
        .contains("farkas_changed(table[0].period), 5)")
        .doesNotContain(".count");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    edit("a.c", "return 0;", "table[3].count++; return 0;");
    assertThat(shell("make -C farkas-out/tests clean test")).isNotZero();
  }

  @Test
  void findingsAreListedOnceAndLikelyFaultsFirst() throws IOException {
    file(
        "a.c",
        """
        int margin(int v, int m) { return v + m; }
        int twice(int v) { return margin(v, v); }
        int share(int n) { return 100 / (n ^ 3); }
        """);

    assertThat(run()).as(said()).isZero();

    JsonNode findings = project().get("findings");
    assertThat(findings.findValuesAsText("needs"))
        .containsExactly("ordinary arguments", "extreme values");
    assertThat(findings.at("/0/message").asText()).isEqualTo("division by zero: 100 / 0");
  }

  @Test
  void whatOnlyADirectCallOfAHelperShowsIsSaidAlsoByALaterRun() throws IOException {
    file(
        "a.c",
        """
        static int share(int n) { return n == 7 ? 1 : 100 / (n - 3); }
        int f(void) { __asm__ volatile("cpuid" ::: "eax", "ebx", "ecx", "edx"); return share(1); }
        """);

    for (int i = 0; i < 2; i++) {
      run("--budget", "1s", "--all-findings");
      assertThat(out.toString().replaceAll("\\s+", " "))
          .contains("covered only by a direct call of a static function: try a larger --budget")
          .contains("(needs a direct call of a static function)");
    }
  }

  @Test
  void theReportListsARequiredPreconditionOnce() throws IOException {
    Path source = file("a.c", "int get(int *p) { return *p; }\n");
    assertThat(run()).as(said()).isZero();
    assertThat(run(source, "--function", "get")).as(said()).isZero();

    assertThat(text("farkas-out/report/index.html"))
        .containsOnlyOnce("must not be NULL")
        .contains("<li>get: p must not be NULL (used at ");
  }

  @Test
  void aJustifiedTargetMeetsTheRequirementAndAStaleJustificationWarns() throws IOException {
    file("a.c", "#include <assert.h>\nint f(int x) { if (x == 3) assert(0); return x; }\n");
    file("farkas.yaml", "require: {mcdc: 100}\n");
    assertThat(run()).as(said()).isEqualTo(1);

    file(
        "farkas.yaml",
        """
        require: {mcdc: 100}
        justify:
          - {function: f, text: x == 3, outcome: true, reason: callers never pass 3}
          - {function: g, reason: removed}
        """);

    assertThat(run()).as(said()).isZero();
    assertThat(project().at("/targets/justified").asInt()).isEqualTo(1);
    assertThat(errors.toString()).contains("warning: the justification for g");
  }

  @Test
  @InTier(Tier.ALL)
  void theLibrarysRangeIsNotAssumedForAFunctionThatTheProjectDefines() throws Exception {
    file("a.c", "#include <math.h>\nint f(double x) { return tanh(x) > 1.0 ? 1 : 0; }\n");
    file("b.c", "double tanh(double x) { return x; }\n");

    assertThat(run("--include", "a.c")).as(said()).isZero();

    assertThat(project().at("/targets/infeasible").asInt(-1)).isZero();
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  void anAlwaysInlinedHelperIsReachedThroughItsCaller() throws Exception {
    file(
        "a.c",
        """
        static inline __attribute__((always_inline)) int clamp(int x) { return x > 300 ? 300 : x; }
        int f(unsigned char x) { return clamp(x); }
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(text("farkas-out/project.json")).contains("every caller");
  }

  @Test
  @InTier(Tier.ALL)
  void realCalleesAreLinkedWithTheirOwnMacros() throws Exception {
    file("a.c", "int base(void);\nint f(void) { return base() + STEP; }\n");
    file("b.c", "int base(void) { return STEP; }\n");
    file(
        "compile_commands.json",
        """
        [{"directory": ".", "file": "a.c", "command": "cc -DSTEP=1 -c a.c"},
         {"directory": ".", "file": "b.c", "command": "cc -DSTEP=40 -c b.c"}]
        """);

    assertThat(run("--callees", "real", "--include", "a.c")).as(said()).isZero();

    assertThat(text("farkas-out/tests/test_a.c")).contains("expect_int(result, 41);");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(strings = {"cmocka", "check", "googletest", "cpputest"})
  void aModuleGetsOneSuiteInEveryFramework(String framework) throws Exception {
    file(
        "a.c",
        """
        int n;
        int up(int x) { return x > 1 ? ++n : 0; }
        int down(int x) { return x ? n : 2; }
        """);

    assertThat(run("--framework", framework)).as(said()).isZero();

    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(shell("cmake -S farkas-out/tests -B ../b && cmake --build ../b && cd ../b && ctest"))
        .isZero();
  }
}
