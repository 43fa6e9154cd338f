package org.farkas.cli.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.OwnTestsFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** A test that reaches an infeasible target is an error, unless the proof excludes that test. */
@WithoutLibrarySearch
class ContradictionTest extends OwnTestsFixture {
  /** The test's build makes the second comparison true, as a wrong proof would. */
  private static final String SAME =
      """
      #ifndef SKEW
      #define SKEW 0
      #endif
      int same(int a) {
        if (a != 5) return 0;
        a += SKEW;
        if (a != 5) return 1;
        return 2;
      }
      """;

  private static final String TESTS = "--run=cc -DSKEW=1 *.c tests/*.c -o check && ./check";

  private void project(String source, String test) throws IOException {
    write("unit.c", source);
    write("compile_commands.json", "[{\"file\": \"unit.c\", \"command\": \"cc -c unit.c\"}]");
    write("tests/main.c", test);
  }

  @Test
  void anExistingTestRefutesAStoredProof() throws IOException {
    project(SAME, "int same(int);\nint main(void) { return same(5) != 1; }\n");
    assertThat(run("generate")).as(said()).isZero();
    assertThat(project().at("/targets/infeasible").asInt()).isOne();

    assertThat(run("measure", TESTS)).as(said()).isEqualTo(4);
    assertThat(errors.toString())
        .containsOnlyOnce("[verdict-contradiction]")
        .contains("unit.c:7:7: `a != 5` true", "the existing test 'check' reaches it");

    assertThat(run("generate", "--existing", TESTS, "--accept")).as(said()).isEqualTo(4);
    assertThat(project().at("/targets/infeasible").asInt()).isZero();
    assertThat(gaps()).isEmpty();
    assertThat(results().resolve("tests/test_unit.c")).exists();

    assertThat(run("measure", TESTS)).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aProofAboutAnotherProgramIsNotRefuted() throws IOException {
    project("#include \"skew.h\"\n" + SAME, "int same(int);\nint main(void) { same(5); }\n");
    write("skew.h", "");
    assertThat(run("generate")).as(said()).isZero();
    write("skew.h", "#undef SKEW\n#define SKEW 1\n");

    assertThat(run("measure", TESTS)).as(said()).isZero();

    assertThat(testsOf("unit", "a != 5", "true")).containsExactly("existing: check");
  }

  @Test
  @InTier(Tier.ALL)
  void testsMayLeaveARangeAndCallAHelperDirectly() throws IOException {
    project(
        """
        static int helper(int a) { return a == 7 ? 1 : 0; }
        int through(void) { return helper(1); }
        int ranged(int level) { return level > 100 ? 1 : 0; }
        int beyond(void) { return ranged(200); }
        int wraps(int a) { return a + 1 < a ? 1 : 0; }
        """,
        """
        #include "../unit.c"
        int main(void) { helper(7); ranged(200); wraps(2147483647); }
        """);
    write("farkas.yaml", "files: {unit.c: {functions: {ranged: {range: {level: 0..100}}}}}\n");
    assertThat(run("generate")).as(said()).isZero();
    assertThat(gaps()).contains("a + 1 < a true");

    assertThat(run("measure", "--run=cc -fwrapv tests/main.c -o check && ./check"))
        .as(said())
        .isZero();

    assertThat(said())
        .containsOnlyOnce("is proved infeasible")
        .contains("the test may have the undefined behaviour that Farkas found in wraps");
  }

  /** The caller breaks the rule of effective types, which the proof about the callee assumes. */
  @Test
  void theTestOfACallerRefutesTheProofOfItsCallee() throws IOException {
    write(
        "unit.c",
        """
        int changed(int *whole, float *real) {
          *whole = 1;
          *real = 2;
          return *whole != 1 ? 1 : 0;
        }
        int pun(void) { union { int whole; float real; } both; return changed(&both.whole, &both.real); }
        """);

    assertThat(run("generate")).as(said()).isEqualTo(4);

    assertThat(errors.toString())
        .containsOnlyOnce("[verdict-contradiction]")
        .contains("`*whole != 1` true", "but a test of pun reaches it");
    assertThat(project().at("/targets/infeasible").asInt()).isZero();
    assertThat(results().resolve("tests/test_unit.c")).exists();
    assertThat(run("generate")).as("the module is not reused").isEqualTo(4);
  }
}
