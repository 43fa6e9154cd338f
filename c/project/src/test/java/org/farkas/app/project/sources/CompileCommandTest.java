package org.farkas.app.project.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.driver.CommandWords;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.driver.HarmlessFlags;
import org.farkas.source.language.Language;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class CompileCommandTest {
  @TempDir Path folder;

  @BeforeEach
  void writeHeaders() throws IOException {
    Path headers = Files.createDirectories(folder.resolve("inc"));
    Files.writeString(headers.resolve("config.h"), "#define LIMIT 5\n");
    Files.writeString(headers.resolve("config.h.pch"), "CPCH of another version of clang");
  }

  private List<String> flags(String command) {
    return FlagPaths.beneath(
        new CompileCommand(CommandWords.ofShell(command), folder)
            .flags(new PrecompiledHeaders(), Language.C),
        folder);
  }

  private static Optional<String> obstacle(ClangFlags flags) {
    return flags.target().flatMap(CrossTarget::proofObstacle).or(flags::proofObstacle);
  }

  /** The model is the width of {@code long}, the sign of {@code char}, and why not to prove. */
  private void assertModel(String command, String model) throws IOException {
    String[] expected = model.split(",? ", 3);
    Path file =
        Files.writeString(
            folder.resolve("unit.c"),
            "typedef int check[LIMIT == 5 && sizeof(long) * 8 == %s && (char)-1 == (%s char)-1 ? 1 : -1];"
                .formatted(expected[0], expected[1]));
    List<String> recorded = flags(command);
    ClangFlags flags = ClangFlags.of(recorded);

    new ClangDriver(ClangTools.unpacked().clang(), folder).check(file, flags.original());

    assertThat(HarmlessFlags.firstOther(recorded, Language.C)).isEmpty();
    if (expected.length == 2) {
      assertThat(obstacle(flags)).isEmpty();
    } else {
      assertThat(obstacle(flags).orElseThrow()).contains(expected[2]);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/builds/commands.txt", delimiter = '|', quoteCharacter = '`')
  void commandsOfCommonBuildsCompileInTheirOwnModel(String name, String model, String command)
      throws IOException {
    assertModel(command, model);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          cc                | aarch64-linux-gnu | 4 8 8 LITTLE | __CHAR_UNSIGNED__  | 64 unsigned
          arm-none-eabi-gcc | arm-none-eabi     | 4 4 4 LITTLE | __arm__            | 32 signed
          board-gcc         | rl78-elf          | 2 4 2 LITTLE | __RL78__           | 32 signed, int has 16 bits
          board-gcc         | nios2-elf         | 4 4 4 LITTLE | __nios2__          | 32 signed, ABI is not modelled
          cc                | s390x-linux-gnu   | 4 8 8 BIG    | __CHAR_UNSIGNED__  | 64 unsigned, big-endian
          musl-gcc          | i686-linux-musl   | 4 4 4 LITTLE | __i386__ __linux__ | 32 signed
          vendorcc          | none              | ? ? ? LITTLE | __vendor__         | 64 signed, 'vendorcc' is unknown
          """)
  void anInstalledCompilerIsAsked(
      String name, String triple, String types, String macros, String model) throws IOException {
    script(
        name,
        """
        [ "$1" = -dumpmachine ] && exec echo %s
        set -- %s
        printf '#define __SIZEOF_%%s__ %%s\\n' INT "$1" LONG "$2" POINTER "$3"
        echo "#define __BYTE_ORDER__ __ORDER_$4_ENDIAN__"
        printf '#define %%s 1\\n' %s
        """
            .formatted(triple, types, macros));
    assertModel("ccache ./" + name + " -DLIMIT=5 -c unit.c", model);
  }

  @Test
  void aProgramThatIsNotNamedLikeACompilerIsNotRun() throws IOException {
    script("install", "touch ran\n");
    assertModel("./install -DLIMIT=5 unit.c", "64 signed, 'install' is unknown");
    assertThat(folder.resolve("ran")).doesNotExist();
  }

  private void script(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
