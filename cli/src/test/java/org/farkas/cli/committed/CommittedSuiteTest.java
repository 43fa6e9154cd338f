package org.farkas.cli.committed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The committed suite of a C or C++ file is the only judge of a change. */
@WithoutLibrarySearch
class CommittedSuiteTest extends ProjectFixture {
  private static final String SUITE = "farkas-out/tests/test_toll.c";
  private static final String TOLL =
      """
      int toll(int axles)
      {
          if (axles > 2)
              return 900;
          return 400;
      }
      """;

  private String firstRun(String source, String... options) throws IOException {
    file("toll.c", source);
    assertThat(run(options)).as(said()).isZero();
    return text(SUITE);
  }

  private int replay() {
    return farkas("replay", output().toString());
  }

  private List<String> differences() throws IOException {
    return project().findValuesAsText("difference");
  }

  @Test
  void changedArgumentsOfStubsAndChangedOutputFailUntilTheyAreAccepted() throws Exception {
    String suite =
        firstRun(
            """
            #include <stdio.h>
            struct order { int valve; int percent; };
            void wire_put(const unsigned char *bytes, unsigned count);
            void order_post(const struct order *order);
            void valve_open(unsigned char valve) {
                unsigned char packet[3] = {0x51, valve, 0x0d};
                wire_put(packet, 3);
            }
            void valve_half(int valve) { struct order order = {valve, 50}; order_post(&order); }
            void valve_show(int percent) { printf("open %d\\n", percent); }
            """);
    assertThat(shell("cp -r farkas-out/scenarios before")).isZero();
    edit("toll.c", "0x51", "0x15");
    edit("toll.c", "50", "99");
    edit("toll.c", "\"open", "\"shut");

    assertThat(replay()).as(said()).isOne();
    assertThat(said()).contains("3 tests run, 3 changed").doesNotContain("unchanged");
    assertThat(run("--force")).as(said()).isOne();
    assertThat(project().at("/files/0/changes").findValuesAsText("function"))
        .containsExactly("valve_open", "valve_half", "valve_show");
    assertThat(differences().get(1)).endsWith("percent is 99, expected 50");
    assertThat(text(SUITE)).isEqualTo(suite);
    assertThat(shell("diff -r farkas-out/scenarios before")).isZero();
    assertThat(replay()).as(said()).isOne();

    assertThat(run("--accept")).as(said()).isZero();
    assertThat(text(SUITE)).contains("percent, 99)", "shut");
    assertThat(replay()).as(said()).isZero();
  }

  @Test
  void aRenamedFunctionHidesNoChange() throws IOException {
    String suite = firstRun(TOLL);
    file("toll.c", TOLL.replace("toll(", "toll_cents(").replace("900", "90"));

    assertThat(run()).as(said()).isOne();
    assertThat(differences()).singleElement().asString().endsWith("is 90, expected 900");
    assertThat(text(SUITE)).isEqualTo(suite);
    assertThat(replay()).as(said()).isOne();

    assertThat(run("--accept")).as(said()).isZero();
    assertThat(said()).contains("accepted: test_toll_returns_900");
  }

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(strings = {"rm toll.c", "echo 'int table[2];' > toll.c"})
  void theTestsOfAFileThatIsGoneAreListedAndNeedAccept(String change) throws Exception {
    file("other.c", "int other(void) { return 1; }\n");
    String suite = firstRun(TOLL);
    assertThat(shell(change)).isZero();

    for (int again = 0; again < 2; again++) {
      assertThat(run("--force")).as(said()).isOne();
      assertThat(project().get("orphanedTests").findValuesAsText("function"))
          .containsExactly("toll", "toll");
      assertThat(text(SUITE)).isEqualTo(suite);
    }
    assertThat(shell("make -C farkas-out/tests test")).isNotZero();
    assertThat(replay()).as(said()).isOne();

    assertThat(run("--accept")).as(said()).isZero();
    assertThat(root().resolve(SUITE)).doesNotExist();
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void testsThatStillPassStayInTheSuite() throws IOException {
    firstRun(TOLL.replace("400", "900"));

    file("toll.c", "int toll(int axles) { (void)axles; return 900; }\n");

    assertThat(run()).as(said()).isZero();
    assertThat(project().at("/files/0/tests").asInt()).isEqualTo(2);
  }

  @Test
  @InTier(Tier.ALL)
  void aPassingTestStaysWhenTheOptionsRuleOutItsInputs() throws IOException {
    String suite = firstRun(TOLL + "int valid(int axles) { return axles > 2; }\n");
    file("farkas.yaml", "files: {toll.c: {functions: {toll: {precondition: valid}}}}\n");

    for (int again = 0; again < 2; again++) {
      assertThat(run()).as(said()).isZero();
      assertThat(text(SUITE)).isEqualTo(suite);
    }
  }

  @Test
  @InTier(Tier.ALL)
  void theSuiteJudgesNewFlags() throws IOException {
    String source = "int toll(void) {\n#ifdef DEAR\nreturn 9;\n#else\nreturn 4;\n#endif\n}\n";
    String suite = firstRun(source);

    assertThat(run("--", "-DDEAR")).as(said()).isOne();
    assertThat(differences()).singleElement().asString().endsWith("is 9, expected 4");
    assertThat(text(SUITE)).isEqualTo(suite);

    assertThat(run("--", "-DUNUSED")).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aSuiteThatCompilesCopiesJudgesFreshOnes() throws IOException {
    String source = TOLL.replace("    if", "    __asm__ volatile(\"cpsid i\");\n    if");
    String suite = firstRun(source, "--", "-mcpu=cortex-m4");
    assertThat(suite).contains("host_toll");

    file("toll.c", "/* a comment */\n" + source);
    assertThat(run("--", "-mcpu=cortex-m4")).as(said()).isZero();

    edit("toll.c", "900", "90");
    assertThat(run("--", "-mcpu=cortex-m4")).as(said()).isOne();
    assertThat(differences()).singleElement().asString().endsWith("is 90, expected 900");
    assertThat(text(SUITE)).isEqualTo(suite);
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(strings = {"modules/toll/module.json", "tests/test_toll.c"})
  void aMissingFileHidesNoChange(String missing) throws IOException {
    firstRun(TOLL);
    Files.delete(output().resolve(missing));
    assertThat(run()).as(said()).isZero();

    Files.delete(output().resolve(missing));
    edit("toll.c", "900", "90");
    assertThat(run()).as(said()).isOne();
    assertThat(differences()).hasSize(1);
  }

  @Test
  @InTier(Tier.ALL)
  void anEditedSuiteRunsInTheSandboxAndForceAloneDropsNoneOfItsTests() throws IOException {
    firstRun(TOLL);
    Path escaped = folder.resolve("escaped");
    edit(
        SUITE,
        "#define FARKAS_TEST(",
        """
        extern int creat(const char *, unsigned);
        static void test_mine(void) { expect_int(creat("%s", 0600), -1); }
        #define FARKAS_TEST(\
        """
            .formatted(escaped));
    edit(SUITE, "farkas_tests[] = {\n", "farkas_tests[] = {\n    FARKAS_TEST(test_mine),\n");

    assertThat(run()).as(said()).isZero();
    assertThat(escaped).doesNotExist();
    assertThat(run("--force")).as(said()).isOne();
    assertThat(said()).contains("test_mine: dropped");

    edit(SUITE, "0600), -1)", "0600), 7)");
    assertThat(run("--accept")).as(said()).isOne();
    assertThat(said()).contains("test_mine", "expected 7", "--accept --force");
    assertThat(run("--accept", "--force")).as(said()).isZero();
    assertThat(text(SUITE)).doesNotContain("test_mine");
  }

  @ParameterizedTest
  @Sampled(every = 4)
  @ValueSource(strings = {"cmocka", "check", "cpputest", "googletest"})
  void theSuitesOfFrameworksJudgeToo(String framework) throws Exception {
    file("toll.c", TOLL);
    assertThat(run("--framework", framework)).as(said()).isZero();
    assertThat(replay()).as(said()).isZero();

    edit("toll.c", "900", "90");
    assertThat(run("--framework", framework)).as(said()).isOne();
    assertThat(project().at("/files/0/changes").findValuesAsText("test"))
        .singleElement()
        .asString()
        .contains("900");
  }

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(strings = {"plain", "googletest"})
  void aCppSuiteJudgesToo(String framework) throws IOException {
    file("toll.cpp", TOLL);
    assertThat(run("--framework", framework)).as(said()).isZero();
    String suite = text(SUITE + "pp");

    edit("toll.cpp", "900", "90");
    assertThat(run("--framework", framework)).as(said()).isOne();
    assertThat(differences()).singleElement().asString().contains("900");
    assertThat(text(SUITE + "pp")).isEqualTo(suite);
    assertThat(replay()).as(said()).isOne();
  }

  @Test
  void storedFilesWithConflictMarkersAreAnError() throws IOException {
    firstRun(TOLL);

    for (String name :
        List.of(
            "tests/test_toll.c", "modules/toll/toll/tests/inputs.json", ".farkas-manifest.json")) {
      String path = "farkas-out/" + name;
      String before = text(path);
      String merged = "\r\n<<<<<<< HEAD\r\n" + before + "=======\r\n>>>>>>> topic\r\n";
      file(path, merged);

      assertThat(run("--accept", "--force")).as(said()).isEqualTo(2);
      assertThat(errors.toString()).contains(name + ":2 has", "[merge-conflict]");
      assertThat(replay()).as(said()).isEqualTo(2);
      assertThat(text(path)).isEqualTo(merged);
      file(path, before);
    }
  }

  @Test
  void aDamagedCacheCostsNoTest() throws IOException {
    String suite = firstRun(TOLL);
    String inputs = "farkas-out/modules/toll/toll/tests/inputs.json";
    file(inputs, "<<<<<<<<< nested merges have longer markers\n" + text(inputs));
    assertThat(run()).as(said()).isEqualTo(2);
    assertThat(said()).contains("inputs.json:1 has", "[merge-conflict]");

    file(inputs, "{");
    file("toll.c", "int toll(int axles) { return 400 + 500 * (axles > 2); }\n");
    assertThat(run("--criterion=statement", "--strengthen=off")).as(said()).isZero();
    assertThat(text(SUITE)).isEqualTo(suite);
  }

  @ParameterizedTest
  @ValueSource(strings = {"projects-and-ci.md", "checking-a-change.md"})
  void theGitHubJobOfTheGuidePassesActionlint(String guide) throws Exception {
    Tools.require("actionlint");
    Matcher job =
        Pattern.compile("(?s)```yaml\n(on:.*?)```")
            .matcher(Files.readString(Path.of("../docs/guides", guide)));
    assertThat(job.find()).isTrue();
    file("job.yml", job.group(1));

    assertThat(shell("actionlint job.yml"))
        .as(Files.readString(folder.resolve("shell.txt")))
        .isZero();
  }

  @Test
  void aTestThatIsFoundAgainIsNotAddedTwice() throws IOException {
    file(
        "toll.c",
        """
        __attribute__((weak)) double ready(double level) { return level; }
        int toll(void) { return ready(1) > 0 ? 0 : 1; }
        """);
    assertThat(run()).as(said()).isEqualTo(ZERO_WITH_GAPS);
    String suite = text(SUITE);

    assertThat(run("--assume=not-overridden(ready)=no file does")).as(said()).isZero();

    assertThat(text(SUITE).split("void test_", -1)).hasSameSizeAs(suite.split("void test_", -1));
  }

  @Test
  @InTier(Tier.ALL)
  void theCiJobsOfTheGuideFailOnARegression() throws IOException {
    String guide = Files.readString(Path.of("../docs/guides/projects-and-ci.md"));
    Matcher command = Pattern.compile("(?m)^ +- .*farkas check \\. (.*)$").matcher(guide);
    List<String[]> jobs = command.results().map(each -> each.group(1).split(" ", -1)).toList();
    assertThat(jobs).hasSize(2);
    firstRun("#include <stdio.h>\nvoid toll(void) { puts(\"open\"); }\n");
    jobs.forEach(job -> assertThat(check(job)).as(said()).isZero());

    edit("toll.c", "open", "shut");

    jobs.forEach(job -> assertThat(check(job)).as(said()).isOne());
    assertThat(text("farkas-out/report/junit.xml")).contains("changed behaviour");
  }
}
