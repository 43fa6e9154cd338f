package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** The CI formats of a project run, as their real consumers read them. */
class ReportFormatsTest extends ReportFixture {
  @Test
  void eachConsumerReadsTheFiguresOfTheRun() throws Exception {
    generateSample("--format", "lcov,cobertura", "--format", "sarif,junit");

    genhtmlReadsLcov();
    diffCoverReadsCobertura();
    sarifIsValid();
    junitparserReadsJunit();
    assertThat(run("--format", "lcov")).isEqualTo(1);
    assertThat(searched()).as("--format is no setting of the search").isEmpty();
  }

  private String succeeds(String command) throws Exception {
    int exit = shell(command);
    String printed = Files.readString(folder.resolve("shell.txt"));
    assertThat(exit).as(printed).isZero();
    return printed;
  }

  /** Of 19 targets, 3 are entries, 1 is infeasible and 1 justified. */
  private void genhtmlReadsLcov() throws Exception {
    assertThat(succeeds("genhtml --branch-coverage -o html farkas-out/report/coverage.info"))
        .contains("(7 of 7 lines)", "(3 of 3 functions)", "(11 of 14 branches)")
        .doesNotContainIgnoringCase("warning");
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

  private void sarifIsValid() throws IOException {
    String text = Files.readString(report("findings.sarif"));
    Schema schema;
    try (InputStream stream = getClass().getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
      schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(stream);
    }
    assertThat(schema.validate(text, InputFormat.JSON)).isEmpty();
    assertThat(schema.validate(text.replace("\"note\"", "\"hint\""), InputFormat.JSON))
        .isNotEmpty();
    JsonNode results = new ObjectMapper().readTree(text).at("/runs/0/results");
    assertThat(results.valueStream())
        .map(
            each ->
                "%s %s %s:%s%s"
                    .formatted(
                        each.get("level").asText(),
                        each.get("ruleId").asText(),
                        each.findValue("startLine"),
                        each.findValue("startColumn"),
                        each.has("suppressions") ? " suppressed" : ""))
        .containsExactly(
            "error finding/division-by-zero 7:18",
            "note target/infeasible 4:40",
            "note target/not-in-suite 6:9",
            "note target/not-in-suite 6:19",
            "note target/open 14:9",
            "note target/justified 16:9 suppressed");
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
