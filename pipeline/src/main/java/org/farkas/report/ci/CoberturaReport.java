package org.farkas.report.ci;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.FunctionCoverage;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;

/** Writes Cobertura XML: a package for each folder, and a class for each file. */
@NullMarked
public final class CoberturaReport {
  private final XmlText xml = new XmlText();

  private CoberturaReport() {}

  public static String of(Coverage coverage) {
    CoberturaReport report = new CoberturaReport();
    report.coverage(coverage);
    return report.xml.text();
  }

  private void coverage(Coverage coverage) {
    Element root = xml.root("coverage");
    XmlText.setText(xml.add(xml.add(root, "sources"), "source"), coverage.root().toString());
    Element packages = xml.add(root, "packages");
    SortedMap<String, List<FileCoverage>> byFolder =
        coverage.files().stream()
            .collect(
                Collectors.groupingBy(CoberturaReport::folder, TreeMap::new, Collectors.toList()));
    List<LineCoverage> all = new ArrayList<>();
    byFolder.forEach(
        (folder, files) -> {
          Element element = xml.add(packages, "package");
          Element classes = xml.add(element, "classes");
          List<LineCoverage> lines = new ArrayList<>();
          files.forEach(file -> lines.addAll(file(classes, file)));
          XmlText.set(element, "name", folder);
          rates(element, lines);
          all.addAll(lines);
        });
    LineCoverage.Sum sum = rates(root, all);
    XmlText.set(root, "lines-valid", sum.lines());
    XmlText.set(root, "lines-covered", sum.coveredLines());
    XmlText.set(root, "branches-valid", sum.branches());
    XmlText.set(root, "branches-covered", sum.coveredBranches());
    XmlText.set(root, "version", "farkas " + coverage.toolVersion());
    XmlText.set(root, "timestamp", 0); // required, but the same results should give the same file
  }

  private static String folder(FileCoverage file) {
    int slash = file.name().lastIndexOf('/');
    return slash < 0 ? "." : file.name().substring(0, slash).replace('/', '.');
  }

  private List<LineCoverage> file(Element classes, FileCoverage file) {
    Element element = xml.add(classes, "class");
    XmlText.set(element, "name", file.name());
    XmlText.set(element, "filename", file.name());
    Element methods = xml.add(element, "methods");
    for (FunctionCoverage function : file.functions()) {
      Element method = xml.add(methods, "method");
      XmlText.set(method, "name", function.name());
      XmlText.set(method, "signature", "");
      lines(method, LineCoverage.of(function.sites()));
    }
    List<LineCoverage> lines = LineCoverage.of(file.sites());
    lines(element, lines);
    return lines;
  }

  private void lines(Element parent, List<LineCoverage> lines) {
    rates(parent, lines);
    Element list = xml.add(parent, "lines");
    for (LineCoverage each : lines) {
      Element line = xml.add(list, "line");
      int branches = each.branches().size();
      XmlText.set(line, "number", each.line());
      XmlText.set(line, "hits", each.hits());
      XmlText.set(line, "branch", branches > 0);
      if (branches > 0) {
        long covered = each.coveredBranches();
        XmlText.set(
            line,
            "condition-coverage",
            100 * covered / branches + "% (" + covered + "/" + branches + ")");
      }
    }
  }

  private static LineCoverage.Sum rates(Element element, List<LineCoverage> lines) {
    LineCoverage.Sum sum = LineCoverage.Sum.of(lines);
    XmlText.set(element, "line-rate", rate(sum.coveredLines(), sum.lines()));
    XmlText.set(element, "branch-rate", rate(sum.coveredBranches(), sum.branches()));
    XmlText.set(element, "complexity", 0);
    return sum;
  }

  private static BigDecimal rate(long covered, long all) {
    return BigDecimal.valueOf(all == 0 ? 10_000 : 10_000 * covered / all, 4);
  }
}
