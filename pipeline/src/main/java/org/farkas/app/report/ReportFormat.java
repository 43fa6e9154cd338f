package org.farkas.app.report;

import java.util.Locale;
import java.util.function.BiConsumer;
import org.farkas.report.ci.CoberturaReport;
import org.farkas.report.ci.JunitReport;
import org.farkas.report.ci.LcovReport;
import org.farkas.report.ci.SarifReport;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.html.HtmlReport;
import org.jspecify.annotations.NullMarked;

/** The values of {@code --format}, and the files that they write into {@code OUT/report}. */
@NullMarked
public enum ReportFormat {
  HTML(HtmlReport.INDEX),
  LCOV("coverage.info"),
  LCOV_MCDC("coverage-mcdc.info"),
  COBERTURA("cobertura.xml"),
  SARIF("findings.sarif"),
  JUNIT("junit.xml"),
  EVIDENCE(EvidenceFolder.NAME + "/" + HtmlReport.INDEX);

  private final String file;

  ReportFormat(String file) {
    this.file = file;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Its file; for HTML, the first page. */
  String file() {
    return file;
  }

  /** Passes the path and the text of each file to a consumer. */
  void render(Coverage coverage, BiConsumer<String, String> files) {
    switch (this) {
      case HTML -> HtmlReport.render(coverage, files);
      case LCOV -> files.accept(file, LcovReport.of(coverage));
      case LCOV_MCDC -> files.accept(file, LcovReport.withMcdc(coverage));
      case COBERTURA -> files.accept(file, CoberturaReport.of(coverage));
      case SARIF -> files.accept(file, SarifReport.of(coverage));
      case JUNIT -> files.accept(file, JunitReport.of(coverage));
      case EVIDENCE -> {} // EvidenceFolder writes it, from more than the coverage
    }
  }
}
