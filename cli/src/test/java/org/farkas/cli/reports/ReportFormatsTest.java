package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The CI formats of a project run, as their real consumers read them. */
@WithoutLibrarySearch
class ReportFormatsTest extends ReportFixture {
  @Test
  void eachConsumerReadsTheFiguresOfTheRun() throws Exception {
    generateSample("--format", "lcov,lcov-mcdc,cobertura", "--format", "sarif,junit");

    genhtmlReadsLcov();
    lcovHasMcdcOnRequest();
    diffCoverReadsCobertura();
    sarifIsValid();
    junitparserReadsJunit();
    assertThat(run("--format", "lcov")).isEqualTo(ZERO_WITH_GAPS);
    assertThat(searched()).as("--format is no setting of the search").isEmpty();
    sarifKeepsTheMostImportantResults();
  }

  @ParameterizedTest
  @Sampled(every = 4)
  @ValueSource(strings = {"branch", "mcdc-unique-cause", "statement,condition", "all-uses"})
  void lcovIsConsistentWithoutTargetsAtFunctionEntries(String criterion) throws Exception {
    file(
        "pick.c",
        """
        int pick(int a, int b)
        {
            if (a > 0 &&
                b > 0)
                return 1;
            return 0;
        }
        int half(int a) { if (a) return 1 / (a - a); return 2 / a; }
        """);
    assertThat(run("--criterion", criterion, "--budget", "300ms", "--format", "lcov,lcov-mcdc"))
        .as(said())
        .isLessThan(2);
    assertThat(report("coverage.info")).content().contains("FN:1,pick", "\nDA:1,");
    LcovCheck.assertConsistent(report("coverage.info"));
    LcovCheck.assertConsistent(report("coverage-mcdc.info"));
  }

  private String succeeds(String command) throws Exception {
    int exit = shell(command);
    String printed = Files.readString(folder.resolve("shell.txt"));
    assertThat(exit).as(printed).isZero();
    return printed;
  }

  /** Of 19 targets, 3 are entries, 1 is infeasible and 1 justified. lcov 2 misses end lines. */
  private void genhtmlReadsLcov() throws Exception {
    assertThat(succeeds("genhtml --branch-coverage -o html farkas-out/report/coverage.info"))
        .contains("(7 of 7 lines)", "(3 of 3 functions)", "(11 of 14 branches)")
        .doesNotContainPattern("(?i)warning: (?!\\(unsupported\\) Function begin/end)");
    LcovCheck.assertConsistent(report("coverage.info"));
  }

  /** `a < 0` cannot be true, and `calls == 9` is justified. */
  private void lcovHasMcdcOnRequest() throws Exception {
    assertThat(report("coverage.info")).content().doesNotContain("MCDC:");
    assertThat(Files.readAllLines(report("coverage-mcdc.info")))
        .filteredOn(line -> line.matches("MCDC:(4|6|14|16),.*"))
        .map(line -> line.replaceFirst("(,[tf],)[1-9]\\d*", "$1hit"))
        .containsExactly(
            "MCDC:4,2,t,hit,0,a > 0",
            "MCDC:4,2,f,hit,0,a > 0",
            "MCDC:4,2,t,hit,1,b < 0",
            "MCDC:4,2,f,hit,1,b < 0",
            "MCDC:6,2,t,0,0,c == 7",
            "MCDC:6,2,f,hit,0,c == 7",
            "MCDC:6,2,t,0,1,b == 0",
            "MCDC:6,2,f,hit,1,b == 0",
            "MCDC:14,1,t,0,0,++calls == 3",
            "MCDC:14,1,f,hit,0,++calls == 3");
    LcovCheck.assertConsistent(report("coverage-mcdc.info"));
  }

  /** Adds 5,000 unranked findings to the stored result. */
  private void sarifKeepsTheMostImportantResults() throws IOException {
    Path file = output().resolve("modules/gate/result.json");
    JsonNode result = new ObjectMapper().readTree(file.toFile());
    ArrayNode findings = (ArrayNode) result.get("findings");
    ObjectNode first = (ObjectNode) findings.get(0);
    for (int i = 0; i < 5_000; i++) {
      findings.add(first.deepCopy().put("line", 1).put("column", i + 1));
    }
    Files.writeString(file, result.toString());

    assertThat(farkas("report", output().toString(), "--no-certify")).as(said()).isZero();
    String cut = "findings left out: 1, targets left out: 3";
    assertThat(errors.toString()).contains(cut);
    JsonNode run = validSarif().at("/runs/0");
    assertThat(run.get("results")).hasSize(5_000);
    assertThat(run.at("/results/0/level").asText()).isEqualTo("error");
    assertThat(run.at("/invocations/0/toolExecutionNotifications/0/message/text").asText())
        .contains(cut);
  }

  private void diffCoverReadsCobertura() throws Exception {
    String git = "git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false ";
    succeeds(
        "git init -q -b base && %1$s commit -q --allow-empty -m base && git checkout -q -b change && git add gate.c && %1$s commit -q -m gate"
            .formatted(git));
    assertThat(succeeds("diff-cover farkas-out/report/cobertura.xml --compare-branch base"))
        .contains("gate.c (100%)")
        .containsPattern("Total: +6 lines");
    assertThat(Files.readString(report("cobertura.xml")))
        .contains("branches-covered=\"11\"", "branches-valid=\"14\"", "50% (2/4)")
        .contains("filename=\"a&amp;b &lt;i&gt;.c\"");
  }

  private JsonNode validSarif() throws IOException {
    String text = Files.readString(report("findings.sarif"));
    Schema schema;
    try (InputStream stream = getClass().getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
      schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(stream);
    }
    assertThat(schema.validate(text, InputFormat.JSON)).isEmpty();
    assertThat(schema.validate(text.replace("\"error\"", "\"hint\""), InputFormat.JSON))
        .isNotEmpty();
    return new ObjectMapper().readTree(text);
  }

  /** GitHub needs three texts for each rule, and would open alerts for suppressed results. */
  private void sarifIsValid() throws IOException {
    JsonNode run = validSarif().at("/runs/0");
    for (String text : List.of("shortDescription", "fullDescription", "help")) {
      assertThat(run.at("/tool/driver/rules"))
          .hasSize(3)
          .allSatisfy(rule -> assertThat(rule.at("/" + text + "/text").asText()).isNotBlank());
    }
    assertThat(run.has("invocations")).isFalse();
    assertThat(run.get("results").valueStream())
        .map(
            each ->
                "%s %s %s:%s"
                    .formatted(
                        each.get("level").asText(),
                        each.get("ruleId").asText(),
                        each.findValue("startLine"),
                        each.findValue("startColumn")))
        .containsExactly(
            "error finding/division-by-zero 7:18",
            "note target/open 14:9",
            "note target/not-in-suite 6:9",
            "note target/not-in-suite 6:19");
  }

  /** Merging counts the test cases again. The finding is the twentieth. */
  private void junitparserReadsJunit() throws Exception {
    succeeds("junitparser merge farkas-out/report/junit.xml merged.xml");
    for (String file : List.of("merged.xml", "farkas-out/report/junit.xml")) {
      assertThat(text(file).lines().filter(line -> line.contains("<testsuites")))
          .singleElement(InstanceOfAssertFactories.STRING)
          .contains("tests=\"20\"", "failures=\"4\"", "skipped=\"2\"");
    }
    assertThat(shell("junitparser verify farkas-out/report/junit.xml")).isEqualTo(1);
  }
}
