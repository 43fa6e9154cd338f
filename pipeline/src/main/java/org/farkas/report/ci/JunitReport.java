package org.farkas.report.ci;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;

/**
 * Writes JUnit XML with a suite for each file and a test case for each target. Infeasible and
 * justified targets are skipped; other uncovered targets and findings fail.
 */
@NullMarked
public final class JunitReport {
  private static final String FAILURE = "failure";
  private static final String SKIPPED = "skipped";

  private final XmlText xml = new XmlText();
  private final Element root = xml.root("testsuites");

  /** Servers merge test cases of the same class and name. */
  private final Map<List<String>, Integer> names = new HashMap<>();

  private JunitReport() {}

  public static String of(Coverage coverage) {
    JunitReport report = new JunitReport();
    coverage.files().forEach(report::file);
    if (!coverage.checks().isEmpty()) {
      report.checks(coverage.checks());
    }
    totals(report.root, "farkas");
    return report.xml.text();
  }

  private void file(FileCoverage file) {
    Element suite = xml.add(root, "testsuite");
    for (Site site : file.sites()) {
      for (TargetResult target : site.targets()) {
        Element test =
            testCase(
                suite,
                file.name() + ":" + site.function(),
                "line " + target.line() + ": " + target.title());
        XmlText.set(test, "file", file.name());
        if (target.status() != Status.COVERED) {
          result(
              test,
              target.status().counts() ? FAILURE : SKIPPED,
              target.verdict() + ": " + target.explanation().summary(),
              String.join("\n", target.explanation().paragraphs()));
        }
      }
    }
    for (Fault each : file.findings()) {
      Element test =
          testCase(suite, file.name() + ":findings", "line " + each.line() + ": " + each.kind());
      XmlText.set(test, "file", file.name());
      String tests =
          each.tests().all().stream()
              .map(shown -> "Shown by " + shown.name())
              .collect(Collectors.joining("\n"));
      result(test, FAILURE, each.message(), tests);
    }
    totals(suite, file.name());
  }

  private void checks(List<Coverage.Check> checks) {
    Element suite = xml.add(root, "testsuite");
    for (Coverage.Check check : checks) {
      Element test = testCase(suite, "project", check.name());
      if (!check.passed()) {
        result(test, FAILURE, check.message(), check.message());
      }
    }
    totals(suite, "project");
  }

  private Element testCase(Element suite, String className, String name) {
    int occurrence = names.merge(List.of(className, name), 1, Integer::sum);
    Element test = xml.add(suite, "testcase");
    XmlText.set(test, "classname", className);
    XmlText.set(test, "name", occurrence == 1 ? name : name + " #" + occurrence);
    XmlText.set(test, "time", 0);
    return test;
  }

  private void result(Element test, String kind, String message, String details) {
    Element result = xml.add(test, kind);
    XmlText.set(result, "message", message);
    XmlText.setText(result, details);
  }

  private static void totals(Element element, String name) {
    XmlText.set(element, "name", name);
    XmlText.set(element, "tests", element.getElementsByTagName("testcase").getLength());
    XmlText.set(element, "failures", element.getElementsByTagName(FAILURE).getLength());
    XmlText.set(element, "skipped", element.getElementsByTagName(SKIPPED).getLength());
    XmlText.set(element, "errors", 0);
    XmlText.set(element, "time", 0);
  }
}
