package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.job.output.ResultFolders;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** {@code report} and {@code explain} on the results of single functions. */
class ReportCommandTest extends CommandLineFixture {
  private static final String SOURCE =
      """
      static int sign(int x)
      {
          return x < 0 ? -1 : 1; /* \033[2J */
      }
      int report(unsigned char x) { return sign(x); }
      int any(int x) { return sign(x); }
      """;

  private String explain(String place, String... options) {
    List<String> arguments = new ArrayList<>(List.of("explain", results().toString(), place));
    arguments.addAll(List.of(options));
    assertThat(farkas(arguments)).as(said()).isZero();
    return out.toString().replaceAll("\\s+", " ");
  }

  private int generateAgain(String text, String function) throws IOException {
    return farkas(
        "generate", source(text).toString(), "--function", function, "--out=" + results());
  }

  private String index() throws IOException {
    return Files.readString(results().resolve("report/index.html"));
  }

  @Test
  void aProofIsCheckedAndGivesWayToTheTestOfAnotherCaller() throws IOException {
    assertThat(generate(SOURCE, "--function", "report")).as(said()).isZero();
    assertThat(results().resolve("report/index.html")).doesNotExist();
    assertThat(explain("unit.c:3"))
        .contains("infeasible `x < 0` true", "No call of report", "certify: confirmed by z3")
        .contains("Assumes: no undefined behaviour", "x = 0")
        .doesNotContain("\033");
    assertThat(explain("unit.c:3:12", "--no-certify")).contains("certify: not run");

    Path certificate =
        ResultFolders.holding(results(), "certificates").getFirst().resolve("certificates");
    try (Stream<Path> files = Files.list(certificate)) {
      Path file = files.findFirst().orElseThrow();
      Files.writeString(
          file, Files.readString(file).replace("\"digest\" : \"", "\"digest\" : \"0"));
    }
    assertThat(farkas("report", results().toString(), "--format", "lcov")).isZero();
    assertThat(index()).contains("certify: refused").doesNotContain("confirmed");
    assertThat(functionFolder("report")).as("the function named report").isNotEmptyDirectory();

    assertThat(generateAgain(SOURCE, "any")).as(said()).isZero();
    assertThat(explain("unit.c:3"))
        .contains("covered `x < 0` true", "test_any_returns_minus_1", "test_report_")
        .doesNotContain("infeasible");
    assertThat(index()).as("generate updates a report").contains("4 of 4 required");
    assertThat(results().resolve("report/coverage.info")).content().contains("BRF:2\nBRH:2");
  }

  @Test
  @InTier(Tier.ALL)
  void resultsAreNeverShownOnAnotherVersionOfTheSource() throws IOException {
    assertThat(generate(SOURCE, "--all", "--format", "html")).as(said()).isZero();
    assertThat(index()).contains("5 of 5 required");

    source("\n" + SOURCE);
    assertThat(explain("unit.c:3")).contains("has changed since it was tested", "`x < 0` true");

    Path moved = Files.createDirectories(folder.resolve("moved"));
    Files.writeString(moved.resolve("unit.c"), SOURCE);
    assertThat(explain("unit.c:3", "--source-root", moved.toString()))
        .contains("return x < 0 ? -1");

    assertThat(generateAgain("\n" + SOURCE, "any")).as(said()).isZero();
    assertThat(index()).contains("4 of 4 required");
    assertThat(explain("unit.c:4")).contains("return x < 0 ? -1").doesNotContain("has changed");
  }

  @Test
  @InTier(Tier.ALL)
  void aResultAboutAnotherVersionOfAHeaderIsLeftOut() throws IOException {
    String header = "static int sign(int x) { return x < 0 ? -1 : 1; }\n";
    for (String name : List.of("a", "b")) {
      header = "\n" + header;
      Files.writeString(folder.resolve("sign.h"), header);
      Path file =
          Files.writeString(
              folder.resolve(name + ".c"),
              "#include \"sign.h\"\nint %s(int x) { return sign(x); }\n".formatted(name));
      assertThat(
              farkas(
                  "generate",
                  file + "",
                  "--function=" + name,
                  "--scope=all",
                  "--format=html",
                  "--out=" + results()))
          .as(said())
          .isZero();
    }
    assertThat(index())
        .contains("4 of 4 required", "is left out, because it is about another version");
  }

  @Test
  void mistakesGetOneMessage() throws IOException {
    Path unit = Files.createDirectories(results().resolve("f"));
    String out = results().toString();
    refused("results-missing", "report", out);
    refused("there is no format 'pdf'", "generate", "missing.c", "--format", "lcov,pdf");
    refused("is not FILE:LINE", "explain", out, "unit.c");
    Files.writeString(unit.resolve("result.json"), "{\"items\": 3");
    refused("suite-damaged", "report", out);
    Files.writeString(
        unit.resolve("result.json"),
        """
        {"format": 1, "unit": {"file": "unit.c", "function": "f"},
         "items": [{"file": "unit.c", "line": 7, "verdict": "open"}]}
        """);
    refused("the nearest lines with one: 7", "explain", out, "unit.c:2");
    refused("did you mean 'unit.c'", "explain", out, "unti.c:7");
  }

  private void refused(String message, String... arguments) {
    assertThat(farkas(arguments)).as(said()).isEqualTo(2);
    assertThat(errors.toString()).contains(message).containsOnlyOnce("error:");
  }
}
