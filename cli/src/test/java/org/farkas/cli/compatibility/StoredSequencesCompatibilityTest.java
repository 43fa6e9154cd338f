package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.compatibility.CompatibilityFixture.JSON;
import static org.farkas.cli.compatibility.CompatibilityFixture.targets;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every command opens what commit c591462f stored: call sequences, C++ histories, certificates, a
 * measurement and a board run. See compatibility/README.md.
 */
@InTier(Tier.FAST)
class StoredSequencesCompatibilityTest extends CommandLineFixture {
  private static final Path RELEASE = Path.of("src/test/resources/compatibility/c591462f");

  @BeforeEach
  void copyStoredOutput() throws IOException {
    StoredFiles.copy(RELEASE, folder);
  }

  @ParameterizedTest
  @CsvSource({
    "c, stack.c, 'FNDA:2,stack_second', test_stack_second_returns_3_when_size_ge_2",
    "cpp, counter.cpp, 'FNDA:2,Counter::level', level_returns_2_when_total_gt_11",
    "java, Basket.java, 'FNDA:1,Basket.items(int)', itemsReturnsValue",
    "measured, sign.c, 'FNDA:1,sign', check_sign"
  })
  void reportWritesEveryFormat(String project, String source, String function, String test)
      throws IOException {
    succeed("report", project, "--no-certify", "--format=lcov,cobertura,sarif,junit");

    Path report = results().resolve(project + "/report");
    assertThat(errors.toString()).isEmpty();
    assertThat(report.resolve("index.html")).content().contains(source);
    assertThat(report.resolve("coverage.info")).content().contains(function);
    assertThat(report.resolve("cobertura.xml")).content().contains(source);
    try (Stream<Path> pages = Files.list(report.resolve("source"))) {
      assertThat(pages.filter(page -> page.getFileName().toString().startsWith(source)))
          .singleElement()
          .satisfies(page -> assertThat(page).content().contains(test, "<svg"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          c        | stack.c:21    | `s->size < 2` false | call 3: stack_push().key = 7
          c        | edge.c:4      | `before` false      | test_edge_rises_returns_7
          c        | button.c:4    | `++ticks > 200` true | test_button_held_returns_1
          c        | port.c:30     | infeasible `code > 300` true | port_speed/certificates/intervals-1.json
          c        | port.c:13     | `port_busy` true    | test_port_send_returns_0
          cpp      | counter.cpp:7 | `total_ > 11` true  | object_calls.at[0] = add
          java     | Basket.java:7 | infeasible `i >= 0` false | confirmed by z3
          measured | sign.c:3      | covered by existing tests `value < 0` true | check_sign
          """)
  void explainShowsTestsAndProofs(String project, String line, String target, String detail) {
    assertThat(succeed("explain", project, line)).contains(target, detail);
  }

  @ParameterizedTest
  @CsvSource({
    "c, 'test_port.c: 3 tests run, all unchanged; 9 of 15 targets covered (mcdc) test_stack.c: 5'",
    "cpp, 'test_counter.cpp: 3 tests run, all unchanged; 4 of 4 targets covered'",
    "java, 'run, all unchanged; 3 of 4 targets covered'"
  })
  void replayRunsEveryTest(String project, String summary) {
    assertThat(succeed("replay", project)).contains(summary);
  }

  @Test
  void certifyConfirmsEveryCertificateUnderItsOwnAssumptions() {
    assertThat(succeed("certify", "c"))
        .contains("port_send/exhaustion-1: confirmed", "port_speed/intervals-1: confirmed")
        .contains("2 of 2", "stubs (port_wait)", "volatile and atomic objects", "input pointers")
        .contains("`frame` is not NULL", "weak definitions of port_hook");
    assertThat(succeed("certify", "java")).contains("Basket/relaxed-1: confirmed", "1 of 1");
  }

  @ParameterizedTest
  @CsvSource({
    "c, tests/test_stack.c tests/test_edge.c tests/test_button.c, modules/port, code > 300",
    "cpp, tests/test_counter.cpp, modules/counter,",
    "java, shop.Basket/tests/shop/BasketTest.java, shop.Basket, i >= 0"
  })
  void generateKeepsTheTestsAndProofs(String project, String suites, String module, String dead)
      throws IOException {
    Path output = results().resolve(project);
    List<Path> files = Stream.of(suites.split(" ", -1)).map(output::resolve).toList();
    List<String> before = testLines(files);
    JsonNode stored = JSON.readTree(output.resolve(module + "/result.json").toFile());

    // The proofs of port_send need assumptions that nobody has accepted, so tests replace them.
    assertThat(generateAgain(project)).as(said()).isZero();
    assertThat(said().contains("new test to review: test_port_send"))
        .as(said())
        .isEqualTo(project.equals("c"));

    assertThat(testLines(files)).containsSubsequence(before);
    JsonNode current = result(output, module);
    assertThat(targets(current, "covered")).containsAll(targets(stored, "covered"));
    if (dead != null) {
      assertThat(targets(current, "infeasible")).singleElement().asString().contains(dead);
    }
  }

  @ParameterizedTest
  @Sampled(every = 5)
  @CsvSource({
    "c, stack.c, next->key;, key;, test_stack_second_returns_3_when_size_ge_2",
    "c, edge.c, ? 7, ? 8, test_edge_rises_returns_7_when_level_and_not_before",
    "c, button.c, > 200, > 201, test_button_held_returns_1_when_ticks_gt_200",
    "cpp, counter.cpp, > 11, > 12, returns_2_when_total_gt_11",
    "java, shop/Basket.java, += 10, += 11, itemsReturnsValue"
  })
  void generateComparesAnEditedSourceWithTheStoredTests(
      String project, String source, String before, String after, String test) throws IOException {
    Path file = folder.resolve(project).resolve(source);
    Files.writeString(file, Files.readString(file).replace(before, after));

    assertThat(generateAgain(project)).as(said()).isOne();
    assertThat(said()).contains(test, "--accept");
  }

  @Test
  @WithoutLibrarySearch
  void aStoredMeasurementIsMerged() throws IOException {
    Path merged = folder.resolve("merged");
    int code =
        farkas(
            "generate",
            folder.resolve("measured").toString(),
            "--existing",
            "--run=none",
            "--merge=" + results().resolve("measured"),
            "--out=" + merged,
            "--format=none");

    assertThat(code).as(said()).isZero();
    JsonNode targets = JSON.readTree(merged.resolve("project.json").toFile()).get("targets");
    assertThat(targets.get("byExistingTests").asInt()).isEqualTo(4);
    assertThat(targets.get("covered").asInt()).isEqualTo(5);
  }

  @Test
  void theEvidenceHasTheBoardRunUntilAHeaderChanges() throws IOException {
    assertThat(evidence("board"))
        .contains("cortex-m3 Result 2 passed", "arm-none-eabi-gcc")
        .doesNotContain("is stale", "No run on a board", "cannot be read");
    assertThat(words(results().resolve("board/report/index.html")))
        .contains("cortex-m3 3 of 3 covered targets are confirmed on the board");

    Files.writeString(folder.resolve("board/clamp.h"), "#define LIMIT 8\n");
    assertThat(evidence("board")).contains("The run on cortex-m3 is stale");
  }

  @ParameterizedTest
  @CsvSource({
    "c, port_speed",
    "cpp, tests/test_counter.cpp unchanged",
    "java, confirmed 1 of 1",
    "measured, sign.c"
  })
  void theEvidenceIsWritten(String project, String content) throws IOException {
    assertThat(evidence(project))
        .contains(content)
        .doesNotContain("cannot be read", "have changed", "were edited", "refused");
  }

  /** The lines that call the code or check a result, without the support code of a suite. */
  private static List<String> testLines(List<Path> suites) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path suite : suites) {
      text.append(Files.readString(suite));
    }
    List<String> lines =
        text.toString()
            .lines()
            .filter(
                line -> line.matches(" +(int result|expect_|EXPECT_|assert|stack_|object\\.).*"))
            .toList();
    assertThat(lines).isNotEmpty();
    return lines;
  }

  private int generateAgain(String project) {
    return farkas(
        "generate",
        folder.resolve(project).toString(),
        "--out=" + results().resolve(project),
        "--budget=2s",
        "--format=none");
  }

  private String evidence(String project) throws IOException {
    succeed("report", project, "--format=evidence");
    return words(results().resolve(project + "/report/evidence/index.html"));
  }

  private static String words(Path page) throws IOException {
    return Files.readString(page).replaceAll("(<[^>]*>|\\s)+", " ");
  }

  /** Runs a command on a project's output, requires exit code 0 and returns its words. */
  private String succeed(String command, String project, String... more) {
    Stream<String> first = Stream.of(command, results().resolve(project).toString());
    assertThat(farkas(Stream.concat(first, Stream.of(more)).toList())).as(said()).isZero();
    return said().replaceAll("\\s+", " ");
  }
}
