package org.farkas.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTextTest {
  @TempDir Path folder;

  private ConfigurationFile read(String text) throws IOException {
    return ConfigurationFile.read(Files.writeString(folder.resolve("farkas.yaml"), text), _ -> {});
  }

  private List<String> arguments(String text) throws IOException {
    ConfigurationFile file = read(text);
    return file.top().overriddenBy(file.settings(folder.resolve("a.c"))).entries().stream()
        .map(each -> each.option() + "=" + each.text())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"TRUE, False", "True, FALSE", "yes, No", "ON, off"})
  void booleansAreReadInAnyCase(String on, String off) throws IOException {
    assertThat(arguments("deterministic: %s\nwrap: %s\n".formatted(on, off)))
        .containsExactly("--deterministic=true", "--wrap=false");
  }

  @Test
  void aTabInIndentationIsNamedWithItsLine() {
    assertThatThrownBy(() -> read("seed: 1\nrange:\n\tt: 0..1\n"))
        .hasMessageContaining("farkas.yaml:3:1: this line is indented with a tab");
  }

  @ParameterizedTest
  @ValueSource(strings = {"budget:\u00A0 5s", "\u00A0budget: 5s", "flags: [-DA,\u00A0-DB]"})
  void aNoBreakSpaceIsNamedWithItsLine(String line) {
    assertThatThrownBy(() -> read("seed: 1\n" + line + "\n"))
        .hasMessageContaining("farkas.yaml:2:")
        .hasMessageContaining("no-break space (U+00A0)");
  }

  @Test
  void theyAreAllowedWhereYamlAllowsThem() throws IOException {
    String text = "\t# a\u00A0 b\nseed:\t7\t# c\u00A0\n\t\nflags: [-DA,\n\t'-DB=\u00A0\t']\n";
    assertThat(arguments(text)).containsExactly("--seed=7");
    assertThat(read(text).flags(folder.resolve("a.c"))).containsExactly("-DA", "-DB=\u00A0\t");
  }

  @Test
  void otherSyntaxErrorsHaveTheirOwnLineAndCause() {
    assertThatThrownBy(() -> read("seed: 1\nbudget:5s\nwrap: true\n"))
        .hasMessageContaining("farkas.yaml:2:1")
        .hasMessageContaining("could not find expected ':'");
  }

  @Test
  void aliasesAndMergeKeysAreExpanded() throws IOException {
    Path source = Files.createFile(folder.resolve("a.c"));
    String text =
        """
        x-flags: &flags [-DA, &b -DB]
        x-quick: &quick {budget: 2s, seed: 1}
        .slow: &slow {budget: 9s, wrap: true}
        files:
          a.c:
            <<: [*quick, *slow]
            seed: 7
            flags: [*flags, -DC, *b]
        """;
    assertThat(arguments(text)).containsExactlyInAnyOrder("--budget=2s", "--seed=7", "--wrap=true");
    assertThat(read(text).flags(source)).containsExactly("-DA", "-DB", "-DC", "-DB");
  }

  @ParameterizedTest
  @CsvSource({"flags: *none, undefined alias none", "flags: &a [*a], contains itself"})
  void aWrongAliasIsNamedWithItsLine(String line, String message) {
    assertThatThrownBy(() -> read("seed: 1\n" + line + "\n"))
        .hasMessageContaining("farkas.yaml:2:")
        .hasMessageContaining(message);
  }
}
