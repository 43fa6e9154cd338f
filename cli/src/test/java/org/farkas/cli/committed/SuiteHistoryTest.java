package org.farkas.cli.committed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.RepositoryFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** C and C++ suites through the commits of a project. */
@WithoutLibrarySearch
class SuiteHistoryTest extends RepositoryFixture {
  private static final String SUITE = "farkas-out/tests/test_tank.c";
  private static final String TANK =
"""
struct tank { int level; int limit; };
int full(const struct tank *t)
{
    if (t->level >= t->limit)
        return 7;
    return 3;
}

int price(unsigned char litres, int member)
{
    if (litres > 300)
        return -1;
    if (litres > 40)
        return 900;
    return 400;
}
""";

  private void start(String... options) throws Exception {
    file("tank.c", TANK);
    generateAndCommit(options);
  }

  @Test
  void layoutAndAnotherCheckoutChangeNoCommittedFile() throws Exception {
    file(".gitignore", "Makefile\n*.json\n");
    start();
    assertThat(git("ls-files")).doesNotContain("modules/", "project.json", "report/");

    file("tank.c", "/* 2031 */\n" + TANK.replace(" > ", " /* above */\n>"));
    assertThat(run()).as(said()).isZero();
    assertUnchanged();

    dropResults();
    moveCheckout();
    must("make -C farkas-out/tests test");
    assertThat(run()).as(said()).isZero();
    assertUnchanged();
  }

  @ParameterizedTest
  @Sampled(every = 3)
  @CsvSource({
    "certify,1 of 1 certificate confirmed",
    "replay,all unchanged",
    "run,tests passed",
    "report,index.html"
  })
  void commandsWorkInAFreshClone(String command, String expected) throws Exception {
    start();
    dropResults();

    assertThat(farkas(command, output().toString())).as(said()).isZero();
    assertThat(said()).contains(expected);
    assertUnchanged();
  }

  @Test
  void checkFailsOnEachOfItsCausesAndWritesNoTest() throws Exception {
    start();
    dropResults();
    assertThat(check("--require=mcdc=100")).as(said()).isZero();
    assertThat(project().at("/targets/infeasible").asInt()).isOne();

    edit("tank.c", "litres > 300", "member == 7919");
    assertThat(check()).as(said()).isZero();
    assertThat(check("--require=mcdc=100")).as(said()).isOne();
    assertThat(project().at("/targets/infeasible").asInt()).isZero();

    edit("tank.c", "900", "90");
    assertThat(check()).as(said()).isOne();
    assertThat(changes(true)).singleElement().asString().contains("900");

    file("tank.c", TANK.replace("price", "cost"));
    assertThat(check()).as(said()).isOne();
    assertThat(changes(false)).hasSize(2).allMatch(it -> it.startsWith("test_price_"));

    file("tank.c", TANK);
    file("more.c", "int more(void) { return 1; }\n");
    assertThat(check()).as(said()).isOne();
    assertThat(changes(false)).containsExactly("more.c");
    assertUnchanged();

    must("rm more.c " + SUITE);
    assertThat(check()).as(said()).isOne();
  }

  @Test
  @InTier(Tier.ALL)
  void checkRejectsAnEditedCertificate() throws Exception {
    start();
    must("sed -i s/litres/metres/ farkas-out/modules/tank/price/certificates/*");

    assertThat(check()).as(said()).isOne();
  }

  @ParameterizedTest
  @Sampled(every = 14)
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
c   | sed -i 's/int level;/int colour; &/' tank.c
c   | sed -i s/level/depth/ tank.c
c   | sed -i s/price/cost/ tank.c
c   | sed -i 's/, int member//' tank.c
c   | sed -i 's/int member/char *note, &/' tank.c
c   | sed -i 's/struct tank/struct basin/' tank.c
c   | mkdir src; mv tank.c src/basin.c
cpp | sed -i 's/int limit;/& int colour;/' tank.cpp
cpp | sed -i s/level/depth/ tank.cpp
cpp | sed -i s/price/cost/ tank.cpp
cpp | sed -i 's/, int member//' tank.cpp
cpp | sed -i 's/int member/&, char *note/' tank.cpp
cpp | mv tank.cpp basin.cpp
""")
  void testsFollowDeclarations(String language, String change) throws Exception {
    file("tank." + language, TANK);
    generateAndCommit("--framework=plain");
    int tests = project().at("/files/0/tests").asInt();
    dropResults();
    must(change);

    generateAndCommit("--framework=plain", "--require=mcdc=100");

    assertThat(said()).doesNotContain("new test");
    assertThat(project().at("/files/0/tests").asInt()).isEqualTo(tests);
    must("make -C farkas-out/tests test");
  }

  @ParameterizedTest
  @Sampled(every = 7)
  @CsvSource({
    "c,plain",
    "c,cmocka",
    "c,check",
    "c,cpputest",
    "c,googletest",
    "cpp,plain",
    "cpp,googletest"
  })
  void branchesThatChangeDifferentFunctionsMerge(String language, String framework)
      throws Exception {
    String source = "tank." + language;
    file(source, TANK);
    generateAndCommit("--framework", framework);
    git("branch topic");
    edit(source, "return 3;", "return t->limit == 77 ? 5 : 4;");
    generateAndCommit("--framework", framework, "--accept");
    git("checkout -q topic");
    edit(source, "return 900;", "return member == 55 ? 800 : 901;");
    generateAndCommit("--framework", framework, "--accept");

    git("merge --no-edit main");

    assertThat(check("--require=mcdc=100")).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void branchesWhoseNewStubsAreNoNeighboursMerge() throws Exception {
    file(
        "tank.c",
        "int gauge(int), meter(void), rebate(int);\n"
            + TANK.replace("int price", "int flow(void) { return meter(); }\nint price"));
    generateAndCommit();
    git("branch topic");
    edit("tank.c", "return 3;", "return gauge(1) ? 5 : 3;");
    generateAndCommit("--accept");
    git("checkout -q topic");
    edit("tank.c", "return 900;", "return rebate(2) ? 800 : 900;");
    generateAndCommit("--accept");

    git("merge --no-edit main");

    assertThat(check("--require=mcdc=100")).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aNewOverloadLeavesTheOthersTheirTests() throws Exception {
    String two =
"""
int fee(int a) { return a > 3 ? 1 : 2; }
int fee(int a, int b) { return a > b ? 3 : 4; }
""";
    file("tank.cpp", two);
    generateAndCommit("--framework=plain");
    file("tank.cpp", "int fee() { return 9; }\n" + two.replace(": 4", ": 5"));

    generateAndCommit("--accept", "--require=mcdc=100");

    assertThat(said()).containsOnlyOnce("new test");
  }

  @Test
  @InTier(Tier.ALL)
  void aFreshCloneAcceptsACppTestWithTheSameCalls() throws Exception {
    file(
        "tank.cpp",
"""
namespace depot {
class Tank {
  int level_;
 public:
  explicit Tank(bool) : level_(0) {}
  void fill(int litres) { level_ = litres; }
  int price(const Tank &other) const { return level_ == 7919 && other.level_ == 13 ? 900 : 400; }
};
}
""");
    generateAndCommit("--framework=plain");
    dropResults();
    edit("tank.cpp", "900", "901");

    generateAndCommit("--accept", "--require=mcdc=100");

    assertThat(said()).contains("accepted").doesNotContain("new test");
  }

  @Test
  @InTier(Tier.ALL)
  void aRenamedCalleeIsNoChangeButAnotherCalleeIs() throws Exception {
    file("io.h", "int gauge(int channel);\nint meter(int channel);\n");
    file("tank.c", "#include \"io.h\"\nint low(void) { return gauge(1) < 9 ? 5 : 6; }\n");
    generateAndCommit();
    edit(SUITE, "gauge_calls++;", "gauge_calls++; /* mine */");
    must("sed -i s/gauge/probe/ io.h tank.c");

    generateAndCommit("--require=mcdc=100");
    assertThat(said()).doesNotContain("new test");

    must("sed -i 's/channel/&, int gain/; s/probe(1/&, 2/' io.h tank.c");
    generateAndCommit();
    assertThat(text(SUITE)).containsOnlyOnce("/* mine */");

    edit("tank.c", "probe", "meter");
    assertThat(run()).as(said()).isOne();
    assertThat(changes(true)).isNotEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void stubsForFunctionPointersKeepTheirNumbers() throws Exception {
    String old = "int poll(int (*f)(int, long)) { return f(1, 2) ? 3 : 4; }\n";
    file("tank.c", old);
    generateAndCommit();
    file("tank.c", "int ask(char (*g)(void)) { return g() ? 5 : 6; }\n" + old);

    generateAndCommit("--require=mcdc=100");

    assertThat(git("diff HEAD~ -- " + SUITE)).doesNotContain("\n- ");
  }

  @Test
  @InTier(Tier.ALL)
  void aRowThatThePreprocessorRemovesFailsNoTestAndEarnsNothing() throws Exception {
    start();
    must("sed -i 's/.*FARKAS_TEST(test_full_returns_7.*/#if 0\\n&\\n#endif/' " + SUITE);

    assertThat(check()).as(said()).isZero();
    assertThat(said()).contains("have not run");
    assertThat(check("--require=mcdc=100")).as(said()).isOne();
  }

  @Test
  @InTier(Tier.ALL)
  void aRunOfOneFileLeavesTheOthersInTheCheck() throws Exception {
    file("more.c", "int more(void) { return 1; }\n");
    start();

    assertThat(run("--include=more.c")).as(said()).isZero();
    assertThat(run(root().resolve("more.c"))).as(said()).isZero();

    assertUnchanged();
    edit("tank.c", "900", "90");
    assertThat(check()).as(said()).isOne();
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @CsvSource({"c,plain", "c,cmocka", "c,cpputest", "cpp,plain"})
  void theDriverMergesNewStubsAtOnePlace(String language, String framework) throws Exception {
    String source = "tank." + language;
    String[] options = {"--framework", framework, "--accept", "--require=mcdc=100"};
    file(source, "int gauge(int), meter(void), rebate(int);\n" + TANK);
    generateAndCommit(options);
    useMergeDriver();
    git("branch topic");
    edit(source, "return 3;", "return gauge(1) ? 5 : 3;");
    generateAndCommit(options);
    git("checkout -q topic");
    edit(source, "return 900;", "return rebate(2) ? 800 : 900;");
    generateAndCommit(options);

    git("merge --no-edit main");

    assertThat(check("--require=mcdc=100")).as(said()).isZero();
    edit(source, "return 400;", "return meter() ? 1 : 400;");
    generateAndCommit(options);
    if (language.equals("c") && framework.equals("plain")) {
      assertThat(text(SUITE)).contains("meter_calls = meter_planned = 0");
    }
  }

  @Test
  @InTier(Tier.ALL)
  void acceptOnlyLeavesTheOtherFailures() throws Exception {
    start();
    file("tank.c", TANK.replace("900", "901").replace("return 7", "return 8"));

    assertThat(run("--accept-only=pri*")).as(said()).isOne();

    assertThat(changes(true)).isNotEmpty().allMatch(it -> it.startsWith("test_full"));
    assertThat(text(SUITE)).contains("result, 901)", "result, 7)").doesNotContain("result, 8)");
  }

  @Test
  @InTier(Tier.ALL)
  void aRemovedFunctionCannotBeCompared() throws Exception {
    start();
    file("tank.c", TANK.substring(TANK.indexOf("int price")));

    assertThat(run()).as(said()).isOne();
    assertThat(changes(true)).isEmpty();
    assertThat(changes(false)).isNotEmpty().allMatch(it -> it.startsWith("test_full"));
    generateAndCommit("--accept");
    must("make -C farkas-out/tests test");
  }

  @Test
  void anAddedTestEarnsItsCoverageAndLinksItsRequirement() throws Exception {
    start();
    String mine =
        "// @requirement SRS-17\nstatic void test_mine(void) {   expect_int(price(1, 55), 0); }\n";
    edit(SUITE, "#define FARKAS_TEST(", mine + "#define FARKAS_TEST(");
    edit(SUITE, "farkas_tests[] = {\n", "farkas_tests[] = {\n    FARKAS_TEST(test_mine),\n");
    edit("tank.c", "return 400;", "return member == 55 ? 0 : member == 66 ? 1 : 400;");
    Path list = file("list.csv", "ID;Text\r\nSRS-17;Free <for> members\r\nSRS-18;Untested\r\n");

    generateAndCommit("--require=mcdc=100", "--requirements=" + list, "--format=html,evidence");

    assertThat(said()).containsOnlyOnce("new test");
    assertThat(text(SUITE)).contains(mine, "66");
    for (String page : List.of("index.html", "evidence/index.html")) {
      assertThat(text("farkas-out/report/" + page))
          .containsPattern("SRS-17.*Free &lt;for&gt; members.*test_mine.*passed.*55")
          .containsPattern("SRS-18.*no test");
    }
    assertThat(text("farkas-out/report/evidence/index.html"))
        .contains(git("rev-parse HEAD~").strip(), "--require");
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatNoLongerCallsTheCodeEarnsNothing() throws Exception {
    start();
    edit(SUITE, "price(41,", "((void)0, 900); (void)(0,");

    assertThat(check("--require=mcdc=100")).as(said()).isOne();
    assertThat(project().findValues("difference")).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void aDeletedTestDoesNotComeBackWithTheSameInputs() throws Exception {
    start();
    String call = must("grep 'price(41,' " + SUITE);
    must(
        "sed -i '/^static void test_price_returns_900/,/^}/d; /test_price_returns_900/d' " + SUITE);

    generateAndCommit("--require=mcdc=100");
    dropResults();
    generateAndCommit();

    assertThat(text(SUITE)).doesNotContain(call);
  }

  @Test
  @InTier(Tier.ALL)
  void pruneRemovesWhatAddsNothing() throws Exception {
    file("tank.c", "int one(int a) { return a > 3 ? 1 : a < -3 ? 1 : 1; }\n");
    generateAndCommit();
    file("tank.c", "int one(int a) { return 1; }\n");
    generateAndCommit();
    assertThat(project().at("/files/0/tests").asInt()).isEqualTo(3);

    generateAndCommit("--prune");

    assertThat(must("make -C farkas-out/tests test")).contains("1..1");
  }

  @Test
  @InTier(Tier.ALL)
  void aBoardSkipsRewrittenTestsWithRegisters() throws Exception {
    Tools.require("qemu-system-arm");
    file("tank.c", "int ready(void) { return *(volatile unsigned *)0x40001000 & 1 ? 5 : 6; }\n");
    generateAndCommit();
    edit(SUITE, "result, 5)", "result, 2 + 3)");
    commit();
    dropResults();

    farkas("run", output().toString(), "--board=cortex-m3");

    assertThat(said()).contains("1 of 2 tests passed", "cannot be redirected");
    assertUnchanged();
  }
}
