package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.FrontEndPass;
import org.farkas.cli.release.StartCacheTraining;
import org.farkas.report.console.Style;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the compiler processes of a run. */
@WithoutLibrarySearch
class RepeatedWorkTest extends CommandLineFixture {
  private static final String GAUGE =
      """
      #include <stdlib.h>
      struct gauge { int level; };
      struct gauge *gauge_new(void) { return calloc(1, sizeof(struct gauge)); }
      void gauge_free(struct gauge *g) { free(g); }
      int gauge_set(struct gauge *g, unsigned char n) { return n > 9 ? -1 : (g->level = n); }
      int gauge_level(const struct gauge *g) { return g->level; }
      """;

  private final StringWriter log = new StringWriter();

  @BeforeEach
  void turnTheLogOn() {
    PrintWriter writer = new PrintWriter(log);
    TerminalConsole console = new TerminalConsole(writer, writer, Style.PLAIN, List.of());
    VerboseLog.start(writer, console, List.of(), Map.of());
  }

  @AfterEach
  void turnTheLogOff() {
    DebugLog.sendTo(null);
  }

  @Test
  void aFileIsPreprocessedOnce() throws IOException {
    Path file = source("#define LIMIT 3\nint f(int a) { return a > LIMIT ? 1 : 2; }");

    assertThat(farkas("list", file.toString())).as(said()).isZero();

    assertThat(processes(" -E .*unit\\.c")).hasSize(1);
  }

  @Test
  @InTier(Tier.ALL)
  void eachCompilerBuildsAnotherFileOnceForTheSuitesOfAllFunctions() throws IOException {
    Path other = Files.writeString(folder.resolve("other.c"), "int half(int a) { return a / 2; }");
    String text =
        """
        int half(int);
        int f(int a) { return half(a) == 3 ? 1 : 2; }
        int g(int a) { return half(a) == 4 ? 1 : 2; }
        """;

    assertThat(generate(text, "--all", "--with", other.toString())).as(said()).isZero();

    assertThat(processes(" -c \\S*other\\.c -o").stream().map(line -> line.split(" -w ", 2)[0]))
        .isNotEmpty()
        .doesNotHaveDuplicates();
    assertThat(suite("g")).contains("g(");
  }

  @Test
  @InTier(Tier.GATE)
  void aCFileWithAWarningPassesSixFrontEnds() throws IOException {
    Path file =
        source(
            """
            struct gauge { int level; };
            int sensor(void);
            void gauge_init(struct gauge *g) { g->level = 0; }
            void gauge_add(struct gauge *g, int unused) { g->level = sensor(); }
            int gauge_full(const struct gauge *g) { return g->level > 9 ? 1 : 0; }
            """);

    assertThat(passes(file)).isEqualTo("{PARSE=2, BITCODE=1, MUTANTS=1, TRIAL=1, LISTING=1}");
    assertThat(processes("farkas-entries\\.c")).isEmpty();
    // No process has escaped the count.
    assertThat(processes(" -x c "))
        .filteredOn(line -> !line.matches(".*( -E |farkas-entries|harness\\.c|/models/).*"))
        .hasSize(4);
  }

  @Test
  @InTier(Tier.GATE)
  void aCFileThatLibraryTestsCoverIsCompiledThreeTimes() throws IOException {
    Path file = source(GAUGE);

    assertThat(passes(file, "--library=on"))
        .isEqualTo("{PARSE=2, LIBRARY=1, LIBRARY_MUTANTS=1, LIBRARY_PLAIN=1}");
    assertThat(folder.resolve("out/tests/test_unit.c")).doesNotExist();
  }

  @Test
  @InTier(Tier.GATE)
  void theDirectSearchesShareTheReadingOfTheLibrarySearch() throws IOException {
    Path file =
        source(GAUGE + "static int mode;\nint gauge_mode(void) { return mode == 3 ? 5 : 6; }\n");

    assertThat(passes(file, "--library=on"))
        .isEqualTo(
            "{PARSE=2, BITCODE=1, MUTANTS=1, TRIAL=1, LIBRARY=1, LIBRARY_MUTANTS=1,"
                + " LIBRARY_PLAIN=1, LIBRARY_STATES=1}");
    assertThat(processes("-fkeep-system-includes .*unit\\.c")).hasSize(1);
    assertThat(folder.resolve("out/tests/test_unit.c"))
        .content()
        .contains("gauge_mode(")
        .doesNotContain("gauge_set(");
  }

  @Test
  @InTier(Tier.GATE)
  void aCppFilePassesSevenFrontEnds() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("unit.cpp"),
            """
            #include <cstdint>
            class Gauge {
              std::uint8_t level_ = 0;
             public:
              void set(std::uint8_t level) { level_ = level; }
              int full() const { return level_ > 9 ? 1 : 0; }
              typedef void (*Truth)(Gauge ***);
              operator Truth() const { return nullptr; }
            };
            """);

    assertThat(passes(file))
        .isEqualTo("{PARSE=2, HEADER=1, BITCODE=1, MUTANTS=1, TRIAL=1, LISTING=1}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"unit.c", "unit.cpp"})
  @InTier(Tier.GATE)
  void aLargeSuiteIsCompiledOnlyTwiceIfOneTestFails(String name) throws IOException {
    StringBuilder text =
        new StringBuilder(
            """
            static int next(int *n) { return ++*n; }
            static int minus(int a, int b) { return a - b; }
            int ordered(void) { int n = 0; return minus(next(&n), next(&n)); }
            int pick(int n) { switch (n) {
            """);
    for (int i = 0; i < 50; i++) {
      text.append("case %d: return %d;\n".formatted(i, 3 * i));
    }

    passes(Files.writeString(folder.resolve(name), text + "} return -1; }"));

    assertThat(
            Stream.of(log.toString().split("its output: ", -1))
                .filter(run -> run.contains("ok 1 - ")))
        .hasSizeGreaterThan(1)
        .filteredOn(run -> run.contains("ok 2 - "))
        .hasSize(1);
  }

  @Test
  @InTier(Tier.ALL)
  void theRunsThatTrainTheStartCacheSucceed() {
    for (List<String> command : StartCacheTraining.commands("../examples", folder.toString())) {
      assertThat(farkasInRealTime(command)).as(said()).isLessThan(2);
    }
    assertThat(log.toString()).contains("the fuzzer ran");
  }

  @Test
  @InTier(Tier.GATE)
  void aCopyOfAnUninitialisedPointerIsNotComparedAndNeedsNoRepair() throws IOException {
    Path file =
        source(
            """
            struct state { int code; const char *place; };
            static int parse(struct state *s, int n) { if (n > 3) return 10; s->place = 0; return 0; }
            int f(int n, const char **place) {
              struct state s;
              int result = parse(&s, n);
              if (result && place) *place = s.place;
              return result;
            }
            """);

    assertThat(passes(file)).contains("TRIAL=1");
    assertThat(folder.resolve("out/tests/test_unit.c"))
        .content()
        .contains("expect_int(result, 10)");
  }

  private String passes(Path file, String... options) {
    List<String> arguments = new ArrayList<>(List.of("generate", file.toString()));
    arguments.addAll(List.of("--framework", "plain", "--out", folder.resolve("out").toString()));
    arguments.addAll(List.of(options));
    assertThat(farkas(arguments)).as(said()).isZero();
    return String.valueOf(FrontEndPass.counts().get(file));
  }

  /** The commands that have a match. */
  private List<String> processes(String pattern) {
    return log.toString()
        .lines()
        .filter(line -> line.matches(".* starts: .*" + pattern + ".*"))
        .map(line -> line.split(" starts: ", 2)[1])
        .toList();
  }
}
