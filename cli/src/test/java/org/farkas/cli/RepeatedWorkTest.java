package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.base.DebugLog;
import org.farkas.base.FrontEndPass;
import org.farkas.report.console.Style;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts the compiler processes of a run. */
class RepeatedWorkTest extends CommandLineFixture {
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
  void aCFileWithPreparedEntriesAndAWarningPassesFiveFrontEnds() throws IOException {
    Path file =
        source(
            """
            struct gauge { int level; };
            int sensor(void);
            void gauge_init(struct gauge *g) { g->level = 0; }
            void gauge_add(struct gauge *g, int unused) { g->level = sensor(); }
            int gauge_full(const struct gauge *g) { return g->level > 9 ? 1 : 0; }
            """);

    assertThat(passes(file)).isEqualTo("{PARSE=2, BITCODE=1, MUTANTS=1, TRIAL=1}");
    assertThat(processes("farkas-entries\\.c")).hasSize(1);
    // No process has escaped the count.
    assertThat(processes(" -x c "))
        .filteredOn(line -> !line.matches(".*( -E |farkas-entries|harness\\.c|/models/).*"))
        .hasSize(3);
  }

  @Test
  @InTier(Tier.GATE)
  void aCppFilePassesSixFrontEnds() throws IOException {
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
            };
            """);

    assertThat(passes(file)).isEqualTo("{PARSE=2, HEADER=1, BITCODE=1, MUTANTS=1, TRIAL=1}");
  }

  private String passes(Path file) {
    assertThat(
            farkas(
                "generate",
                file.toString(),
                "--framework",
                "plain",
                "--out",
                folder.resolve("out").toString()))
        .as(said())
        .isZero();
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
