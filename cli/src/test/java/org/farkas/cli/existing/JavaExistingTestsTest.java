package org.farkas.cli.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.Unstrengthened;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.ToolJars;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Existing Java tests, with a script in the place of Gradle that describes compiled classes. */
class JavaExistingTestsTest extends JavaMeasureFixture {
  private static final String JAVA = System.getProperty("java.home") + "/bin/java";
  private static final String JUNIT =
      ToolJars.of(JUnit.JUNIT4).stream().map(Path::toString).collect(Collectors.joining(":"));
  private static final String LAUNCH =
      JAVA + " -XX:TieredStopAtLevel=1 -cp build/test:build/main:" + JUNIT + " ";
  private static final String GRADE_SUITE = "farkas-out/t.Grade/tests/t/GradeTest.java";

  @BeforeEach
  void build() throws IOException {
    file("build.gradle", "");
    file(
        "gradlew",
        """
        for each; do case $each in -Dfarkas.output=*) out=${each#*=} ;; esac; done
        list() { printf '"%%s",' "$@" | sed 's/,$//'; }
        [ -z "$out" ] && exec %s org.junit.runner.JUnitCore \\
          $(cd build/test && ls t/*Test.class | sed 's/.class//; s,/,.,')
        path=$(list "$PWD/build/test" "$PWD/build/main" %s)
        mkdir "$out" && cat > "$out/a.json" <<END
        {"name": "a", "classFolders": ["$PWD/build/main"], "classPath": [$path],
         "compileClassPath": [$path], "sources": [$(list "$PWD"/src/main/java/t/*)],
         "testFolder": "$PWD/src/test/java", "javaHome": "%s"}
        END
        """
            .formatted(LAUNCH, JUNIT.replace(':', ' '), System.getProperty("java.home")));
    grade("", "Grade");
  }

  private void test(String name, String members) throws IOException {
    file(
        "src/test/java/t/" + name + ".java",
        "package t; import org.junit.*; public class %s { %s }".formatted(name, members));
  }

  private void compile() {
    for (String set : List.of("main", "test")) {
      List<String> arguments =
          new ArrayList<>(
              List.of("-g", "-proc:none", "-cp", root().resolve("build/main") + ":" + JUNIT));
      arguments.addAll(List.of("-d", root().resolve("build/" + set).toString()));
      ProjectFiles.below(root().resolve("src/" + set), ".java")
          .forEach(each -> arguments.add(each.toString()));
      assertThat(
              ToolProvider.getSystemJavaCompiler()
                  .run(null, null, null, arguments.toArray(String[]::new)))
          .isZero();
    }
  }

  @Test
  @InTier(Tier.ALL)
  void mcdcCountsOnlyTheConditionsThatDecide() throws IOException {
    file(
        "src/main/java/t/Gate.java",
        """
        package t;
        class Gate {
          static boolean of(boolean a, boolean b) { return a && b; }
          static int lane(int k) { switch (k) { case 1: case 2: return 1; default: return 0; } }
        }
        """);
    test("ATest", "@Test public void shut() { Gate.of(true, false); Gate.lane(2); }");
    compile();
    measure("--criterion=mcdc");
    assertThat(notCovered(result(output(), "t.Gate")))
        .as(said())
        .containsExactly(
            "a true open",
            "a false open",
            "b true open",
            "case 1 taken open",
            "default taken open");
  }

  @Test
  void aFixtureCountsOnlyIfItsClassHasAPassingTest() throws IOException {
    test(
        "ATest",
        """
        @BeforeClass public static void before() { Grade.of(1); }
        @Test public void passes() {}
        """);
    test(
        "BTest",
        """
        @BeforeClass public static void before() { Grade.of(2); throw new Error("no database"); }
        @Test public void neverRuns() {}
        """);
    test(
        "CTest",
        """
        @AfterClass public static void after() { Grade.of(3); }
        @Test public void fails() { Grade.of(4); Assert.fail(); }
        """);
    test(
        "DTest",
        """
        public static class Inner { @Test public void fails() { Grade.of(0); Assert.fail(); } }
        @Test public void runsTests() { org.junit.runner.JUnitCore.runClasses(Inner.class); }
        """);
    compile();
    Map<String, String> before = tree();
    assertThat(measure()).as(said()).isEqualTo(1);
    assertThat(coveringTests("t.Grade"))
        .isEqualTo(Map.of(0, List.of("t.DTest.runsTests"), 1, List.of("t.ATest.passes")));
    assertThat(said())
        .contains("2 existing tests passed, 2 failed", "t.BTest: java.lang.Error: no database");
    assertThat(output().resolve("t.Grade/tests")).doesNotExist();
    assertThat(tree()).isEqualTo(before);
  }

  @Test
  @InTier(Tier.ALL)
  void aProgramCountsForTheTestThatStartsItOrForTheCommand() throws IOException {
    test(
        "MainTest",
        """
        public static void main(String[] grade) { Grade.of(Integer.parseInt(grade[0])); }
        static void start(int grade) throws Exception {
          new ProcessBuilder("sh", "-c", "%s t.MainTest " + grade).start().waitFor();
        }
        @Test public void passes() throws Exception { start(1); }
        @Test public void fails() throws Exception { start(2); Assert.fail(); }
        """
            .formatted(LAUNCH));
    compile();
    String program = LAUNCH + "t.MainTest 3";
    assertThat(measure("--run", "sh gradlew", "--run", program)).as(said()).isEqualTo(1);
    assertThat(coveringTests("t.Grade"))
        .isEqualTo(Map.of(1, List.of("t.MainTest.passes"), 3, List.of(program)));
    assertThat(measure("--run", program + " && false")).as(said()).isEqualTo(2);
  }

  private void letTheBuildRunTheSuite() throws IOException {
    edit(
        "gradlew",
        "list() {",
        """
        case "$*" in *--tests*)
          mkdir -p build/surefire-reports
          %sc -cp build/main:%s -d build/test src/test/java/t/* &&
            %s org.junit.runner.JUnitCore t.GradeFarkasTest &&
            echo '<testcase name="all"/>' > build/surefire-reports/TEST-t.GradeFarkasTest.xml
          exit ;;
        esac
        list() {
        """
            .formatted(JAVA, JUNIT, LAUNCH));
  }

  /** Installs a full suite, and then adds a test of the team that covers most of the class. */
  private void installBeforeTheTeamTests() throws IOException {
    test("TeamTest", "@Test public void nothing() {}");
    compile();
    letTheBuildRunTheSuite();
    assertThat(run("--install", "--budget=1s")).as(said()).isZero();
    test("TeamTest", "@Test public void low() { Grade.of(0); Grade.of(1); Grade.of(2); }");
    compile();
  }

  private void assertAllGradesAreInstalled() throws IOException {
    assertThat(text("src/test/java/t/GradeFarkasTest.java"))
        .as(said())
        .contains("assertEquals(0, ", "of(1)", "of(2)", "of(3)", "of(4)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--budget=1s", "--polish"})
  @InTier(Tier.ALL)
  @Unstrengthened
  void aSuiteForTheGapDoesNotReplaceTheInstalledTests(String option) throws IOException {
    installBeforeTheTeamTests();
    assertThat(run("--existing", "--install", option)).as(said()).isZero();
    assertAllGradesAreInstalled();
  }

  @Test
  @Unstrengthened
  void anEditedCopyThatLacksInstalledTestsIsNotInstalled() throws Exception {
    installBeforeTheTeamTests();
    assertThat(
            shell(
                "mv src/test/java/t/GradeFarkasTest.java ../suite && rm -r farkas-out"
                    + " build/test/t/GradeFarkasTest.class"))
        .isZero();
    assertThat(run("--existing", "--budget=1s")).as(said()).isZero();
    assertThat(shell("mv ../suite src/test/java/t/GradeFarkasTest.java")).isZero();
    edit(GRADE_SUITE, "@Test", "/* reviewed */ @Test");

    int status = run("--existing", "--install", "--budget=1s");
    assertAllGradesAreInstalled();
    assertThat(status).as(said()).isOne();
    assertThat(said()).contains("not installed, because it lacks tests of the installed suite");
    assertThat(text(GRADE_SUITE)).contains("reviewed");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void onlyTheGapGetsTestsAndInstalledSuitesAreNotTheTeams() throws IOException {
    grade("", "Done");
    test(
        "TeamTest",
        """
        @Test public void low() { Grade.of(0); Grade.of(1); Grade.of(2); }
        @Test public void all() { for (int i = 0; i < 5; i++) { Done.of(i); } }
        """);
    compile();
    letTheBuildRunTheSuite();
    String[] options = {"--existing", "--install", "--budget=1s", "--require=branch=100"};
    assertThat(run(options)).as(said()).isZero();
    assertThat(said()).contains("Existing tests 80.0 %, generated tests 20.0 %");
    assertThat(output().resolve("t.Done/tests")).doesNotExist();
    String suite = text(GRADE_SUITE);
    assertThat(suite.split("@Test", -1)).hasSize(3);
    assertThat(suite).contains("of(3)", "of(4)");
    assertThat(farkas("replay", output().toString())).as(said()).isZero();

    compile();
    assertThat(root().resolve("build/test/t/GradeFarkasTest.class")).exists();
    assertThat(run(options)).as(said()).isZero();
    assertThat(searched()).isEmpty();

    assertThat(measure("--require-existing=branch=90")).as(said()).isEqualTo(1);
    assertThat(said()).contains("2 existing tests passed", "reached 80.00 %");
    assertThat(run(options)).as(said()).isZero();
    assertThat(text(GRADE_SUITE)).isEqualTo(suite);

    edit("src/test/java/t/TeamTest.java", "Grade.of(2)", "Grade.of(3)");
    compile();
    assertThat(run(options)).as(said()).isZero();
    assertThat(text(GRADE_SUITE)).contains("of(2)", "of(3)");

    String installed = "src/test/java/t/GradeFarkasTest.java";
    file(installed, text(installed).replace("@Test", "/* @requirement R-1,\n * R-2 */ @Test"));
    assertThat(check()).as(said()).isZero();
    assertThat(text("farkas-out/report/index.html"))
        .containsPattern("R-2.*GradeFarkasTest.*passed");
  }

  @Test
  @InTier(Tier.ALL)
  void generatedTestsReuseLiteralsAndConstructionsWithoutTheTestClasses() throws IOException {
    file(
        "src/main/java/t/Badge.java",
        """
        package t;
        public final class Badge {
          private int hash;
          public Badge(java.util.List<String> roles) { hash = roles.hashCode(); }
          public void sign(String key, long salt) { hash = 31 * hash + (key + salt).hashCode(); }
          boolean isValid() { return hash == %d; }
          static boolean isPin(String pin) { return pin.hashCode() == %d; }
        }
        """
            .formatted(
                31 * List.of("guard", "cook").hashCode() + "s3cret4711".hashCode(),
                "tulip-77".hashCode()));
    file(
        "src/main/java/t/Door.java",
        """
        package t;
        public class Door {
          public int enter(Badge badge, int hour) { return badge.isValid() && hour > 17 ? 1 : 0; }
          public int unlock(String pin) { return Badge.isPin(pin) ? 1 : 0; }
          public int log(String text) { return 0; }
        }
        """);
    test(
        "Badges",
        """
        static Badge signed(String key) {
          Badge badge = new Badge(java.util.Arrays.asList("guard", "cook"));
          badge.sign(key, 4711);
          return badge;
        }
        """);
    test("BadgeTest", "@Test public void valid() { Badges.signed(\"s3cret\").isValid(); }");
    test("EntryTest", "@Test public void logs() { new Door().log(\"tulip-77\"); }");
    compile();
    assertThat(run("--existing", "--include=t.Door", "--budget=2s")).as(said()).isZero();
    assertThat(text("farkas-out/t.Door/tests/t/DoorTest.java"))
        .contains("\"guard\", \"cook\"", "sign(\"s3cret\", 4711L)", "unlock(\"tulip-77\")")
        .doesNotContain("Badges", "log(");
  }

  @Test
  @InTier(Tier.ALL)
  void aGapInAStaticInitialiserGetsATest() throws IOException {
    file(
        "src/main/java/t/Table.java",
        """
        package t;
        public class Table {
          private static final int[] SQUARES = new int[4];
          static { for (int i = 0; i < 4; i++) { SQUARES[i] = i * i; } }
          public static int last() { return SQUARES[3]; }
        }
        """);
    test("TeamTest", "@Test public void passes() {}");
    compile();
    assertThat(run("--existing", "--include=t.Table", "--budget=1s")).as(said()).isZero();
    assertThat(text("farkas-out/t.Table/tests/t/TableTest.java")).contains("(9, Table.last())");
  }

  @Test
  void aCommandWithoutResultsGivesOneMessage() throws IOException {
    test("Helper", "");
    compile();
    assertThat(measure("--run=no-such-program")).isEqualTo(2);
    assertThat(said()).contains("[test-command-missing]", "existing/tests.log");
    assertThat(measure("--run=true")).isEqualTo(2);
    assertThat(said()).contains("[no-existing-tests]");
    assertThat(measure("--criterion=mutation")).isEqualTo(2);
    assertThat(said()).contains("cannot be measured for the criterion mutation");

    edit("gradlew", "mkdir \"$out\" &&", "mkdir \"$out\"; echo \"$PWD/A.java: error: x\"; exit 1;");
    assertThat(measure()).isEqualTo(2);
    assertThat(said()).contains("[gradle-failed]", "existing/build.log", root() + "/A.java");
    assertThat(output().resolve("existing/build.log")).content().contains("error: x");

    Files.delete(root().resolve("build.gradle"));
    assertThat(measure()).isEqualTo(2);
    assertThat(said()).contains("only in a Maven or Gradle project");
  }

  @Test
  @InTier(Tier.FAST)
  void abortedAndIgnoredTestsEarnNothing() throws IOException {
    test(
        "TeamTest",
        """
        @Test public void passes() { Grade.of(1); }
        @Test public void aborted() { Grade.of(2); Assume.assumeTrue(false); }
        @Test @Ignore public void ignored() { Grade.of(3); }
        """);
    test(
        "AbortedTest",
        """
        @BeforeClass public static void before() { Grade.of(4); Assume.assumeTrue(false); }
        @Test public void never() { Grade.of(0); }
        """);
    compile();
    assertThat(measure()).as(said()).isZero();
    assertThat(coveringTests("t.Grade")).isEqualTo(Map.of(1, List.of("t.TeamTest.passes")));
    assertThat(said()).contains("1 existing test passed, 1 skipped");
  }

  /** No proof is known to be wrong, so the test writes a claim into a stored certificate. */
  @Test
  @InTier(Tier.ALL)
  void aTestThatReachesAProvedBranchIsAnError() throws IOException {
    file(
        "src/main/java/t/Grade.java",
        """
        package t;
        public class Grade {
          public static int of(int grade) {
            if (grade > 9) { if (grade < 5) return 1; }
            return 0;
          }
        }
        """);
    test("TeamTest", "@Test public void high() { Grade.of(10); }");
    compile();
    assertThat(run("--budget=300ms")).as(said()).isZero();
    assertThat(measure()).as(said()).isZero();
    String covered =
        result(output(), "t.Grade")
            .get("items")
            .valueStream()
            .filter(item -> item.path("byExistingTests").asBoolean())
            .filter(item -> item.get("text").asText().contains("9"))
            .findFirst()
            .orElseThrow()
            .get("id")
            .toString();
    String certificate = "farkas-out/t.Grade/certificates/relaxed-1.json";
    file(
        certificate, text(certificate).replaceFirst("(\"target\" ?: ?)\"[^\"]*\"", "$1" + covered));

    assertThat(measure()).as(said()).isEqualTo(4);

    assertThat(errors.toString())
        .containsOnlyOnce("[verdict-contradiction]")
        .contains("relaxed-1, but the existing test 't.TeamTest.high' reaches it");
    assertThat(coveringTests("t.Grade")).isNotEmpty();
  }
}
