package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.job.board.StoredRuns;
import org.farkas.report.BoardRun;
import org.farkas.report.Qualification;
import org.farkas.report.TestOutcome;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** {@code farkas report --format evidence}, mostly on the output of the released commits. */
@WithoutLibrarySearch
public class EvidenceTest extends ReportFixture {
  private static final Path RELEASES = Path.of("src/test/resources/compatibility");
  private static final String PROJECTS = "4939df9d";
  private static final String FUNCTIONS = "0.1.0";

  @Test
  void theFolderStandsByItselfAndItsHashesCanBeChecked() throws Exception {
    copy(PROJECTS);

    assertThat(evidence("out/c"))
        .contains(
            "confirmed 2 of 2 infeasible targets",
            "confirmed by z3",
            "stubs (read_pressure)",
            "No run on a board is stored",
            "No self-check")
        .containsPattern("valve.h \\p{XDigit}{64} unchanged")
        .doesNotContain("Sources have changed", folder.toString());

    assertThat(
            shell("mv out/c/report/evidence sent && cd c && sha256sum -c ../sent/SOURCES.sha256"))
        .isZero();
    assertThat(shell("rm -r c out && cd sent && sha256sum --strict -c SHA256SUMS")).isZero();
    Path sent = root().resolve("sent");
    assertThat(Files.readAllLines(sent.resolve("SHA256SUMS")))
        .hasSize(ProjectFiles.below(sent, "").size() - 1)
        .anyMatch(line -> line.endsWith("results/tests/test_valve.c"));
    assertLinksStayIn(sent);
    assertThat(shell("cd sent && echo >> results/project.json && sha256sum -c SHA256SUMS")).isOne();
  }

  @Test
  void aProofCountsOnlyIfItWasCheckedForThisCertificateAndSource() throws IOException {
    copy(PROJECTS);
    assertThat(evidence("out/c", "--no-certify"))
        .contains("confirmed 0 of 2", "whose proof was not checked: 2.", "Checker not checked")
        .doesNotContain("confirmed by");

    edit("out/c/modules/share/share/certificates/intervals-1.json", "0.1.0", "0.1.1");
    file("c/valve.h", text("c/valve.h") + "int added;\n");
    file("out/c/tests/test_share.c", "int main(void) { return 0; }\n");

    assertThat(evidence("out/c"))
        .contains(
            "confirmed 0 of 2",
            "refused: it was edited",
            "refused: the source, its headers or the flags have changed",
            "Sources have changed since they were tested: valve.h.",
            "Files were edited after Farkas wrote them: tests/test_share.c.")
        .doesNotContain("confirmed by");
    assertThat(errors.toString()).contains("evidence: Sources have changed");
  }

  @Test
  void runsThatAreStaleIncompleteFailedOrDamagedAreOpenPoints() throws IOException {
    copy(PROJECTS);
    store(
        "good",
        suite("valve", TestOutcome.Status.PASSED),
        suite("share", TestOutcome.Status.PASSED));
    store("partial", suite("share", TestOutcome.Status.FAULT));
    file("out/c/runs/damaged.json", "{");

    assertThat(evidence("out/c", "--no-certify"))
        .contains(
            "good Result 2 passed",
            "The run on partial lacks the suites of: valve.c.",
            "The run on partial has tests that did not pass: 0 passed, 1 fault.",
            "Files cannot be read: runs/damaged.json.")
        .doesNotContain("The run on good", "No run on a board");

    file("c/valve.c", text("c/valve.c") + "\n");
    assertThat(evidence("out/c", "--no-certify"))
        .contains("The run on good is stale", "good Result 1 passed, 1 stale");
  }

  @Test
  void aSelfCheckThatFailedOrUsedAnotherCompilerIsAnOpenPoint() throws IOException {
    copy(PROJECTS);
    store("good", suite("valve", TestOutcome.Status.PASSED));
    Qualification failed =
        new Qualification(
            Qualification.FORMAT,
            "0.1.0",
            "",
            "",
            "good",
            new BoardRun.Compiler("cc", "cc 2.0"),
            "",
            "",
            List.of(),
            List.of(Qualification.Check.of("tests", "one", "passed", "fault")),
            Map.of());
    file("out/c/" + Qualification.path("good"), RecordJson.write(failed));

    assertThat(evidence("out/c", "--no-certify"))
        .contains(
            "The self-check on good failed: 0 passed, 1 failed.", "another compiler than the run");
  }

  @Test
  void javaHasEvidenceAndNeedsNoBoard() throws IOException {
    copy(PROJECTS);

    assertThat(evidence("out/java"))
        .containsPattern("Tickets.java \\p{XDigit}{64} unchanged")
        .contains("tests/shop/TicketsTest.java unchanged")
        .doesNotContain("No run on a board");
  }

  @Test
  @InTier(Tier.ALL)
  void theProofsOfCppAreChecked() throws IOException {
    copy(PROJECTS);

    // The stored certificate is too old for the checker, so the target must be proved again.
    assertThat(evidence("out/cpp")).contains("neither covered, infeasible nor justified: 1");
    int code =
        farkas(
            "generate",
            root().resolve("cpp").toString(),
            "--out=" + root().resolve("out/cpp"),
            "--budget=2s");
    assertThat(code).as(said()).isZero();

    assertThat(evidence("out/cpp")).contains("confirmed 1 of 1", "gauge.cpp");
  }

  @Test
  @InTier(Tier.ALL)
  void theHeadersOfASingleFunctionAreCompared() throws IOException {
    copy(FUNCTIONS);
    edit("out/pump_step/tests/inputs.json", "/tmp/farkas-0.1.0", root().toString());
    assertThat(evidence("out/pump_step", "--no-certify"))
        .containsPattern("pump.h \\p{XDigit}{64} unchanged");

    // Such a folder has no results in today's format, so each report runs its tests first.
    file("pump.h", text("pump.h") + "\n");
    assertThat(evidence("out/pump_step", "--no-certify"))
        .contains("pump.h %s unchanged".formatted(ContentHash.ofFile(root().resolve("pump.h"))));
    assertThat(said()).contains("farkas check runs first");
  }

  @Test
  @InTier(Tier.ALL)
  void generateChecksTheProofsAndALaterRunKeepsTheRecord() throws Exception {
    generateSample("--format", "evidence");
    Path page = report("evidence/index.html");
    String first = Files.readString(page);
    assertThat(first).doesNotContain("<b>", "<i>.c");
    assertThat(plain(page)).contains("confirmed 1 of 1", "no review is recorded", "calls == 3");
    assertLinksStayIn(report("evidence"));

    String hash = project().at("/justifications/0/hash").asText();
    file("farkas.yaml", text("farkas.yaml") + "    reviewed: \"" + hash + "\"\n");
    run();
    assertThat(errors.toString()).contains("evidence is about earlier results");
    assertThat(page).hasContent(first);
    assertThat(evidence("farkas-out", "--no-certify"))
        .contains("reviewed: it states the hash")
        .doesNotContain("without a recorded review");
  }

  private void copy(String release) throws IOException {
    Path from = RELEASES.resolve(release);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        Path copy = root().resolve(from.relativize(each).toString().replace(".java.txt", ".java"));
        Files.createDirectories(copy.getParent());
        Files.copy(each, copy);
      }
    }
  }

  /** Writes the evidence of an output folder, and returns the text of its first page. */
  private String evidence(String results, String... options) throws IOException {
    Path path = root().resolve(results);
    List<String> arguments =
        new ArrayList<>(List.of("report", path.toString(), "--format=evidence"));
    arguments.addAll(List.of(options));
    assertThat(farkas(arguments)).as(said()).isZero();
    return plain(path.resolve("report/evidence/index.html"));
  }

  public static String plain(Path page) throws IOException {
    return Files.readString(page).replaceAll("(<[^>]*>|\\s)+", " ").replace("&#x3D;", "=");
  }

  private BoardRun.Suite suite(String module, TestOutcome.Status status) {
    String source = "../../c/" + module + ".c";
    return new BoardRun.Suite(
        "modules/" + module,
        "tests/test_" + module + ".c",
        Map.of(source, ContentHash.ofFile(root().resolve("out/c").resolve(source))),
        List.of(),
        List.of(TestOutcome.of(1, "first", status, "")));
  }

  private void store(String board, BoardRun.Suite... suites) {
    BoardRun.Compiler compiler = new BoardRun.Compiler("cc", "cc 1.0");
    StoredRuns.write(
        root().resolve("out/c"),
        new BoardRun(BoardRun.FORMAT, "0.1.0", board, compiler, "", "", false, List.of(suites)));
  }

  private static void assertLinksStayIn(Path evidence) throws IOException {
    Pattern link = Pattern.compile("<(?:a|link|script)\\b[^>]* (?:href|src)=\"(?!data:)([^\"#]+)");
    for (Path page : ProjectFiles.below(evidence, ".html")) {
      for (Matcher each = link.matcher(Files.readString(page)); each.find(); ) {
        Path target = page.resolveSibling(URLDecoder.decode(each.group(1), StandardCharsets.UTF_8));
        assertThat(target).exists().startsWith(evidence);
      }
    }
  }
}
