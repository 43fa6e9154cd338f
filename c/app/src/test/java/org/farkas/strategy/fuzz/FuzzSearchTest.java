package org.farkas.strategy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.search.Strategies;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.MaskingMcdcCriterion;
import org.farkas.search.Candidate;
import org.farkas.search.SearchedUnit;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.StubCall;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the fuzzer covers without any other search. */
@InTier(Tier.ALL)
class FuzzSearchTest {
  private static final String HEADERS =
      """
      #include <stdio.h>
      #include <stdlib.h>
      #include <string.h>
      """;
  private static final String MAGIC_FRAME =
      """
      int unit(const unsigned char *frame, unsigned length)
      {
          unsigned sum = 0;
          if (!frame || length < 40 || length > 200) return -1;
          if ((frame[0] << 24 | frame[1] << 16 | frame[2] << 8 | frame[3]) != 0x4d41474e) return -2;
          for (unsigned i = 0; i < length - 2; i++) sum = (sum * 31 + frame[i]) & 0xffff;
          if (sum != (frame[length - 2] | frame[length - 1] << 8u)) return -3;
          if (memcmp(frame + 30, "UPLOAD", 6) != 0) return 0;
          switch (frame[36]) { case 200: return 1; case 17: return 2; default: return 3; }
      }
      """;

  @TempDir Path scratch;

  private SearchedUnit fuzz(String text) {
    return fuzz(text, new BranchCriterion());
  }

  private SearchedUnit fuzz(String text, Criterion criterion) {
    return SearchedUnit.withFuzzer(
        scratch,
        HEADERS + text,
        criterion,
        20_000,
        task -> {
          Confirmer confirmer = Confirmer.of(task);
          SolverStatistics statistics = new SolverStatistics();
          try (FuzzSearch search = new FuzzSearch(task, confirmer, statistics)) {
            search.advance(task.budget());
            return SearchedUnit.result(search, confirmer, statistics, true);
          }
        });
  }

  private static void assertCovered(SearchedUnit unit) {
    assertThat(unit.notCovered()).isEmpty();
    assertThat(unit.result().mismatches()).isEmpty();
  }

  @Test
  @InTier(Tier.GATE)
  void magicValuesAndKeywordsAfterAChecksumAreFound() {
    assertCovered(fuzz(MAGIC_FRAME));
  }

  @Test
  void withASharedBuildItWaitsForNoStall() {
    SearchedUnit.withFuzzer(
        scratch,
        HEADERS + MAGIC_FRAME,
        new BranchCriterion(),
        20_000,
        task -> {
          Confirmer confirmer = Confirmer.of(task);
          SolverStatistics statistics = new SolverStatistics();
          FuzzSearch alone = new FuzzSearch(task, confirmer, statistics);
          assertThat(alone.joinsAfterMillis()).isPositive();
          assertThat(FuzzSearch.sharingItsBuild(task, confirmer, statistics).joinsAfterMillis())
              .isZero();
          return SearchedUnit.result(alone, confirmer, statistics, true);
        });
  }

  @Test
  void theSameSeedGivesTheSameTests() {
    assertThat(values(fuzz(MAGIC_FRAME))).isEqualTo(values(fuzz(MAGIC_FRAME)));
  }

  private static List<List<ObjectValue>> values(SearchedUnit unit) {
    return unit.result().candidates().stream().map(each -> each.inputs().values()).toList();
  }

  @Test
  void stubsAllocateAndSetErrno() {
    assertCovered(
        fuzz(
            """
            #include <errno.h>
            #include <unistd.h>
            void *x_malloc(size_t size);
            int unit(void)
            {
                char *block = x_malloc(9000);
                block[8999] = 1;
                if (close(3) == 0) return 0;
                return errno == EINTR ? 1 : 2;
            }
            """));
  }

  @Test
  void aSequenceOfStubResultsOpensALock() {
    SearchedUnit unit =
        fuzz(
            """
            int next_key(void);
            int unit(void)
            {
                static const int code[] = {7, 1984, 7, -3, 65000, 12, 12, 9, 400, 1, 77, 5};
                for (int i = 0; i < 12; i++) {
                    if (next_key() != code[i]) return i;
                }
                return 100;
            }
            """);

    assertCovered(unit);
    assertThat(unit.result().candidates())
        .allSatisfy(test -> assertThat(test.inputs().stubCalls()).hasSizeLessThanOrEqualTo(12));
  }

  /** No branch or comparison tells how near a sequence is, so mutations alone do not find it. */
  @Test
  void theStatesOfAnEventLoopAreSearched() {
    assertCovered(
        fuzz(
            """
            int next_key(void);
            int unit(void)
            {
                static const char code[21] = "\\3\\1\\4\\1\\2\\4\\4\\3\\2\\1\\1\\3\\4\\2\\2\\3\\1\\4\\3\\2";
                static int place;
                for (;;) {
                    int key = next_key();
                    switch (key) { case 1: case 2: case 3: case 4: break; default: return 0; }
                    place = (1 >> (key ^ code[place])) * (place + 1);
                    if (place / 20) return 1;
                }
            }
            """));
  }

  @Test
  void outputsAndPointersOfStubsAreVaried() {
    SearchedUnit unit =
        fuzz(
            """
            struct device { int id; };
            struct device *find(int number);
            int read_register(int number, unsigned *value);
            int unit(int number)
            {
                unsigned value;
                struct device *device = find(number);
                if (!device) return -1;
                if (device->id != 4711) return -2;
                if (read_register(number, &value) != 4) return -3;
                return value == 0xcafe ? 1 : 0;
            }
            """);

    assertCovered(unit);
    assertThat(unit.result().findings()).isEmpty();
  }

  @Test
  void crashesAndEndlessLoopsDoNotEndTheSearch() {
    SearchedUnit unit =
        fuzz(
            """
            int unit(int *p, int divisor, const char *word)
            {
                int quotient = *p / divisor;
                if (divisor % 4 == 1) for (;;) {}
                if (divisor % 4 == 2) abort();
                return strcmp(word, "survivor") == 0 ? quotient : 0;
            }
            """);

    assertThat(unit.notCovered()).doesNotContainKey("strcmp(word, \"survivor\") == 0 true");
    assertThat(unit.ledger().coveredCount()).isGreaterThanOrEqualTo(4);
  }

  @Test
  void testsMeetThePrecondition() {
    SearchedUnit unit =
        fuzz(
            """
            int meant(int a, int b) { return a == 123456 && b > 0; }
            int unit(int a, int b) { if (a < 0) return -1; return b == 987654 ? 1 : 0; }
            """);

    assertThat(unit.notCovered()).containsOnlyKeys("a < 0 true");
  }

  @Test
  void rowsAreFoundForMcdc() {
    assertCovered(
        fuzz(
            """
            int unit(int a, int b, double c, int d)
            {
                return (a == 1001 || b == 2002) && (c == 3.25 || d == -4004) ? 1 : 0;
            }
            """,
            new MaskingMcdcCriterion()));
  }

  @Test
  void theSolverContinuesATestOfTheFuzzerAndTheFuzzerThatOfTheSolver() {
    SearchedUnit unit =
        fuzz(
            """
            int unit(const char *name, unsigned x, unsigned y)
            {
                if (!name || strcmp(name, "a rather long key")) return 0;
                if (((x * 2654435761u) ^ 0x5bd1e995u) != 0x9e3779b9u) return 1;
                return y == 31337 ? 2 : 3;
            }
            """);

    assertCovered(unit);
    assertThat(unit.result().effort().solverQueries()).isPositive();
  }

  @Test
  void settingsUnderTheirHeadingAreFoundInAFile() {
    SearchedUnit unit =
        fuzz(
            """
            int unit(const char *path)
            {
                char line[64];
                int net = 0, retry = 0, low, high;
                FILE *in = fopen(path, "r");
                if (!in) return -1;
                while (fgets(line, sizeof line, in)) {
                    char *equals = strchr(line, '=');
                    if (sscanf(line, "limit %d %d", &low, &high) == 2 && low > high) return 1;
                    if (line[0] == '[') { net = strncmp(line, "[net]", 5) == 0; continue; }
                    if (!equals) continue;
                    *equals = '\\0';
                    if (net) {
                        if (strcmp(line, "retry") == 0) {
                            retry = atoi(equals + 1);
                            if (retry > 9) return -2;
                        }
                    }
                }
                return retry;
            }
            """);

    assertCovered(unit);
  }

  @Test
  void testsPlanNoCallsThatTheyDoNotMake() {
    SearchedUnit unit =
        fuzz(
            """
            int unit(const char *a, const char *b, int both)
            {
                FILE *one = fopen(a, "r"), *other;
                if (!one) return -1;
                if (both != 77) return fgetc(one) == 'x';
                other = fopen(b, "r");
                if (!other) return -2;
                return fgetc(other) == 'y';
            }
            """);

    assertCovered(unit);
    for (Candidate candidate : unit.result().candidates()) {
      InputVector inputs = candidate.inputs();
      int made = candidate.run().stubCalls().getOrDefault("fopen", 0);
      assertThat(inputs.stubCalls()).extracting(StubCall::call).allMatch(call -> call < made);
      assertThat(candidate.run().after()).hasSize(inputs.objectCount());
    }
  }

  @Test
  @InTier(Tier.GATE)
  void aUnitThatTheSolversFinishNeedsNoSecondBuild() throws IOException {
    SearchedUnit unit =
        SearchedUnit.withFuzzer(
            scratch,
            "int unit(int x) { if (x * 3 == 123456789) return 1; return x > 5 && x < 3 ? 2 : 0; }",
            new BranchCriterion(),
            20_000,
            task -> Strategies.named(Strategies.DEFAULT).run(task, 1));

    assertThat(unit.ledger().undecided()).isEmpty();
    try (Stream<Path> builds = Files.list(scratch)) {
      assertThat(builds.map(each -> each.getFileName().toString()))
          .anyMatch(name -> name.startsWith("TRACES-"))
          .noneMatch(name -> name.startsWith("SEARCHES-"));
    }
  }
}
