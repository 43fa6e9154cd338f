package org.farkas.report.ci;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.farkas.base.ProjectFiles;
import org.farkas.report.DiffReport;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.Printable;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;

/**
 * Writes SARIF 2.1.0: a result for each finding, and a note for each target that still needs a
 * test. Infeasible and justified targets get none, because GitHub opens an alert even for a
 * suppressed result.
 */
@NullMarked
public final class SarifReport {
  private static final String ROOT = "SRCROOT";

  /** GitHub shows 5,000 results of a run, and rejects a file with more than 25,000. */
  private static final int MAX_RESULTS = 5_000;

  /** Targets come after the findings of every rank. */
  private static final int OPEN_RANK = 100;

  /** A result that is not written yet. The lowest rank is the most important. */
  private record Entry(int rank, Consumer<SarifReport> write) {}

  /** GitHub requires all three texts. */
  private record Rule(String id, String title, String description, String help) {}

  private final ObjectNode log = JsonNodeFactory.instance.objectNode();
  private final ObjectNode run;
  private final ArrayNode rules;
  private final ArrayNode results;
  private final List<String> ruleIds = new ArrayList<>();

  private SarifReport(String toolVersion, Path root) {
    log.put("$schema", "https://json.schemastore.org/sarif-2.1.0.json").put("version", "2.1.0");
    run = log.putArray("runs").addObject();
    rules =
        run.putObject("tool")
            .putObject("driver")
            .put("name", "Farkas")
            .put("version", toolVersion)
            .putArray("rules");
    run.putObject("originalUriBaseIds")
        .putObject(ROOT)
        .put("uri", "file://" + uri(root.toString()).replaceFirst("/?$", "/"));
    run.put("columnKind", "utf16CodeUnits");
    results = run.putArray("results");
  }

  public static String of(Coverage coverage) {
    SarifReport report = new SarifReport(coverage.toolVersion(), coverage.root());
    entries(coverage).stream().limit(MAX_RESULTS).forEach(each -> each.write().accept(report));
    omission(coverage).ifPresent(report::warn);
    return report.log.toPrettyString() + "\n";
  }

  /** A result for each function that is different or open. Files are named from the repository. */
  public static String of(DiffReport diff, String toolVersion, Path root) {
    Path repository = ProjectFiles.root(root).orElse(root);
    SarifReport report = new SarifReport(toolVersion, repository);
    diff.functions().stream()
        .filter(it -> it.verdict() != DiffReport.Verdict.SAME)
        .limit(MAX_RESULTS)
        .forEach(
            it -> {
              boolean open = it.verdict() == DiffReport.Verdict.OPEN;
              Rule rule =
                  open
                      ? new Rule(
                          "diff/open",
                          "A change may alter behaviour",
                          "Farkas has found neither a difference nor a proof.",
                          "Review the change, or raise --budget.")
                      : new Rule(
                          "diff/different",
                          "A change alters behaviour",
                          "The old and the new version differ on an input.",
                          "Check that the new behaviour is intended.");
              locate(
                  report.result(
                      rule,
                      open ? "note" : it.hasNewFault() ? "error" : "warning",
                      "%s is %s.\n%s"
                          .formatted(it.name(), it.verdict(), String.join("\n", it.details()))),
                  repository.relativize(root.resolve(it.place().file())).toString(),
                  it.place().line(),
                  0);
            });
    if (!diff.errors().isEmpty()) {
      report.warn(Printable.of(String.join("\n", diff.errors())));
    }
    return report.log.toPrettyString() + "\n";
  }

  /** Says which results do not fit into the file; empty if all do. */
  public static Optional<String> omission(Coverage coverage) {
    List<Entry> all = entries(coverage);
    if (all.size() <= MAX_RESULTS) {
      return Optional.empty();
    }
    List<Entry> omitted = all.subList(MAX_RESULTS, all.size());
    long targets = omitted.stream().filter(each -> each.rank() >= OPEN_RANK).count();
    return Optional.of(
        ("the SARIF file has only the %d most important of %d results, because GitHub shows no more"
                + " (findings left out: %d, targets left out: %d); the HTML report has all")
            .formatted(MAX_RESULTS, all.size(), omitted.size() - targets, targets));
  }

  /** All results, the most important first. */
  private static List<Entry> entries(Coverage coverage) {
    List<Entry> all = new ArrayList<>();
    for (FileCoverage file : coverage.files()) {
      for (Fault each : file.findings()) {
        int rank = each.rank() > 0 ? each.rank() : OPEN_RANK - 1;
        all.add(new Entry(rank, report -> report.finding(file, each)));
      }
      for (TargetResult each : file.targets().toList()) {
        if (each.status() == Status.OPEN || each.status() == Status.NOT_IN_SUITE) {
          int rank = each.status() == Status.OPEN ? OPEN_RANK : OPEN_RANK + 1;
          all.add(new Entry(rank, report -> report.target(file, each)));
        }
      }
    }
    all.sort(Comparator.comparingInt(Entry::rank));
    return all;
  }

  private void warn(String text) {
    run.putArray("invocations")
        .addObject()
        .put("executionSuccessful", true)
        .putArray("toolExecutionNotifications")
        .addObject()
        .put("level", "warning")
        .putObject("message")
        .put("text", text);
  }

  private void finding(FileCoverage file, Fault finding) {
    String rule = finding.kind().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    String tests =
        finding.tests().all().stream()
            .map(each -> "\nShown by " + each.name())
            .collect(Collectors.joining());
    ObjectNode result =
        result(
            new Rule(
                "finding/" + rule,
                "A generated test shows a fault: " + finding.kind(),
                "Farkas found inputs for which the code has this fault: " + finding.kind() + ".",
                "Fix the code if callers can pass these inputs. The HTML report shows the test and"
                    + " its inputs. For C and C++, you can exclude invalid inputs in farkas.yaml."),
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
            new Rule(
                "target/" + status.slug(),
                "A coverage target is %s: %s".formatted(status.label(), status.meaning()),
                "The generated suite does not cover this target, and it is neither proved"
                    + " infeasible nor justified.",
                "The message gives the reason and what to try. If the target needs no test, add it"
                    + " to 'justify' in farkas.yaml."),
            "note",
            "%s is %s.\n%s"
                .formatted(
                    target.title(),
                    target.verdict(),
                    String.join("\n", target.explanation().paragraphs())));
    locate(result, file, target.line(), target.column());
    if (!target.key().isEmpty()) {
      result.putObject("partialFingerprints").put("farkasKey/v1", target.key());
    }
  }

  private ObjectNode result(Rule rule, String level, String message) {
    if (!ruleIds.contains(rule.id())) {
      ruleIds.add(rule.id());
      ObjectNode described = rules.addObject().put("id", rule.id());
      described.putObject("shortDescription").put("text", rule.title());
      described.putObject("fullDescription").put("text", rule.description());
      described.putObject("help").put("text", rule.help());
    }
    ObjectNode result = results.addObject();
    result.put("ruleId", rule.id()).put("ruleIndex", ruleIds.indexOf(rule.id()));
    result.put("level", level);
    // In a SARIF message, square brackets make links.
    result.putObject("message").put("text", Printable.of(message).replaceAll("[\\[\\]]", "\\\\$0"));
    return result;
  }

  private static void locate(ObjectNode result, FileCoverage file, int line, int column) {
    boolean known = line > 0 && column > 0 && file.source().problem().isEmpty();
    locate(result, file.name(), line, known ? file.source().index(line, column) + 1 : 0);
  }

  private static void locate(ObjectNode result, String file, int line, int column) {
    ObjectNode location = result.putArray("locations").addObject().putObject("physicalLocation");
    ObjectNode artifact = location.putObject("artifactLocation");
    if (file.startsWith("/")) {
      artifact.put("uri", "file://" + uri(file));
    } else {
      artifact.put("uri", uri(file)).put("uriBaseId", ROOT);
    }
    if (line > 0) {
      ObjectNode region = location.putObject("region").put("startLine", line);
      if (column > 0) {
        region.put("startColumn", column);
      }
    }
  }

  private static String uri(String path) {
    return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }
}
