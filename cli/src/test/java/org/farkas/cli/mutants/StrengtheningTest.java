package org.farkas.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The default suites of C and C++ fail when the source gets an ordinary mistake. */
@WithoutLibrarySearch
class StrengtheningTest extends ProjectFixture {
  private static final String FOUR_FUNCTIONS =
      """
      void emit(int channel, int value);
      int blend(int a, int b, int w) {
        if (w <= 0) return a;
        return (a * (100 - w) + b * w) / 100;
      }
      void report(int ch, int v) { if (v > 50 && ch != 9) emit(ch, v); }
      unsigned sum(const unsigned char *p, int n) {
        unsigned s = 0;
        for (int i = 0; i < n; i++) s = (s << 1) + p[i];
        return s;
      }
      struct ring { unsigned char data[8]; unsigned head, count; int full; };
      void push(struct ring *r, unsigned char b) {
        if (r->count >= 8) return;
        r->data[(r->head + r->count) % 8] = b;
        r->count++;
        r->full = 0;
      }
      """;

  private static final List<List<String>> SLIPS =
      List.of(
          List.of("100 - w", "100 + w"),
          List.of("+ b * w", "- b * w"),
          List.of("return a;", "return b;"),
          List.of("v > 50", "v >= 50"),
          List.of("emit(ch, v);", "emit(v, ch);"),
          List.of("s << 1", "s << 2"),
          List.of("+ p[i]", "+ p[0]"),
          List.of("count >= 8", "count >= 7"),
          List.of("r->head + r->count", "r->head - r->count"),
          List.of("r->full = 0;", ";"));

  /** The slips on which the suite still passes. It must pass without them. */
  private List<String> missed(String name, List<List<String>> slips) throws Exception {
    String original = text(name);
    assertThat(shell("make -B -C farkas-out/tests test")).isZero();
    List<String> missed = new ArrayList<>();
    for (List<String> slip : slips) {
      edit(name, slip.getFirst(), slip.getLast());
      assertThat(shell("make -B -C farkas-out/tests")).as(slip.toString()).isZero();
      if (shell("make -C farkas-out/tests test") == 0) {
        missed.add(slip.getLast());
      }
      file(name, original);
    }
    return missed;
  }

  @Test
  @InTier(Tier.ALL)
  void aDefaultSuiteCatchesTenSlipsThatTheSmallestOneMostlyMisses() throws Exception {
    file("a.c", FOUR_FUNCTIONS);

    assertThat(run("--strengthen=off")).as(said()).isZero();
    assertThat(missed("a.c", SLIPS)).hasSizeGreaterThan(4);

    assertThat(shell("rm -r farkas-out")).isZero();
    assertThat(run()).as(said()).isZero();
    assertThat(missed("a.c", SLIPS)).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void pointersUntypedBuffersAndArraysForStubsShowSlips() throws Exception {
    file(
        "a.c",
        """
        #include <string.h>
        struct box { unsigned char bytes[4]; int *owner, *last; void (*done)(void); };
        struct pin { int port, mode; };
        int configure(const struct pin *pins, int count);
        void *take(unsigned size);
        int put(struct box *b, const void *data) {
          if (b == NULL || data == NULL) return 0;
          memcpy(b->bytes, data, 4);
          b->last = NULL;
          return 1;
        }
        int *owner(const struct box *b) { return b->owner; }
        int start(int port) {
          struct pin pins[2] = {{port, 1}, {port + 1, 2}};
          return configure(pins, 2);
        }
        int read_register(int number, unsigned char *to, int size);
        int enabled(void) {
          unsigned char bits[1] = {0};
          read_register(5, bits, 1);
          return bits[0] >> 1;
        }
        struct box *copy(const struct box *from) {
          struct box *to = take(sizeof *to);
          if (to) to->done = from->done;
          return to;
        }
        """);

    assertThat(run()).as(said()).isZero();

    List<List<String>> slips =
        List.of(
            List.of("memcpy(b->bytes, data, 4)", "memset(b->bytes, 0, 4)"),
            List.of("b->last = NULL;", ";"),
            List.of("return b->owner;", "return NULL;"),
            List.of("bits[0] >> 1", "bits[0] >> 2"),
            List.of("port + 1", "port - 1"),
            List.of("= from->done", "= NULL"));
    assertThat(missed("a.c", slips)).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void aNameTellsWhichOfSeveralCallsFails() throws IOException {
    String text =
        """
        int open_bus(void), power_on(void), set_mode(void);
        int start(void) {
          int res = open_bus();
          if (res != 0) return 1;
          res = power_on();
          if (res != 0) return 1;
          res = set_mode();
          if (res != 0) return 1;
          return 0;
        }
        """;

    assertThat(generate(text, "--function=start")).as(said()).isZero();

    assertThat(suite("start"))
        .containsPattern("returns_1_when_power_on_returns_1")
        .containsPattern("returns_1_when_set_mode_returns_1")
        .doesNotContain("when_res_");
  }

  @Test
  void valuesImproveBeforeATestIsAdded() throws IOException {
    String text = "int f(short a, short b) { if (a > 500) return a - b; return a * b; }\n";

    assertThat(generate(text, "--function=f")).as(said()).isZero();

    assertThat(result("f").get("tests")).hasSize(2);
    assertThat(suite("f")).containsPattern("f\\(501, [1-9]").containsPattern("f\\(500, [1-9]");
  }

  @Test
  @InTier(Tier.ALL)
  void aTestIsAddedForAMutantThatNoOtherTestCanKill() throws IOException {
    String text = "int inside(int x) { return x >= 10; }\n";

    assertThat(generate(text, "--function=inside")).as(said()).isZero();

    assertThat(result("inside").get("tests")).hasSize(2);
    assertThat(suite("inside")).contains("inside(9)", "inside(10)", "replaced by");
  }

  @Test
  @InTier(Tier.ALL)
  void valuesThatMustChangeTogetherAreSolved() throws Exception {
    file(
        "a.c",
        "int f(int a, int b) { if (a * 7 + b == 12343 && a - b > 1000) return 1; return 0; }\n");

    assertThat(run()).as(said()).isZero();

    assertThat(missed("a.c", List.of(List.of("> 1000", "> 1001"), List.of("a - b", "a + b"))))
        .isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void newValuesKeepToTheUsersRanges() throws IOException {
    String text = "int f(int a, int b) { return a > b ? a + 1 : b * 2; }\n";

    assertThat(generate(text, "--function=f", "--range=a=200..209", "--range=b=200..209"))
        .as(said())
        .isZero();

    assertThat(suite("f").lines().filter(line -> line.contains("= f(")))
        .isNotEmpty()
        .allMatch(line -> line.matches(".*f\\(20\\d, 20\\d\\);"));
  }

  @Test
  @InTier(Tier.ALL)
  void aSecondRunKeepsTheTestsOfUnchangedFunctions() throws IOException {
    file("a.c", "int inside(int x) { return x >= 10 && x <= 20; }\n");
    assertThat(run()).as(said()).isZero();
    List<String> calls = callsOfInside();
    assertThat(calls).hasSize(4);

    file("a.c", text("a.c") + "int other(int y) { return y + 1; }\n");
    assertThat(run()).as(said()).isZero();

    assertThat(searched()).containsExactly("other");
    assertThat(callsOfInside()).isEqualTo(calls);
  }

  private List<String> callsOfInside() throws IOException {
    return text("farkas-out/tests/test_a.c")
        .lines()
        .filter(it -> it.contains("{ CASE_OF_inside"))
        .toList();
  }

  @Test
  @InTier(Tier.ALL)
  void cppSuitesCatchSlipsToo() throws Exception {
    file(
        "a.cpp",
        """
        #include <cmath>
        class Meter {
        public:
          explicit Meter(int limit) : limit_(limit) {}
          void add(int a, int b) { if (a > limit_) total_ += a - b; }
          int total() const { return total_; }
        private:
          int limit_;
          int total_ = 0;
        };
        const double RADIUS = 6378137.0;
        double east(double angle) { return RADIUS * std::sin(angle); }
        """);

    assertThat(run("--framework=plain")).as(said()).isZero();

    List<List<String>> slips =
        List.of(
            List.of("a > limit_", "a >= limit_"),
            List.of("a - b", "a + b"),
            List.of("6378137.0", "2 * 6378137.0"));
    assertThat(missed("a.cpp", slips)).isEmpty();
  }

  @Test
  void aWrongValueIsRefused() throws IOException {
    Path source = Files.writeString(folder.resolve("a.c"), "int f(void) { return 1; }\n");

    assertThat(farkas("generate", source.toString(), "--strengthen=much")).isEqualTo(2);

    assertThat(said()).contains("there is no --strengthen 'much'", "use on or off");
  }
}
