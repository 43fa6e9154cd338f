package org.farkas.cli.language;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/**
 * Targets that look dead and aren't, and such that are.
 *
 * <p>Long because every such kind has its C text here.
 */
class VerdictTest extends CommandLineFixture {
  VerdictTest() {
    super(300_000);
  }

  /** All targets of all functions that are not covered: function, target, verdict. */
  private List<String> notCovered(String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--all", "--budget", "30s"));
    all.addAll(List.of(options));
    assertThat(generate(text, all.toArray(String[]::new))).as(errors.toString()).isLessThan(2);
    return notCoveredByFunction(result("modules/unit"));
  }

  @Test
  void allocationsOfEveryKindAreOfTheirSizeAndMayFail() throws IOException {
    assertThat(
            notCovered(
                """
                #include <stdlib.h>
                int aligned(int n) {
                  void *p = 0;
                  if (n < 0 || n > 100) return -1;
                  if (posix_memalign(&p, 12, 8) == 0) return -2;
                  if (posix_memalign(&p, 32, (size_t)n + 1)) return -3;
                  ((char *)p)[n] = 1;
                  free(p);
                  return 0;
                }
                int grown(int n) {
                  if (n <= 0 || n > 100) return -1;
                  int *p = reallocarray(NULL, n, sizeof *p);
                  if (!p) return -2;
                  p[n - 1] = 3;
                  int last = p[n - 1];
                  free(p);
                  if (last != 3) return -3;
                  return 0;
                }
                int leave(int x) { if (x > 3) quick_exit(7); return x; }
                """))
        .containsExactly(
            "aligned: posix_memalign(&p, 12, 8) == 0 true infeasible",
            "grown: last != 3 true infeasible");
    JsonNode result = result("aligned");
    assertThat(result.get("findings")).isEmpty();
    assertThat(suite("leave")).contains("FARKAS_EXITS, 7)");
  }

  @Test
  @InTier(Tier.ALL)
  void whatAnInputPointsToMayBeFreedAndIsThenGone() throws IOException {
    assertThat(
            notCovered(
                """
                #include <stdlib.h>
                #include <string.h>
                int read(int *p, int k) { if (!p) return 0; if (k) free(p); if (*p == 3 && k) return 1; return 2; }
                int at(int *p, unsigned i) { free(p); if (i < 2 && p) return p[i] == 5; return 0; }
                int copied(char *p, int k) { char b[2]; free(p); if (k && p) { memcpy(b, p, 2); if (b[1]) return 1; } return 0; }
                int shared(int *p, int *q) { if (!p || !q) return 0; free(p); if (p == q && *q == 3) return 1; return 0; }
                """))
        .contains("read: k true open", "shared: *q == 3 true open");
    JsonNode result = result("modules/unit");
    List<Integer> linesOfTheFunctions = List.of(3, 4, 5, 6);
    assertThat(
            Stream.of("findings", "requiredPreconditions")
                .flatMap(it -> result.get(it).valueStream()))
        .filteredOn(fault -> fault.toString().contains("use of freed memory"))
        .extracting(fault -> fault.get("line").asInt())
        .hasSameElementsAs(linesOfTheFunctions);
  }

  /** The C library here frees the block; C leaves it open, so nothing is called infeasible. */
  @Test
  @InTier(Tier.ALL)
  void reallocationToNoBytesFreesButProvesNothing() throws IOException {
    assertThat(
            notCovered(
                """
                #include <stdlib.h>
                int resized(int **data, int count) {
                  if (!*data) return -1;
                  int *fresh = realloc(*data, count == 0 ? 0 : 4);
                  int *more = malloc(4);
                  int lost = more == NULL;
                  free(more);
                  if (count == 0 && fresh) return -2;
                  *data = fresh;
                  if (count == 0 && lost) return 1;
                  return 0;
                }
                """))
        .containsExactly("resized: count == 0 true open", "resized: fresh true open");
    JsonNode result = result("resized");
    assertThat(result.get("replayMismatches")).isEmpty();
    assertThat(result.get("tests"))
        .allSatisfy(test -> assertThat(test.get("program").asText()).isEqualTo("compared"));
  }

  /** C11 7.24.4.1: what lies behind the first difference must be there, too. */
  @Test
  void memoryThatIsComparedHasAllItsBytes() throws IOException {
    assertThat(
            notCovered(
                """
                int memcmp(const void *, const void *, unsigned long);
                int first(unsigned k) {
                  char a[4] = "abc", b[2] = "x";
                  if (k > 6) return 0;
                  if (memcmp(a, b, k) == 0) return 1;
                  if (k == 4) return 2;
                  return 3;
                }
                """,
                "--criterion",
                "branch"))
        .containsExactly("first: k == 4 true infeasible");
    assertThat(said()).contains("access outside the object");
  }

  /** Clang takes the lowest bit, gcc refuses it. */
  @Test
  void arithmeticWithOverflowIntoABooleanRunsNatively() throws IOException {
    assertThat(
            notCovered(
                """
                int twice(int b) {
                  _Bool bo;
                  if (__builtin_add_overflow(b, b, &bo) && !bo && b == 1) return 1;
                  return 2;
                }
                int octets(unsigned char a, unsigned char b) {
                  _Bool bo;
                  return __builtin_add_overflow(a, b, &bo) ? bo ? 1 : 2 : 3;
                }
                """,
                "--criterion",
                "branch"))
        .isEmpty();
    assertThat(result("octets").findValues("nativeOnly")).isNotEmpty();
  }

  @Test
  void aFailingAssertionIsAFinding() throws IOException {
    assertThat(
            notCovered(
                """
                #include <assert.h>
                int checked(unsigned x, unsigned y) {
                  if (x * 31 == 0x12345678) y = 2;
                  assert(y != 70001);
                  return (int)y;
                }
                """))
        .isEmpty();
    JsonNode result = result("checked");
    assertThat(result.get("findings").findValuesAsText("kind"))
        .containsExactly("failing assertion");
  }

  @Test
  @InTier(Tier.ALL)
  void libraryFunctionsWithSeveralNamesAreReplacedByTheirSourcesName() throws IOException {
    String text =
        """
        #include <stdio.h>
        int unit(const char *mode)
        {
            int v = 0;
            FILE *s = fopen("x", mode);
            if (!s) return -1;
            if (fscanf(s, "%d", &v) != 1) return 1;
            return v == 7 ? 2 : 0;
        }
        """;
    assertThat(notCovered(text)).containsExactly("unit: v == 7 true open");
    JsonNode result = result("unit");
    for (JsonNode test : result.get("tests")) {
      assertThat(test.get("program").asText()).isEqualTo("compared");
    }
  }

  private static final String THROUGH_SEVERAL_TYPES =
      """
      int longs(long *p, int *q) { *p = 5; *q = 9; if (*p == 9) return 1; return 0; }
      int floats(int *i, float *f) { *i = 0; *f = 1.0f; if (*i == 0x3f800000) return 1; return 0; }
      int shorts(short *s, unsigned *u) { u[0] = 0; s[1] = 1; if (u[0] == 65536) return 1; return 0; }
      long cell;
      int variable(int *q) { cell = 5; *q = 9; if (cell == 9) return 1; return 0; }
      struct pair { int a, b; };
      int parts(struct pair *x, struct pair *y) { x->a = 5; y->b = 9; if (x->a == 9) return 1; return 0; }
      int pointer(int **p, long *l) { if (*p) { *l = 0; if (!*p) return 1; } return 0; }
      """;

  private static final List<String> OVERLAPPING =
      List.of(
          "floats: *i == 0x3f800000 true open",
          "longs: *p == 9 true open",
          "parts: x->a == 9 true open",
          "pointer: *p false open",
          "shorts: u[0] == 65536 true open",
          "variable: cell == 9 true open");

  @Test
  @InTier(Tier.ALL)
  void withoutEffectiveTypesWhatInputsShareIsNoProof() throws IOException {
    assertThat(notCovered(THROUGH_SEVERAL_TYPES, "--", "-fno-strict-aliasing"))
        .containsExactlyElementsOf(OVERLAPPING);
  }

  @Test
  @InTier(Tier.ALL)
  void noneOfTheStrategiesProvesByTypesThatDoNotHold() throws IOException {
    for (String strategy : List.of("explore", "bounded")) {
      assertThat(
              notCovered(
                  THROUGH_SEVERAL_TYPES, "--strategy", strategy, "--", "-fno-strict-aliasing"))
          .as(strategy)
          .containsExactlyElementsOf(OVERLAPPING);
    }
  }

  @Test
  @InTier(Tier.ALL)
  void withEffectiveTypesInputsOfDifferentTypesLieApart() throws IOException {
    assertThat(notCovered(THROUGH_SEVERAL_TYPES, "--", "-fno-strict-aliasing", "-fstrict-aliasing"))
        .containsExactlyElementsOf(
            OVERLAPPING.stream().map(line -> line.replace(" open", " infeasible")).toList());
  }

  /** As f(o, o + 1) has it for an o of three elements: 6.7.6.3p7 says "at least as many". */
  @Test
  @InTier(Tier.ALL)
  void parametersDeclaredAsArraysMayOverlapPartially() throws IOException {
    String text =
        """
        #include <stdint.h>
        struct s { int a; int b; short c[3]; };
        typedef int block[2];
        int apart(int d[2], int s[2]) { s[0] = 5; s[1] = 5; d[0] = 6; d[1] = 6; if (s[0] == 7) return 1; return 0; }
        int blocks(block x, block y) { x[1] = 1; y[0] = 2; y[1] = 3; x[0] = 4; if (x[1] == 2) return 1; if (y[1] == 4) return 2; return 0; }
        int bytes(uint8_t k[16], uint8_t o[16]) { k[15] = 1; o[0] = 2; if (k[15] == 2) return 1; o[15] = 3; k[0] = 4; return o[15] == 4; }
        int least(int d[static 2], int s[static 2]) { s[0] = 5; s[1] = 5; d[0] = 6; d[1] = 6; if (s[0] == 6 && s[1] == 5) return 1; return 0; }
        int one_pointer(int d[2], int *p) { if (!p) return 0; d[1] = 5; p[1] = 7; if (p == d + 1) return 1; return 0; }
        int rows(int a[2][2], int b[2][2]) { a[1][0] = 1; b[0][0] = 2; b[1][1] = 3; if (a[1][0] == 2) return 1; a[0][1] = 5; return b[1][1] == 5; }
        int structs(struct s a[2], struct s b[2]) { a[1].a = 2; b[0].a = 3; b[1].a = 4; if (a[1].a == 3) return 1; return 0; }
        int three(int a[2], int b[2], int c[2]) { a[1] = 1; b[1] = 1; b[0] = 2; c[0] = 3; if (a[1] == 2 && b[1] == 3) return 1; return 0; }
        """;
    String apart = "apart: s[0] == 7 true infeasible";
    // The checker cannot confirm it for every overlap of the arrays.
    assertThat(notCovered(text)).containsExactly("apart: s[0] == 7 true open");
    for (String strategy : List.of("explore", "bounded", "refine")) {
      assertThat(notCovered(text, "--strategy", strategy))
          .as(strategy)
          .filteredOn(line -> line.endsWith(" infeasible"))
          .isSubsetOf(apart);
    }
  }

  @Test
  @InTier(Tier.ALL)
  void whatTheLibraryHoldsAtEntryIsNotKnown() throws IOException {
    assertThat(
            notCovered(
                """
                #include <errno.h>
                #include <math.h>
                #include <stdio.h>
                #include <stdlib.h>
                #include <string.h>
                int retry(int rc) { return rc < 0 && errno == EINTR; }
                int root(double x) { errno = 0; double y = sqrt(x); if (errno == EDOM) return 1; return y > 2; }
                int loga(double x) { errno = 0; double y = log(x); if (errno == ERANGE) return 1; return y > 2; }
                int shown(int x) { errno = 0; printf("%d", x); if (errno != 0) return 1; return 0; }
                int room(unsigned n) { errno = 0; char *p = malloc(n); int none = !p; free(p); return none && errno == ENOMEM; }
                int word(char **out) { *out = strtok(NULL, " "); if (*out == NULL) return 0; return 1; }
                int number(void) { double d; if (scanf("%lf", &d) != 1) return -1; return 0; }
                """))
        .noneMatch(target -> target.endsWith("infeasible"))
        .hasSizeGreaterThan(5);
  }

  /** C11 6.7.6.2p5. */
  @Test
  void anArrayOfNoElementsIsAFault() throws IOException {
    assertThat(
            notCovered(
                """
                int f(int n) {
                  if (n > 10 || n < 0) return 0;
                  int a[n];
                  if (n == 0) return 2;
                  a[0] = 1;
                  return a[0];
                }
                """,
                "--criterion",
                "branch"))
        .containsExactly("f: n == 0 true open");
    assertThat(said()).contains("size of a variable length array not greater than zero");
  }
}
