package org.farkas.cli.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Modules;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file in {@code src/test/resources/cases} gets the verdicts that its comments state. {@code
 * -Dfarkas.case=WORD} selects the files whose path contains the word.
 */
@InTier(Tier.FAST)
class SourceCasesTest extends CommandLineFixture {
  private static List<SourceCase> cases(Tier tier) throws IOException {
    List<Path> files =
        Modules.files("cli", "src/test/resources/cases").stream()
            .filter(each -> each.toString().contains(System.getProperty("farkas.case", "")))
            .sorted()
            .toList();
    assertThat(files).as("the selected cases").isNotEmpty();
    return files.stream().map(SourceCase::read).filter(each -> each.tier() == tier).toList();
  }

  static List<SourceCase> fastCases() throws IOException {
    return cases(Tier.FAST);
  }

  static List<SourceCase> gateCases() throws IOException {
    return cases(Tier.GATE);
  }

  static List<SourceCase> slowCases() throws IOException {
    return cases(Tier.ALL);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("fastCases")
  void fast(SourceCase each) throws IOException {
    check(each);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("gateCases")
  @InTier(Tier.GATE)
  void gate(SourceCase each) throws IOException {
    check(each);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("slowCases")
  @InTier(Tier.ALL)
  void slow(SourceCase each) throws IOException {
    check(each);
  }

  @Test
  void aWrongOrMissingVerdictFails() throws IOException {
    String code = "int f(unsigned x) { if (x % 2 == 3) return 1; return 0; }\n";
    String right = "// infeasible in f: x % 2 == 3 true";
    Path file = Files.writeString(folder.resolve("odd.c"), code + right);

    JsonNode result = run(SourceCase.read(file));

    compare(SourceCase.read(file), result);
    for (String wrong : List.of("// open in f: x % 2 == 3 true", "")) {
      assertThatThrownBy(() -> compare(SourceCase.parse(file, code + wrong), result))
          .hasMessageContainingAll("infeasible in f", "covered in f: x % 2 == 3 false");
    }
  }

  @Test
  void aMisspelledDirectiveIsRefused() {
    assertThatThrownBy(() -> SourceCase.parse(Path.of("a.c"), "// option: --wrap"))
        .hasMessage("a.c: unknown // option: --wrap");
  }

  private void check(SourceCase tested) throws IOException {
    JsonNode result = run(tested);

    compare(tested, result);
    // C++ has no test program for findings.
    List<String> unwritten =
        tested.file().toString().endsWith(".cpp")
            ? result.get("findings").findValuesAsText("test")
            : List.of();
    assertThat(result.get("tests"))
        .as("%s: its tests%n%s", tested, said())
        .filteredOn(test -> !unwritten.contains(test.get("id").asText()))
        .extracting(test -> test.get("program").asText())
        .isSubsetOf("compared", "finding");
    for (String command : tested.commands()) {
      assertThat(farkas(command, results().toString())).as("%s: %s", tested, said()).isZero();
    }
  }

  /** Runs {@code generate} on a copy of the file, and returns its result. */
  private JsonNode run(SourceCase tested) throws IOException {
    String name =
        tested.isJava()
            ? tested.name() + ".java"
            : tested.file().toString().endsWith(".c") ? "unit.c" : "unit.cpp";
    Path copy = Files.copy(tested.file(), folder.resolve(name));
    List<String> line =
        new ArrayList<>(List.of("generate", copy + "", "--out=" + results(), "--format=none"));
    if (!tested.isJava()
        && tested.options().stream().noneMatch(it -> it.startsWith("--function"))) {
      line.add("--all");
    }
    line.addAll(tested.options());
    assertThat(farkas(line)).as("%s: %s", tested, said()).isLessThan(2);
    return result(tested.isJava() ? tested.name() : "modules/unit");
  }

  private static void compare(SourceCase tested, JsonNode result) {
    List<String> verdicts =
        result
            .get("items")
            .valueStream()
            .map(
                item ->
                    "%s in %s: %s %s"
                        .formatted(
                            item.get("verdict").asText(),
                            tested.isJava() ? tested.name() : item.get("function").asText(),
                            item.path("text").asText(),
                            item.path("outcome").asText()))
            .toList();
    assertThat(verdicts.stream().filter(each -> !each.startsWith("covered ")))
        .as("%s, whose verdicts are:%n%s", tested, String.join("\n", verdicts))
        .containsExactlyInAnyOrderElementsOf(tested.gaps());
  }
}
