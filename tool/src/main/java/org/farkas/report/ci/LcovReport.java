package org.farkas.report.ci;

import java.util.List;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.FunctionCoverage;
import org.farkas.report.coverage.Printable;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.coverage.TestList;
import org.jspecify.annotations.NullMarked;

/** Writes an lcov tracefile. Its paths are absolute, as {@code genhtml} expects. */
@NullMarked
public final class LcovReport {
  private final StringBuilder out = new StringBuilder();

  private LcovReport() {}

  public static String of(Coverage coverage) {
    LcovReport report = new LcovReport();
    for (FileCoverage file : coverage.files()) {
      List<LineCoverage> lines = LineCoverage.of(file.sites());
      if (!lines.isEmpty()) {
        report.line("TN", "farkas");
        report.line("SF", coverage.root().resolve(file.name()).normalize());
        report.functions(file);
        report.lines(lines);
        report.out.append("end_of_record\n");
      }
    }
    return report.out.toString();
  }

  private void functions(FileCoverage file) {
    int found = 0;
    int hit = 0;
    for (FunctionCoverage function : file.functions()) {
      if (function.counts().required() == 0 || function.line() <= 0) {
        continue;
      }
      long tests =
          function.sites().stream()
              .flatMap(Site::tests)
              .flatMap(TestList::inSuite)
              .map(TestCase::number)
              .distinct()
              .count();
      String name = function.name().replace(',', ';'); // a comma ends the name
      line("FN", function.line() + "," + name);
      line("FNDA", tests + "," + name);
      found++;
      hit += tests > 0 ? 1 : 0;
    }
    line("FNF", found);
    line("FNH", hit);
  }

  private void lines(List<LineCoverage> lines) {
    for (LineCoverage each : lines) {
      for (int i = 0; i < each.branches().size(); i++) {
        line(
            "BRDA",
            each.line()
                + ",0,"
                + i
                + ","
                + (each.hits() == 0 ? "-" : each.branches().get(i).toString()));
      }
    }
    LineCoverage.Sum sum = LineCoverage.Sum.of(lines);
    line("BRF", sum.branches());
    line("BRH", sum.coveredBranches());
    lines.forEach(each -> line("DA", each.line() + "," + each.hits()));
    line("LF", sum.lines());
    line("LH", sum.coveredLines());
  }

  private void line(String tag, Object value) {
    out.append(tag).append(':').append(Printable.line(value.toString())).append('\n');
  }
}
