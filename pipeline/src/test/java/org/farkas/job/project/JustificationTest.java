package org.farkas.job.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.report.ModuleReport;
import org.junit.jupiter.api.Test;

class JustificationTest {
  private static final String METHOD = "Ratio.of(int, int)";

  private static boolean excuses(String quoted, String text, String outcome) {
    SourceSpan where = new SourceSpan("Ratio.java", 2, 0);
    return new Justification(
            Optional.of("Ratio.of"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(quoted),
            Optional.empty(),
            "",
            Optional.empty(),
            where)
        .matches(
            new ModuleReport.Gap(
                "",
                METHOD,
                where,
                text,
                outcome,
                List.of(),
                ModuleReport.GapKind.OPEN,
                "",
                false,
                false,
                ""));
  }

  @Test
  void theSignatureOfAMethodStandsForItsExceptionalExitsOnly() {
    assertThat(excuses(METHOD, "a / b", "raises")).isTrue();
    assertThat(excuses(METHOD, "a > b", "true")).isFalse();
    assertThat(excuses("b / a", "a / b", "raises")).isFalse();
  }
}
