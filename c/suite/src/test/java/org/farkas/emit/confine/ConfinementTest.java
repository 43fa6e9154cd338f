package org.farkas.emit.confine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.replay.LimitedHost;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that are linked with the confinement, and run in a project's tests folder. */
class ConfinementTest {
  private static final String HEADERS =
      "#include <signal.h>\n#include <stdio.h>\n#include <stdlib.h>\n#include <unistd.h>\n";

  @TempDir Path folder;
  private Path project;
  private Path tests;
  private Path temporary;

  @BeforeEach
  void layOut() throws Exception {
    project = folder.resolve("my project");
    tests = Files.createDirectories(project.resolve("out/tests"));
    temporary = Files.createDirectory(folder.resolve("temporary"));
    Files.writeString(tests.resolve(Confinement.SOURCE), Confinement.text());
    Files.writeString(Files.createDirectory(project.resolve("data")).resolve("far.txt"), "far");
    Files.writeString(tests.resolve("near.txt"), "near");
    succeeds(Confinement.command(false));
  }

  private int shell(String command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(tests.toFile());
    builder.environment().put("TMPDIR", temporary.toString());
    builder.environment().put("PROJECT", project.toString());
    builder.redirectErrorStream(true).redirectOutput(folder.resolve("output.txt").toFile());
    return builder.start().waitFor();
  }

  private String succeeds(String command) throws IOException, InterruptedException {
    int status = shell(command);
    String output = Files.readString(folder.resolve("output.txt"));
    assertThat(status).as(command + "\n" + output).isZero();
    return output;
  }

  private void build(String compiler, String text) throws IOException, InterruptedException {
    Files.writeString(tests.resolve("suite.c"), HEADERS + text);
    succeeds(compiler + " -w -o suite suite.c " + Confinement.OBJECT);
  }

  private String start(boolean withLandlock) throws IOException, InterruptedException {
    if (withLandlock) {
      Tools.require(LimitedHost.hasLandlock(folder), "Landlock");
    }
    return (withLandlock ? "" : LimitedHost.NO_LANDLOCK.launcher(folder) + " ") + "./suite";
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void relativePathsReadTheDataFilesAndCannotChangeThem(boolean withLandlock) throws Exception {
    build(
        "cc",
        """
        static void show(const char *path) {
          char text[20] = "missing";
          FILE *file = fopen(path, "r");
          if (file) fgets(text, sizeof text, file);
          printf("%s;", text);
        }
        __attribute__((constructor(101))) static void early(void) {
          show("near.txt");
          show("../../data/far.txt");
          fopen("near.txt", "w");
          truncate("../../data/far.txt", 0);
          remove("../../data/far.txt");
          rename("near.txt", "moved.txt");
        }
        int main(void) { return fopen("new.txt", "w") == NULL || tmpfile() == NULL; }
        """);

    assertThat(succeeds(start(withLandlock))).isEqualTo("near;far;");
    assertThat(tests.resolve("near.txt")).hasContent("near");
    assertThat(project.resolve("data/far.txt")).hasContent("far");
    assertThat(tests.resolve("new.txt")).doesNotExist();
    assertThat(tests.resolve("moved.txt")).doesNotExist();
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void anAbsolutePathIsWritableOnlyIfTheUserSaysSo() throws Exception {
    build("cc", "int main(int n, char **words) { return remove(words[1]) != 0; }");
    String command = start(true) + " \"$PROJECT/data/far.txt\"";

    assertThat(shell(command)).isOne();
    assertThat(project.resolve("data/far.txt")).exists();
    succeeds("FARKAS_WRITABLE=\"/missing:$PROJECT/data\" " + command);
    assertThat(project.resolve("data/far.txt")).doesNotExist();
  }

  @Test
  void theProgramEndsAsTheSuiteDoesAndLeavesNoFolder() throws Exception {
    build("cc", "int main(int n, char **words) { if (n > 1) raise(SIGSEGV); return 7; }");

    assertThat(shell("exec ./suite")).isEqualTo(7);
    assertThat(shell("exec ./suite crash")).isEqualTo(128 + 11);
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void aSignalForTheProgramReachesTheSuite() throws Exception {
    build("cc", "int main(void) { kill(getppid(), SIGTERM); pause(); }");

    assertThat(shell("exec ./suite")).isEqualTo(128 + 15);
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void itCallsNoFunctionThatTheCodeUnderTestMayDefine() throws Exception {
    StringBuilder text = new StringBuilder("int main(void) { return 0; }\n");
    for (String name : "fork open mkdir chdir getenv syscall strlen memcpy memset".split(" ", -1)) {
      text.append(
          "void own_%1$s(void) __asm__(\"%1$s\"); void own_%1$s(void) { __builtin_trap(); }\n"
              .formatted(name));
    }
    succeeds("cc -O2 -c " + Confinement.SOURCE);
    build("cc", text.toString());

    succeeds("./suite");
  }

  @Test
  void withoutATemporaryFolderNoTestRuns() throws Exception {
    build("cc", "int main(void) { return 0; }");

    assertThat(succeeds("! TMPDIR=$TMPDIR/missing ./suite")).contains("set TMPDIR");
  }

  @Test
  void gcovAddsEachRunToItsFile() throws Exception {
    Tools.require("gcc", "gcov");
    build("gcc --coverage", "int main(void) {\n  return 0;\n}\n");

    assertThat(succeeds("./suite && ./suite && gcov -t *.gcda"))
        .containsPattern(" 2: +\\d+: +return 0;");
  }

  @Test
  @InTier(Tier.GATE)
  void profilesOfLlvmKeepTheirPlaces() throws Exception {
    Tools.require("clang-19", "llvm-profdata-19");
    build("clang-19 -fprofile-instr-generate", "int main(void) { return 0; }");
    String twice = "for run in 1 2; do LLVM_PROFILE_FILE=../%m.profraw ./suite; done && ";

    succeeds("./suite && test -s default.profraw");
    assertThat(succeeds(twice + "llvm-profdata-19 merge --text ../*.profraw"))
        .contains("# Counter Values:\n2\n");
  }

  @Test
  @InTier(Tier.GATE)
  void googleTestWritesItsReportsAndRunsDeathTests() throws Exception {
    Tools.require(shell("pkg-config --exists gtest") == 0, "GoogleTest");
    Files.writeString(
        tests.resolve("suite.cpp"),
        """
        #include <gtest/gtest.h>
        TEST(Ending, exits) { EXPECT_EXIT((fputs("bye", stderr), exit(3)), testing::ExitedWithCode(3), "bye"); }
        """);
    succeeds("g++ -o suite suite.cpp -lgtest_main -lgtest -pthread " + Confinement.OBJECT);
    Files.writeString(tests.resolve("old.xml"), "of an earlier run");

    succeeds("./suite --gtest_output=xml:old.xml && grep -q exits old.xml");
    succeeds("./suite --gtest_output=xml && grep -q exits test_detail.xml");
    succeeds("GTEST_OUTPUT=\"json:$PROJECT/new/\" ./suite && grep -q exits ../../new/suite.json");
    succeeds("./suite --gtest_death_test_style=threadsafe");
  }

  @ParameterizedTest
  @InTier(Tier.GATE)
  @ValueSource(
      strings = {
        "gcc -std=c89 -pedantic",
        "gcc -O2 -m32",
        "clang-19 -O2",
        "g++ -std=c++11",
        "arm-none-eabi-gcc -pedantic"
      })
  void itCompilesWithoutWarnings(String compiler) throws Exception {
    Tools.require(compiler.split(" ", -1)[0]);

    succeeds(compiler + " -Wall -Wextra -Wshadow -Wconversion -Werror -c " + Confinement.SOURCE);
  }
}
