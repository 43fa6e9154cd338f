package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.Budget;
import org.farkas.job.ExitStatus;
import org.farkas.report.console.Style;
import org.farkas.source.entries.Preparations;
import org.farkas.source.marks.MarkRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CliTest {
  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void writeSource() throws IOException {
    Files.writeString(
        folder.resolve("sketch.c"),
        """
        int f(int a, int b, int x) {
          if (a && b) return 1;
          switch (x) { case 4: return 2; }
          return 0;
        }
        """);
  }

  private String sketch() {
    return folder.resolve("sketch.c").toString();
  }

  private ExitStatus run(UnitEngine.Factory factory, String... arguments) {
    List<String> list = List.of(arguments);
    TerminalConsole console =
        new TerminalConsole(new PrintWriter(out), new PrintWriter(err), Style.PLAIN, list);
    return Cli.run(list, console, factory, Budget.ofMillis(60_000));
  }

  private ExitStatus run(String... arguments) {
    return run(ClangEngine::open, arguments);
  }

  private String outFolder() {
    return folder.resolve("out").toString();
  }

  @Test
  void generatePrintsASummaryAndTheFilesItWrote() {
    assertThat(
            run(
                    "generate",
                    sketch(),
                    "--function",
                    "f",
                    "--deterministic",
                    "--strengthen=off",
                    "--out",
                    outFolder())
                .code())
        .isZero();
    assertThat(out.toString())
        .contains("f in sketch.c: MC/DC (masking) coverage")
        .contains("7 of 7 targets covered by 3 tests, 0 infeasible, 0 open")
        .contains(folder.resolve("out/tests/test_sketch.c").toString());
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void everyOptionReachesTheJob() {
    GenerateLine line =
        new GenerateLine(
            List.of(
                sketch(),
                "--all",
                "--criterion=branch",
                "--scope",
                "all",
                "--budget",
                "2m",
                "--seed",
                "-7",
                "--jobs",
                "2",
                "--out",
                outFolder(),
                "--force",
                "--wrap",
                "--allow-uncontained",
                "--globals",
                "initial"));
    GenerateOptions options =
        line.options("-I", "include", "-DX=--all").module(Path.of(sketch())).general();
    assertThat(options.all()).isTrue();
    assertThat(options.criterion().name()).isEqualTo("branch");
    assertThat(options.scope()).hasToString("ALL");
    assertThat(options.work().budgetMillis()).isEqualTo(120_000);
    assertThat(options.work().seed()).isEqualTo(-7);
    assertThat(options.work().jobs()).isEqualTo(2);
    assertThat(options.force()).isTrue();
    assertThat(options.shapes().globalsAreInputs()).isFalse();
    SourceRequest source = options.source();
    assertThat(source.file()).isEqualTo(Path.of(sketch()));
    assertThat(source.clangFlags()).containsExactly("-I", "include", "-DX=--all");
    assertThat(source.marks()).isEqualTo(new MarkRequest(Set.of(), Optional.empty(), true));
    assertThat(source.entries().preparations())
        .isEqualTo(Preparations.chosenFor(new Preparations.Options("", "", false)));
    assertThat(source.wrap()).isTrue();
    assertThat(source.allowUncontained()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "generate|Missing required parameter: 'PATH'",
        "generate a.c b.c|unknown option or extra argument: b.c",
        "generate a.c -O2|unknown option or extra argument: -O2",
        "generate a.c --budget 3|'3' is not a duration",
        "generate a.c --budget 0s|'0s' is not between",
        "generate a.c --jobs 0|--jobs must be between 1 and 256",
        "generate a.c --jobs many|'many' is not an int",
        "generate a.c --seed x|'x' is not a long",
        "generate a.c --criterion statements|there is no criterion 'statements'",
        "generate a.c --criterion branch,mcdc,branch|names a criterion twice",
        "generate a.c --criterion branch,|there is no criterion 'branch,'",
        "generate a.c --criterion k-paths=0|an integer from 1 to 999999",
        "generate a.c --criterion k-paths=99999999999|an integer from 1 to 999999",
        "generate a.c --criterion paths,branch|paths and k-paths=K cannot be combined",
        "replay /nonexist|there is no stored suite in /nonexist",
        "generate a.c --scope file|there is no scope 'file'",
        "generate a.c --all --function f|cannot be used together",
        "generate a.c --range x|is not of the form NAME=VALUE",
        "generate a.c --range x=5..1|is empty",
        "generate a.c --range x=a..b|'a' is not a number",
        "generate a.c --range x=1|is not NAME=LOW..HIGH",
        "generate a.c --length p=10000000|must be between 1 and 1000000",
        "generate a.c --length p=0|must be between 1 and 1000000",
        "generate a.c --string s=-1|must be between 0 and 1000000",
        "generate a.c --length p=1 --length p=2|given twice for 'p'",
        "generate a.c --length p=1 --string p=2|both --length and --string",
        "generate a.c --string p=1 --buffer p|both a --string and a --buffer",
        "generate a.c --globals none|--globals must be 'input' or 'initial'",
        "generate sketch.c --function g|has no function 'g'",
        "generate a.c --criterion paths --require paths=90|--require paths must be 100",
        "generate a.c --criterion paths --prune|--prune cannot be used with a path criterion",
        "generate sketch.c --function f --not-null q|'q' names no parameter of f",
        "forget|unknown option or extra argument: forget",
        "|no command given"
      })
  void aMistakeOfTheUserGetsOneMessageAndExitCodeTwo(String line, String message) {
    String[] arguments =
        line == null
            ? new String[0]
            : line.replace("sketch.c", sketch() + " --out " + outFolder()).split(" ");
    assertThat(run(arguments).code()).isEqualTo(2);
    assertThat(err.toString()).contains(message).startsWith("farkas: error: ");
    assertThat(err.toString().lines().count()).isLessThanOrEqualTo(2);
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void flagsAfterTwoDashesAreClangs() throws IOException {
    Files.writeString(folder.resolve("sketch.c"), "int f(int all) { return X ? 1 : 2; }\n");
    assertThat(run("list", sketch(), "--", "-DX=--all").code()).as(err.toString()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"return y;, :1:23: error", "if (x) return; return 1;, is read as old-style C"})
  void errorsAndNotesNameAFileAsItWasTyped(String body, String message) throws IOException {
    Path file = Files.writeString(folder.resolve("sketch.c"), "int f(int x) { " + body + " }\n");
    String typed = Path.of("").toRealPath().relativize(file.toRealPath()).toString();
    run(
        "generate",
        typed,
        "--function=f",
        "--deterministic",
        "--strengthen=off",
        "--out",
        outFolder());
    assertThat(err.toString()).contains(" " + typed, message).doesNotContain(" " + file);
  }

  @Test
  void aBugOfOursShowsNoStackTraceButSaysWhereItIs() throws Exception {
    ExitStatus status =
        run(
            _ -> {
              throw new IllegalStateException("unexpected");
            },
            "list",
            sketch());
    assertThat(status.code()).isEqualTo(4);
    assertThat(err.toString())
        .contains("Farkas failed: IllegalStateException: unexpected")
        .doesNotContain("\tat ");
    String file = err.toString().replaceFirst("(?s).*report it and attach (\\S+).*", "$1");
    assertThat(Files.readString(Path.of(file)))
        .contains("arguments: list " + sketch(), "IllegalStateException", "\tat ");
    Files.delete(Path.of(file));
  }

  @Test
  void memoryThatRunsOutIsAProblemOfResources() {
    ExitStatus status =
        run(
            _ -> {
              throw new OutOfMemoryError();
            },
            "list",
            sketch());
    assertThat(status.code()).isEqualTo(5);
    assertThat(err.toString()).contains("ran out of memory").contains("-Xmx");
  }

  @Test
  void listShowsFunctionsDecisionsConditionsAndTargets() {
    assertThat(run("list", sketch()).code()).isZero();
    assertThat(out.toString())
        .isEqualTo(
            """
                                                                           condition-  multiple-               mcdc-          unconstrained-
            function  decisions  conditions  statement  branch  condition    decision  condition  mcdc  unique-cause  values           edges
            f                 1           2          5       4          4           6          3     7             5       0               3

            f, %s:1:5
                    2:7  d0   if a && b
                    2:7    c0   a
                   2:12    c1   b
                   3:11  s0   switch (x)
                   3:16    case0  case 4
                    3:3    case1  no label matches
            """
                .formatted(sketch()));
  }

  @Test
  void helpAndVersionGoToStandardOutput() {
    assertThat(run("--help").code()).isZero();
    assertThat(out.toString()).contains("generate", "list");
    assertThat(run("generate", "--help").code()).isZero();
    assertThat(out.toString())
        .contains("--budget", "--not-null", "farkas generate [OPTION]... PATH");
    assertThat(run("--version").code()).isZero();
    assertThat(out.toString()).contains("farkas development");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void helpIsACommandToo() {
    assertThat(run("help", "generate")).isEqualTo(ExitStatus.DECIDED);
    assertThat(out.toString()).contains("farkas generate [OPTION]...");
    assertThat(run("help")).isEqualTo(ExitStatus.DECIDED);
  }
}
