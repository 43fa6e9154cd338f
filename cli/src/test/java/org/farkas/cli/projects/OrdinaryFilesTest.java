package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.junit.jupiter.api.Test;

/** Files and flags as real builds have them. */
class OrdinaryFilesTest extends CommandLineFixture {
  private static final Charset CP932 = Charset.forName("windows-31j");

  /** In CP932 the second byte of 能 and of 表 is a backslash. */
  private static final String SWALLOWED =
      """
      int mode_of(int t) {
        int r = 0; // 可能
        if (t > 80) r = 1;
        return r == 1 ? 1 : 0;
      }
      """;

  private int generate(Path file, String... flags) {
    List<String> arguments =
        new ArrayList<>(List.of("generate", file.toString(), "--all", "--out=" + results(), "--"));
    arguments.addAll(List.of(flags));
    return farkas(arguments);
  }

  @Test
  void oldStyleCIsReadWithOneNoteAndCanBeReplayedAndCertified() throws IOException {
    String text =
        """
        int total;
        note(amount) int amount; {
          if (amount < 0) return;
          if (amount < -1) exit(1);
          total = weigh(amount);
        }
        int weigh(amount) int amount; { return amount > 9 ? 9 : amount; }
        """;
    assertThat(generate(text, "--function=note")).as(said()).isZero();
    assertThat(errors.toString()).hasLineCount(1).contains("is read as old-style C");
    assertThat(notCovered(result("note"))).containsExactly("amount < -1 true infeasible");
    assertThat(suite("note")).contains("clang takes the same flags as gcc");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  void aVoidFunctionMayBeCalledBeforeItIsDeclared() throws IOException {
    String text = "int n;\nrun(x) { if (x > 3) reset(); return n; }\nvoid reset() { n = 0; }\n";
    assertThat(generate(text, "--function=run")).as(said()).isZero();
    assertThat(suite("run")).contains("For gcc only");
  }

  @Test
  void aRealErrorInOldStyleCIsReportedAlone() throws IOException {
    assertThat(generate("f(x) { return g(x); }\ndouble g(x) { return x; }", "--all")).isEqualTo(2);
    assertThat(said()).contains("unit.c:2:8: error: conflicting types").doesNotContain("implicit");
  }

  @Test
  void aLineThatACommentSwallowsIsNamed() throws IOException {
    Path file = Files.writeString(folder.resolve("unit.c"), SWALLOWED, CP932);
    assertThat(farkas("list", file.toString())).isZero();
    assertThat(errors.toString())
        .contains("unit.c:3: warning: this line is part of the // comment");
  }

  @Test
  void theInputCharsetHoldsForTheFileAndItsHeaders() throws IOException {
    Files.writeString(folder.resolve("mode.h"), "// 表\n#define NAME \"表\"\n", CP932);
    String text = "#include \"mode.h\"\n" + SWALLOWED.replace("80", "(int)sizeof NAME \"能\"");
    Path file = Files.writeString(folder.resolve("unit.c"), text, CP932);
    assertThat(generate(file, "-finput-charset=CP932")).as(said()).isZero();
    assertThat(errors.toString()).isEmpty();
    assertThat(notCovered(result("mode_of"))).isEmpty();
    assertThat(result("mode_of").get("conditions").findValuesAsText("text"))
        .containsExactly("t > (int)sizeof NAME \"能\"", "r == 1");
    assertThat(suite("mode_of")).contains("gcc -finput-charset=CP932").isASCII();
  }

  @Test
  void aWrongInputCharsetIsNamed() throws IOException {
    Path file = Files.writeString(folder.resolve("unit.c"), SWALLOWED, CP932);
    assertThat(generate(file, "-finput-charset=ASCII")).isEqualTo(2);
    assertThat(said()).contains("unit.c:2", "not valid ASCII");
    assertThat(generate(file, "-finput-charset=klingon")).isEqualTo(2);
    assertThat(said()).contains("unknown character set: 'klingon'");
  }

  @Test
  void theFlagsOfAReleaseBuildChangeNoTargetAndWriteNoFile() throws IOException {
    Path dependencies = folder.resolve("unit.d");
    Path flags =
        Files.writeString(
            folder.resolve("flags.rsp"),
            "-O2 -D_FORTIFY_SOURCE=2 -DKEY=113 -T link.ld -nostdlib -Wp,-MD," + dependencies);
    Path file = source("#include <ctype.h>\nint f(char c) { return tolower(c) == KEY ? 1 : 0; }");
    assertThat(generate(file, "@" + flags)).as(said()).isZero();
    assertThat(result("f").get("conditions")).hasSize(1);
    assertThat(suite("f")).contains("-DKEY=113").doesNotContain("link.ld", "-nostdlib");
    assertThat(dependencies).doesNotExist();
  }

  @Test
  void aLengthMayRepeatTheDeclaration() throws IOException {
    String text = "int f(int buf[12]) { return buf[11] > 0 ? 1 : 0; }";
    assertThat(notCoveredIn(text, "--length", "buf=12")).isEmpty();
    assertThat(generate(text, "--all", "--length", "buf=11")).isEqualTo(2);
  }

  @Test
  void aSourceBeyondTheLimitIsRefusedEvenIfItIsIncluded() throws IOException {
    Files.writeString(folder.resolve("body.inc"), "x++;\n".repeat(500_000));
    assertThat(generate("int f(int x) {\n#include \"body.inc\"\nreturn x; }", "--all"))
        .isEqualTo(2);
    assertThat(said()).contains("500,002 lines of code", "[source-too-large]");
  }

  /** This header defines the macro as that of cmocka 2.0 does. */
  @Test
  void aCmockaSuiteDoesNotClashWithTheMacrosOfVersionTwo() throws IOException {
    Files.writeString(
        folder.resolve("cmocka.h"),
        """
        #include_next <cmocka.h>
        #ifndef expect_double
        #define expect_double(f, p, v, e)
        #endif
        """);
    String text = "double half(double x) { return x > 1 ? x / 2 : x; }";
    assertThat(generate(text, "--all", "--framework=cmocka", "--", "-isystem", folder.toString()))
        .as(said())
        .isZero();
  }
}
