package org.farkas.cli.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.cases.SourceCase.Stage;
import org.farkas.testing.InTier;
import org.farkas.testing.Modules;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file in {@code src/test/resources/cases} gets the verdicts that its comments state. {@code
 * -Dfarkas.case=WORD} selects the files whose path contains the word.
 */
@InTier(Tier.FAST)
class SourceCasesTest extends CommandLineFixture {
  /** The output folders of the units of each case that has run. */
  private static final Map<SourceCase, List<Path>> OUTPUT = new HashMap<>();

  @TempDir static Path shared;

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
    check(each, fastCases());
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("gateCases")
  @InTier(Tier.GATE)
  void gate(SourceCase each) throws IOException {
    check(each, gateCases());
  }

  /** These rotate one by one, so each has its own run. */
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("slowCases")
  @InTier(Tier.ALL)
  void slow(SourceCase each) throws IOException {
    check(each, List.of(each));
  }

  @Test
  void aWrongOrMissingVerdictFailsOnlyItsOwnCase() throws IOException {
    String code = "int f(unsigned x) { if (x % 2 == 3) return 1; return 0; }\n";
    List<SourceCase> all = new ArrayList<>();
    for (String comment :
        List.of("// infeasible in f: x % 2 == 3 true", "// open in f: x % 2 == 3 true", "")) {
      all.add(
          SourceCase.read(Files.writeString(folder.resolve(all.size() + ".c"), code + comment)));
    }

    check(all.getFirst(), all);

    assertThat(OUTPUT.keySet()).containsAll(all);
    assertThat(OUTPUT.get(all.getFirst()).getFirst().resolve("tests")).doesNotExist();
    for (SourceCase wrong : all.subList(1, 3)) {
      assertThatThrownBy(() -> check(wrong, all))
          .hasMessageContainingAll("infeasible in f", "covered in f: x % 2 == 3 false");
    }
  }

  @Test
  void aMisspelledDirectiveIsRefused() {
    assertThatThrownBy(() -> SourceCase.parse(Path.of("a.c"), "// option: --wrap"))
        .hasMessage("a.c: unknown // option: --wrap");
  }

  private void check(SourceCase tested, List<SourceCase> all) throws IOException {
    if (!OUTPUT.containsKey(tested)) {
      run(all.stream().filter(each -> each.run().equals(tested.run())).toList());
    }
    assertThat(OUTPUT.get(tested)).as("the units of %s", tested).isNotEmpty();
    List<String> verdicts = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    for (Path unit : OUTPUT.get(tested)) {
      String name = unit.getFileName().toString();
      JsonNode result = result(unit.getParent(), name);
      for (JsonNode item : result.get("items")) {
        String verdict = item.get("verdict").asText();
        verdicts.add(
            "%s in %s: %s %s"
                .formatted(
                    verdict, name, item.path("text").asText(), item.path("outcome").asText()));
        if (!verdict.equals("covered")) {
          gaps.add(verdicts.getLast());
        }
      }
      if (tested.run().stage() != Stage.VERDICTS) {
        assertThat(result.get("tests").findValuesAsText("program"))
            .as("%s: the tests of %s", tested, name)
            .isSubsetOf("compared", "finding");
      }
    }
    assertThat(gaps)
        .as("%s, whose verdicts are:%n%s", tested, String.join("\n", verdicts))
        .containsExactlyInAnyOrderElementsOf(tested.gaps());
    for (String command : tested.commands()) {
      Path output = OUTPUT.get(tested).getFirst().getParent();
      assertThat(farkas(command, output.toString())).as("%s: %s", tested, said()).isZero();
    }
  }

  private void run(List<SourceCase> cases) throws IOException {
    // If the run fails, the other cases fail too and do not repeat it.
    cases.forEach(each -> OUTPUT.put(each, List.of()));
    SourceCase.Run run = cases.getFirst().run();
    List<String> options = new ArrayList<>(List.of("--deterministic", "--format=none"));
    if (run.stage() != Stage.MUTANTS) {
      options.add("--strengthen=off");
    }
    options.addAll(run.options());
    int status = run.java() ? runJava(cases, options) : runC(cases, options);
    assertThat(status).as(said()).isLessThan(2);
    assertThat(said()).doesNotContain("[step-failed]");
  }

  private int runC(List<SourceCase> cases, List<String> options) throws IOException {
    if (options.stream().noneMatch(each -> each.startsWith("--function"))) {
      options.addFirst("--all");
    }
    int worst = 0;
    for (SourceCase each : cases) {
      Path own = Files.createTempDirectory(shared, each.name());
      String name = each.file().toString().endsWith(".c") ? "unit.c" : "unit.cpp";
      Path file = Files.copy(each.file(), own.resolve(name));
      List<String> line =
          new ArrayList<>(List.of("generate", file + "", "--out=" + own.resolve("out")));
      line.addAll(options);
      worst = Math.max(worst, farkas(line));
      OUTPUT.put(each, List.of(own.resolve("out/modules/unit")));
    }
    return worst;
  }

  private int runJava(List<SourceCase> cases, List<String> options) throws IOException {
    Path project = Files.createTempDirectory(shared, "java");
    Path output = project.resolve("farkas-out");
    for (SourceCase each : cases) {
      Files.copy(each.file(), project.resolve(each.name() + ".java"));
      OUTPUT.put(each, List.of(output.resolve(each.name())));
    }
    options.addAll(0, List.of("generate", project.toString(), "--out=" + output));
    return farkas(options);
  }
}
