package org.farkas.report.ci;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.Printable;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;

/** Writes SARIF 2.1.0: a result for each finding, and a note for each uncovered target. */
@NullMarked
public final class SarifReport {
  private static final String ROOT = "SRCROOT";

  private final ObjectNode log = JsonNodeFactory.instance.objectNode();
  private final ArrayNode rules;
  private final ArrayNode results;
  private final List<String> ruleIds = new ArrayList<>();

  private SarifReport(Coverage coverage) {
    log.put("$schema", "https://json.schemastore.org/sarif-2.1.0.json").put("version", "2.1.0");
    ObjectNode run = log.putArray("runs").addObject();
    rules =
        run.putObject("tool")
            .putObject("driver")
            .put("name", "Farkas")
            .put("version", coverage.toolVersion())
            .putArray("rules");
    run.putObject("originalUriBaseIds")
        .putObject(ROOT)
        .put("uri", "file://" + uri(coverage.root().toString()).replaceFirst("/?$", "/"));
    run.put("columnKind", "utf16CodeUnits");
    results = run.putArray("results");
  }

  public static String of(Coverage coverage) {
    SarifReport report = new SarifReport(coverage);
    for (FileCoverage file : coverage.files()) {
      file.findings().forEach(each -> report.finding(file, each));
      file.targets()
          .filter(each -> each.status() != Status.COVERED)
          .forEach(each -> report.target(file, each));
    }
    return report.log.toPrettyString() + "\n";
  }

  private void finding(FileCoverage file, Fault finding) {
    String rule = finding.kind().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    String tests =
        finding.tests().all().stream()
            .map(each -> "\nShown by " + each.name())
            .collect(Collectors.joining());
    ObjectNode result =
        result(
            "finding/" + rule,
            "A generated test shows a fault: " + finding.kind(),
            finding.rank() == 1 ? "error" : "warning",
            finding.summary() + tests);
    locate(result, file, finding.line(), finding.column());
    if (finding.rank() > 0) {
      result.putObject("properties").put("rank", finding.rank()).put("needs", finding.needs());
    }
  }

  private void target(FileCoverage file, TargetResult target) {
    Status status = target.status();
    ObjectNode result =
        result(
            "target/" + status.slug(),
            "A coverage target is %s: %s".formatted(status.label(), status.meaning()),
            "note",
            "%s is %s.\n%s"
                .formatted(
                    target.title(),
                    status.label(),
                    String.join("\n", target.explanation().paragraphs())));
    locate(result, file, target.line(), target.column());
    if (!target.key().isEmpty()) {
      result.putObject("partialFingerprints").put("farkasKey/v1", target.key());
    }
    if (status == Status.JUSTIFIED) {
      result
          .putArray("suppressions")
          .addObject()
          .put("kind", "external")
          .put("justification", target.explanation().justification());
    }
  }

  private ObjectNode result(String rule, String description, String level, String message) {
    if (!ruleIds.contains(rule)) {
      ruleIds.add(rule);
      rules.addObject().put("id", rule).putObject("shortDescription").put("text", description);
    }
    ObjectNode result = results.addObject();
    result.put("ruleId", rule).put("ruleIndex", ruleIds.indexOf(rule)).put("level", level);
    // In a SARIF message, square brackets make links.
    result.putObject("message").put("text", Printable.of(message).replaceAll("[\\[\\]]", "\\\\$0"));
    return result;
  }

  private static void locate(ObjectNode result, FileCoverage file, int line, int column) {
    ObjectNode location = result.putArray("locations").addObject().putObject("physicalLocation");
    ObjectNode artifact = location.putObject("artifactLocation");
    if (file.name().startsWith("/")) {
      artifact.put("uri", "file://" + uri(file.name()));
    } else {
      artifact.put("uri", uri(file.name())).put("uriBaseId", ROOT);
    }
    if (line > 0) {
      ObjectNode region = location.putObject("region").put("startLine", line);
      if (column > 0 && file.source().problem().isEmpty()) {
        region.put("startColumn", file.source().index(line, column) + 1);
      }
    }
  }

  private static String uri(String path) {
    return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }
}
