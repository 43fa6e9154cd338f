package org.farkas.app.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.c.CResult;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.c.IncludedFiles;
import org.farkas.app.certify.CertificateChecks;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How the results of several units are merged. */
class CoverageReaderTest {
  @TempDir Path out;

  /** A result with one target in the function {@code helper}. */
  private void result(String unit, String kind, String verdict, String more) throws IOException {
    Files.writeString(
        Files.createDirectories(out.resolve(unit)).resolve("result.json"),
        """
        {"format": 1, "language": "c", "criterion": "x", "unit": {"file": "u.c", "function": "%s"},
         "items": [{"id": "z4.first", "function": "helper", "kind": "%s", "file": "u.c", "line": 3,
                    "column": 5, "text": "n", "outcome": "used", "verdict": "%s" %s}]}
        """
            .formatted(unit, kind, verdict, more));
  }

  private Coverage read() {
    ResultLanguage.Choice c =
        (_, folder, result) ->
            new CResult(
                folder,
                result,
                new CertificateChecks(folder, _ -> Optional.empty()),
                new IncludedFiles(ClangEngine::open));
    return CoverageReader.read(
        new ResultFolder(out, c), Optional.empty(), new Proofs(out, _ -> false), Optional.empty());
  }

  private TargetResult target() {
    List<TargetResult> all = read().targets().toList();
    assertThat(all).hasSize(1);
    return all.getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "infeasible, infeasible, INFEASIBLE",
    "infeasible, open, OPEN",
    "infeasible, covered, COVERED",
    "open, covered, COVERED"
  })
  void aProofInOneModuleDecidesNothingForAnother(String first, String second, Status merged)
      throws IOException {
    result("one", "case", first, "");
    result("other", "case", second, "");
    assertThat(target().status()).isEqualTo(merged);
  }

  @Test
  void aProofWithoutItsCertificateIsFlagged() throws IOException {
    result("f", "case", "infeasible", ", \"certificate\": \"gone\"");
    assertThat(read().warnings())
        .anyMatch(each -> each.contains("gone.json") && each.contains("missing"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "approximation | approximation: an unknown value | --with FILE",
        "budget | budget: time ran out | a longer --budget",
        "newer kind | something | a justification"
      })
  void anOpenTargetWithoutARemedyNamesAnOption(String kind, String reason, String advice)
      throws IOException {
    result(
        "f",
        "case",
        "open",
        ", \"reasonKind\": \"%s\", \"reason\": \"%s\"".formatted(kind, reason));
    assertThat(target().explanation().advice()).contains(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "LENGTH | p->next | --length 'p->next=N', with",
        "CALLS | '' | so that a test can call",
        "STRING | name | --string name=N",
        "ALIAS | '' | for pointers that may point into",
        "LARGER_INPUT | '' | a longer --budget",
        "GENERAL | '' | to limit loops",
        "NEWER | '' | to limit loops"
      })
  void theRemedyDecidesTheAdviceAndNotTheReason(String kind, String input, String advice)
      throws IOException {
    result(
        "f",
        "case",
        "open",
        """
        , "reasonKind": "bound", "reason": "bound: may need deeper data in 'alias'",
        "remedy": {"kind": "%s", "input": "%s", "function": ""}
        """
            .formatted(kind, input));
    assertThat(target().explanation().advice()).contains(advice);
  }

  @ParameterizedTest
  @CsvSource({
    "C_LOCALE, atoi, 'the locale is \"C\" for atoi'",
    "C_LOCALE, atol, 'locale of atoi: the locale is C''s'",
    "NEWER, atoi, 'locale of atoi: the locale is C''s'"
  })
  void aFormIsShownOnlyIfItGivesTheStoredAssumption(String template, String argument, String shown)
      throws IOException {
    result(
        "f",
        "case",
        "infeasible",
        """
        , "assumptions": ["locale of atoi: the locale is C's"],
        "assumptionForms": [{"template": "%s", "arguments": ["%s"]}]
        """
            .formatted(template, argument));
    assertThat(target().explanation().assumptions()).containsExactly(shown);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EVIDENCE") // it includes the HTML report
  void anItemOfAnUnknownKindIsRendered(ReportFormat format) throws IOException {
    result("f", "newer-kind", "open", ", \"variable\": \"n\", \"defLine\": 1");
    StringBuilder text = new StringBuilder();
    format.render(read(), (_, content) -> text.append(content));
    assertThat(text)
        .contains(
            switch (format) {
              case HTML, EVIDENCE -> "newer-kind at line 3 in helper";
              case LCOV, LCOV_MCDC -> "BRDA:3,0,0,-";
              case COBERTURA -> "0% (0/1)";
              case SARIF, JUNIT -> "`n` used";
            });
  }
}
