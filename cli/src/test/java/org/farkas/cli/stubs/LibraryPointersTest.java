package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

/** Pointers as libraries have them: many in one structure, to library functions, or to nothing. */
class LibraryPointersTest extends CommandLineFixture {
  private static final String HUB =
      "struct hub { int id; %s struct hub *last; };\n"
          .formatted(
              IntStream.range(0, 40)
                  .mapToObj(i -> "struct hub *link" + i + ";")
                  .collect(Collectors.joining(" ")));

  @Test
  void theUsedPointersAreFollowedBehindManyUnusedOnes() throws IOException {
    assertThat(
            notCoveredIn(
                HUB
                    + """
                    void refresh(struct hub *h);
                    int deep(struct hub *h) { return h->last->last->last->id == 7 ? 1 : 0; }
                    int after(void) {
                      struct hub h = {0};
                      refresh(&h);
                      return h.last && h.last->last->id == 9 ? 1 : 0;
                    }
                    """))
        .as(said())
        .isEmpty();
  }

  @Test
  void aPointerThatIsReadWithoutItsNameIsNotProvedNull() throws IOException {
    generate(
        """
        struct pair { int *first; int *second; };
        int punned(struct pair *p) {
          int **both = (int **)p;
          return both[1] && *both[1] == 5 ? 1 : 0;
        }
        """,
        "--all");
    assertThat(result("punned").at("/targets/infeasible").asInt()).as(said()).isZero();
    assertThat(result("punned").at("/targets/open").asInt()).as(said()).isZero();
  }

  @Test
  void theCheckerConfirmsAProofAboutThem() throws IOException {
    generate(
        HUB + "int both(struct hub *h) { return h->last->id > 5 && h->last->id < 3 ? 1 : 0; }\n",
        "--all");
    assertThat(result("both").at("/targets/infeasible").asInt()).as(said()).isPositive();
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  void aDifferenceOfPointersNeedsNoAlignedObjects() throws IOException {
    generate(
        """
        #include <string.h>
        long colon(const char *s) { const char *at = strchr(s, ':'); return at ? at - s : -1; }
        """,
        "--all");
    assertThat(notCovered(result("colon"))).as(said()).isEmpty();
    assertThat(suiteAndHeader("colon")).doesNotContain("aligned(16)");
  }

  @Test
  void aPointerMayLeadToALibraryFunctionThatOnlyAnInitialiserNames() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <string.h>
                size_t (*measure)(const char *) = strlen;
                void *(*volatile clear)(void *, int, size_t) = memset;
                int wipe(char *c) { *c = 1; clear(c, 0, 1); return *c == 0 && measure(c) == 0; }
                """))
        .as(said())
        .isEmpty();
    assertThat(said()).doesNotContain("bug");
  }

  @Test
  void anErrorNumberFromAStubIsNotProvedImpossible() throws IOException {
    generate(
        """
        void *map(unsigned long size);
        int mapped(void) { return map(16) == (void *)-1 ? 0 : 1; }
        """,
        "--all");
    assertThat(result("mapped").at("/targets/infeasible").asInt()).as(said()).isZero();
    assertThat(said()).contains("map() returns no negative number");
  }
}
