package org.farkas.frontend.clang.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.source.language.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrossFlagsTest {
  private static List<String> flags(String command) {
    List<String> words = List.of(command.split(" ", -1));
    return new BuildCompiler(
            Path.of(words.getFirst()).getFileName().toString(), Optional.empty(), Path.of(""))
        .complete(BuildFlags.reduce(words.subList(1, words.size()), Path.of("")), Language.C);
  }

  private static String host(String command) {
    return String.join(" ", CrossFlags.forHost(flags(command)))
        .replace(" -Ulinux -Uunix -Ui386", "")
        .replace(" -idirafter /usr/lib/avr/include", ""); // only if avr-libc is installed
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /opt/bin/arm-none-eabi-gcc -DA                        | -m32 -funsigned-char -fshort-enums -DA
          cc -mcpu=cortex-m4 -mfloat-abi=hard -fno-tree-sink    | -m32 -funsigned-char -fshort-enums
          arm-none-eabi-gcc -fsigned-char --sysroot /x -nostdinc | -m32 -funsigned-char -fshort-enums -fsigned-char
          clang --target=thumbv7m-none-eabi                     | -m32 -funsigned-char -fshort-enums -fno-short-enums
          arm-linux-gnueabihf-gcc-12 -isystem a -Ib             | -m32 -funsigned-char -Ib -Ia
          riscv64-unknown-elf-gcc -march=rv32imac -mabi=ilp32   | -m32 -funsigned-char
          riscv64-unknown-elf-gcc -mcmodel=medany               | -funsigned-char
          avr-gcc -mmcu=atmega8 -fpack-struct                   | -m32
          x86_64-linux-gnu-gcc -march=native -D -mthumb         | -march=native -D -mthumb
          """)
  void theHostModelIsTheNearestOne(String command, String expected) {
    assertThat(host(command)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "avr-gcc -mmcu=atmega8, 16 bits",
    "cc -mmcu=msp430g2553, 16 bits",
    "armeb-none-eabi-gcc -mthumb, big-endian",
    "arm-none-eabi-gcc -mbig-endian, -mbig-endian",
    "arm-none-eabi-gcc -funsigned-bitfields, -funsigned-bitfields"
  })
  void someTargetsGetNoProofs(String command, String reason) {
    assertThat(CrossTarget.of(flags(command)).orElseThrow().proofObstacle().orElseThrow())
        .contains(reason);
  }

  @Test
  void theToolchainsLibraryComesAfterThisMachines(@TempDir Path newlib) throws IOException {
    Files.createFile(newlib.resolve("stdio.h"));
    Files.createFile(newlib.resolve("stdlib.h"));
    assertThat(CrossFlags.forHost(List.of("-mthumb", "-isystem", newlib.toString(), "-Ia")))
        .endsWith("-Ia", "-idirafter", newlib.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "arm-none-eabi-gcc -mcpu=cortex-m4, false",
    "arm-none-eabi-gcc -mcpu=cortex-m4 -mfpu=fpv4-sp-d16 -mfloat-abi=hard, true",
    "clang --target=arm-none-eabi -mcpu=cortex-m4, true"
  })
  void theFloatingPointUnitIsUsedOnlyIfTheCompilerWouldUseIt(String command, boolean used) {
    List<String> forClang = CrossTarget.of(flags(command)).orElseThrow().clangFlags();
    assertThat(CompilerQuery.ofBuiltInClang().macros(forClang).containsKey("__ARM_FP"))
        .isEqualTo(used);
  }

  @Test
  void theUsualCompilerOnlyStandsInForOneThatIsNotInstalled() {
    assertThat(BuildToolchain.of(Language.C, flags("clang -DA")).standIn()).isTrue();
    assertThat(BuildToolchain.of(Language.C, List.of("-DA")).standIn()).isFalse();
  }
}
