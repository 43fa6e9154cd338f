package org.farkas.cli.committed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Collectors;
import org.farkas.cli.fixtures.RepositoryFixture;
import org.farkas.jvm.run.ToolJars;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java suites through the commits of a project. */
@InTier(Tier.GATE)
class JavaSuiteHistoryTest extends RepositoryFixture {
  private static final String SUITE = "farkas-out/Locker/tests/LockerTest.java";
  private static final String BUDGET = "--budget=1s";

  @BeforeEach
  void start() throws Exception {
    file(
        "Locker.java",
"""
public class Locker {
  public int size(int depth) {
    return depth > 20 ? 7 : 3;
  }

  public int rent(int days, boolean member) {
    return days > 30 ? 450 : 200;
  }
}
""");
    generateAndCommit(BUDGET);
  }

  @Test
  void aNewMethodOnlyAddsTestsBesideThoseOfTheTeam() throws Exception {
    edit(
        SUITE,
        "class LockerTest {",
        "class LockerTest {\n  @Test void mine() {  assertEquals(1, new Locker().key(5)); }\n");
    edit("Locker.java", "Locker {", "Locker {\n int key(int a) { return a == 5 ? 1 : 2; }");
    commit();
    dropResults();

    generateAndCommit(BUDGET, "--require=branch=100");

    assertThat(said()).containsOnlyOnce("new test");
    assertThat(git("diff HEAD~ -- " + SUITE)).doesNotContain("\n- ");
    edit("Locker.java", "? 1 :", "? 0 :");
    assertThat(run(BUDGET, "--accept")).as(said()).isOne();
    assertThat(changes(true)).containsExactly("LockerTest.mine");
  }

  @Test
  @InTier(Tier.ALL)
  void parameterisedAndNestedTestsOfTheTeamRun() throws Exception {
    edit(
        SUITE,
        "class LockerTest {",
"""
class LockerTest {
  @org.junit.jupiter.params.ParameterizedTest
  @org.junit.jupiter.params.provider.CsvSource({"5,1", "6,2"})
  void rows(int a, int key) { assertEquals(key, new Locker().key(a)); }

  @org.junit.jupiter.api.Nested class Keys {
    @Test void nine() { assertEquals(2, new Locker().key(9)); }
  }
""");
    edit("Locker.java", "Locker {", "Locker {\n int key(int a) { return a == 5 ? 1 : 2; }");
    assertThat(check("--require=branch=100")).as(said()).isZero();

    edit("Locker.java", ": 2;", ": 0;");
    assertThat(run(BUDGET, "--accept")).as(said()).isOne();
    assertThat(changes(true)).containsExactlyInAnyOrder("LockerTest.rows", "LockerTest$Keys.nine");
  }

  @Test
  @InTier(Tier.ALL)
  void aTableKeepsAllItsRowsWhenAChangeIsAccepted() throws Exception {
    String libraries =
        ToolJars.engine().stream()
            .map(Path::toString)
            .collect(Collectors.joining(":", "--class-path=", ""));
    edit(
        "Locker.java",
        "Locker {",
        "Locker {\n int fee(int a) { return a == 5 ? 71 : a == 6 ? 72 : 73; }");
    generateAndCommit(BUDGET, libraries);
    assertThat(text(SUITE)).contains("@CsvSource", "\"5, 71\"", "\"6, 72\"");

    edit("Locker.java", "72", "82");
    assertThat(run(BUDGET, libraries)).as(said()).isOne();
    assertThat(changes(true)).containsExactly("LockerTest.feeDependsOnA");
    generateAndCommit(BUDGET, libraries, "--accept");

    assertThat(git("diff --numstat HEAD~ -- " + SUITE)).startsWith("1\t1");
    assertThat(text(SUITE)).contains("\"6, 82\"");
  }

  @Test
  @InTier(Tier.ALL)
  void aDisabledClassEarnsNothing() throws Exception {
    edit(SUITE, "class LockerTest", "@org.junit.jupiter.api.Disabled class LockerTest");

    assertThat(check("--require=branch=1")).as(said()).isOne();
    assertThat(project().findValues("difference")).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void aFreshCloneHasNoClassPathAndStillReplays() throws Exception {
    assertThat(git("ls-files")).doesNotContain("subject.json");
    dropResults();

    assertThat(farkas("replay", output().toString())).as(said()).isZero();
    assertUnchanged();
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(
      strings = {
        "sed -i s/rent/fee/ Locker.java",
        "sed -i 's/, boolean member//' Locker.java",
        "sed -i 's/int depth/String unit, &/' Locker.java",
        "sed s/Locker/Safe/ Locker.java > Safe.java; rm Locker.java"
      })
  void testsFollowDeclarations(String change) throws Exception {
    dropResults();
    must(change);

    generateAndCommit(BUDGET);

    assertThat(said()).doesNotContain("new test");
    assertThat(check("--require=branch=100")).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void branchesThatChangeDifferentMethodsMerge() throws Exception {
    git("branch topic");
    edit("Locker.java", ": 3", ": depth == 13 ? 5 : 4");
    generateAndCommit(BUDGET, "--accept");
    git("checkout -q topic");
    edit("Locker.java", "450", "(member ? 400 : 451)");
    generateAndCommit(BUDGET, "--accept-only=rent");

    git("merge --no-edit main");

    dropResults();
    assertThat(check("--require=branch=100")).as(said()).isZero();
    assertUnchanged();
  }

  @Test
  @InTier(Tier.ALL)
  void aDeletedTestDoesNotComeBackWithTheSameInputs() throws Exception {
    String call = must("grep 450, " + SUITE);
    file(SUITE, text(SUITE).replaceAll("@Test[^@]*450,[^}]*}", ""));

    generateAndCommit(BUDGET);

    assertThat(text(SUITE)).contains("450,").doesNotContain(call);
  }

  @Test
  @InTier(Tier.ALL)
  void pruneRemovesWhatAddsNothing() throws Exception {
    edit(
        SUITE,
        "class LockerTest {",
        "class LockerTest {\n"
            + "  @Test void all() { assertEquals(7, new Locker().size(21)); assertEquals(3, new"
            + " Locker().size(20)); }\n");

    generateAndCommit(BUDGET, "--prune", "--require=branch=100");

    assertThat(text(SUITE)).contains("void all", "void rent").doesNotContain("void size");
  }
}
