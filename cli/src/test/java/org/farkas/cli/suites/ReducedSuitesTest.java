package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/**
 * Generated C code that does not build costs only the tests that need it. Only trials define {@code
 * FARKAS_SECONDS}, so the sources use it to break a suite but not the search.
 */
@WithoutLibrarySearch
class ReducedSuitesTest extends ProjectFixture {
  private static final String BAD_STUB =
      """
      struct frame { int id; };
      void send(struct frame *frame);
      int f(int x) {
        struct frame frame = {1};
        if (x > 3) { send(&frame); return 1; }
        return 0;
      }
      #ifdef FARKAS_SECONDS
      #pragma GCC poison frame
      #endif
      """;

  private String words() {
    return said().replaceAll("\\s+", " ");
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatFailsOnlyWithItsFrameworkIsLeftOut() throws IOException {
    String text =
        """
        #ifdef FARKAS_SECONDS
        extern void runner(void) __asm__("_cmocka_run_group_tests") __attribute__((weak));
        #define PROBE if (runner) __builtin_trap()
        #else
        #define PROBE
        #endif
        int f(int x) { if (x == 3) { PROBE; return 1; } return 0; }
        """;
    assertThat(generate(text, "--function", "f", "--budget", "1s", "--framework", "cmocka"))
        .as(said())
        .isZero();

    assertThat(notInSuite(result("f"))).containsExactly("x == 3 true");
    assertThat(words()).contains("(only with cmocka)");
    assertThat(suiteAndHeader("f")).contains("cmocka.h", "test_f_returns_0");
  }

  @Test
  @InTier(Tier.ALL)
  void aBadStubCostsTheTestsThatCallIt() throws IOException {
    assertThat(generate(BAD_STUB, "--function", "f", "--budget", "1s")).as(said()).isZero();

    assertThat(notInSuite(result("f"))).containsExactly("x > 3 true");
    assertThat(words()).contains("it needs the stub for send", "poisoned", "a fault of Farkas");
    assertThat(suite("f")).contains("test_f_returns_0");
  }

  @Test
  @InTier(Tier.ALL)
  void aLinkErrorCostsTheTestsThatCauseIt() throws IOException, InterruptedException {
    file(
        "unit.c",
        """
        int lost(void);
        static inline int bad(int x) {
        #ifdef FARKAS_SECONDS
          lost();
        #endif
          return x;
        }
        int good(int x) { return x > 3 ? 1 : 0; }
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(words())
        .contains("`bad` entered", "lost", "a fault of Farkas")
        .containsSubsequence("Error: Farkas has lost the tests of 1 target", "file functions")
        .doesNotContain("in good");
    assertThat(text("farkas-out/tests/test_unit.c")).contains("good(").doesNotContain("bad(");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  void aBadFindingCostsNeitherTheTestsNorTheOtherFindings() throws IOException {
    String text =
        """
        int probe(void);
        int f(int x, int y) {
          if (x == 5) return probe() / (x - 5);
          return 10 / -y;
        }
        #ifdef FARKAS_SECONDS
        #pragma GCC poison probe
        #endif
        """;
    assertThat(generate(text, "--function", "f", "--budget", "1s")).as(said()).isZero();

    assertThat(testsOf("f")).contains("expect_int(result");
    assertThat(Files.readString(results().resolve("tests/findings_unit.c")))
        .contains("finding_f_")
        .doesNotContain("f(5,");
    assertThat(words()).contains("it needs the stub for probe");
  }

  @Test
  void aStubThatCannotBeWrittenCostsNoOtherFunction() throws IOException {
    String text =
        """
        struct { int id; } *current(void);
        int uses(void) { return current() != 0; }
        int f(int x) { return x > 3 ? 1 : 0; }
        """;
    assertThat(generate(text, "--function", "f")).as(said()).isZero();
    assertThat(notInSuite(result("f"))).isEmpty();
  }

  @Test
  void anEntryThatDoesNotCompileCostsOnlyItsFunction() throws IOException {
    String text =
        """
        static inline __attribute__((always_inline, target("avx2"))) int wide(int x) { return x; }
        int f(int x) { static int n; return n++ == 1 ? x : 0; }
        """;
    assertThat(generate(text, "--function", "f", "--calls", "2")).as(said()).isZero();
    assertThat(notCovered(result("f"))).isEmpty();
    assertThat(words()).contains("no test calls 'wide' more than once");
  }

  @Test
  void macrosDoNotHideTheNamesOfTheSource() throws IOException {
    String text =
        """
        typedef struct __tight { unsigned char from, _Spare; int st_mtime; } route_t;
        enum state { READY, EBUSY };
        void forward(route_t *r);
        void *malloc(unsigned long size);
        enum state f(route_t *r) {
          if (r->_Spare == 0 || r->st_mtime != 7 || !malloc(1)) return EBUSY;
          forward(r);
          return READY;
        }
        #define __tight __attribute__((packed))
        #define _Spare 1
        #include <sys/stat.h>
        """;
    assertThat(notCoveredIn(text)).isEmpty();
    assertThat(suiteAndHeader("f"))
        .contains("#undef EBUSY\n#undef _Spare\n#undef __tight\n#undef st_mtime\n");
  }

  @Test
  void underADeadlineALossIsToldAfterTheFirstTests() throws IOException {
    file("unit.c", BAD_STUB);

    farkasInRealTime(
        List.of(
            "generate",
            root().toString(),
            "--out=" + output(),
            "--total-budget=10m",
            "--library=off"));

    assertThat(words()).contains("one of its first tests is lost: it needs the stub for send");
  }
}
