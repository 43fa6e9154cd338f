package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.fixtures.Programs;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/**
 * {@code farkas generate .} and {@code farkas check} as a user types them, in a process of their
 * own and with no option at all. They run in real time, so each target is one that the first inputs
 * of any search cover.
 */
class TrueDefaultsTest extends ProjectFixture {
  @Test
  void c() throws Exception {
    file("fee.h", "int fee(int minutes);\n");
    file("fee.c", "#include \"fee.h\"\nint fee(int minutes) { return minutes > 0 ? 200 : 0; }\n");

    generatesASuiteThatSeesAChange("fee.c", "tests/test_fee_library.c");
  }

  @Test
  void cpp() throws Exception {
    Tools.require(Files.exists(Path.of("/usr/include/gtest/gtest.h")), "GoogleTest");
    file("fee.h", "struct Fee {\n  int cents(int minutes) const;\n};\n");
    file(
        "fee.cpp",
        """
        #include "fee.h"
        int Fee::cents(int minutes) const { return minutes > 0 ? 200 : 0; }
        """);

    generatesASuiteThatSeesAChange("fee.cpp", "tests/test_fee_library.cpp");
  }

  @Test
  void java() throws Exception {
    file(
        "Fee.java",
        """
        public class Fee {
          public static int cents(int minutes) { return minutes > 0 ? 200 : 0; }
        }
        """);

    generatesASuiteThatSeesAChange("Fee.java", "Fee/tests/FeeTest.java");
  }

  private void generatesASuiteThatSeesAChange(String source, String suite) throws Exception {
    asTyped("generate", ".");

    assertThat(output().resolve(suite)).content().contains("200");
    assertThat(project().at("/targets/covered").asInt()).isPositive();
    assertThat(project().at("/targets/open").asInt()).isZero();
    asTyped("check");

    edit(source, "200", "201");
    assertThat(check()).as(said()).isOne();
    assertThat(said()).contains("201");
  }

  private void asTyped(String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(List.of(arguments));
    assertThat(Programs.run(root(), command.toArray(String[]::new))).doesNotContain("warning");
  }
}
