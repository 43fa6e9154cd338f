package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.report.Untested;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Omission;
import org.jspecify.annotations.NullMarked;

/** Reads what only {@code project.json} knows. A missing node gives nothing. */
@NullMarked
final class ProjectChecks {
  private ProjectChecks() {}

  /** By the key of a target, the user's reason for leaving it uncovered. */
  static Map<String, String> justifications(JsonNode project) {
    Map<String, String> reasons = new HashMap<>();
    for (JsonNode file : project.path("files")) {
      for (JsonNode gap : file.path("gaps")) {
        if (gap.has("justification")) {
          reasons.put(gap.path("key").asText(), reason(gap));
        }
      }
    }
    return reasons;
  }

  private static String reason(JsonNode justified) {
    return (justified.path("needsReview").asBoolean()
            ? "[needs review: the code has changed] "
            : "")
        + justified.path("justification").asText();
  }

  /** A warning for each justification whose code has changed. */
  static List<String> reviews(JsonNode project) {
    return project
        .path("justifications")
        .valueStream()
        .filter(each -> each.path("needsReview").asBoolean())
        .map(
            each ->
                "%s:%d: this justification needs a review, because %s has changed (its hash is now %s)."
                    .formatted(
                        each.path("file").asText(),
                        each.path("line").asInt(),
                        each.path("subject").asText(),
                        each.path("hash").asText()))
        .toList();
  }

  /** The changed behaviour that the run found and that was not accepted. */
  static List<JsonNode> changes(JsonNode project) {
    return Stream.concat(
            project.path("files").valueStream().flatMap(file -> file.path("changes").valueStream()),
            project.path("orphanedTests").valueStream())
        .toList();
  }

  static List<Omission> untested(JsonNode project) {
    List<String> criteria = List.of(project.path("criterion").asText().split(","));
    return project.path("untested").valueStream().map(each -> omission(each, criteria)).toList();
  }

  private static Omission omission(JsonNode entry, List<String> criteria) {
    Map<String, Long> byCriterion = new HashMap<>();
    entry
        .path("byCriterion")
        .properties()
        .forEach(each -> byCriterion.put(each.getKey(), each.getValue().asLong()));
    return new Omission(
        new Untested(
            entry.path("file").asText(),
            entry.path("line").asInt(),
            entry.path("function").asText(),
            entry.path("reason").asText(),
            entry.path("targets").asLong(),
            byCriterion,
            entry.path("estimated").asBoolean(),
            entry.path("waits").asBoolean()),
        criteria,
        reason(entry));
  }

  private static void addProblems(JsonNode problems, String what, List<Coverage.Check> checks) {
    for (JsonNode each : problems) {
      checks.add(
          new Coverage.Check(
              each.path("name").asText(), false, what + each.path("reason").asText()));
    }
  }

  static List<Coverage.Check> of(JsonNode project) {
    List<Coverage.Check> checks = new ArrayList<>();
    for (JsonNode each : project.path("requirements")) {
      checks.add(
          new Coverage.Check(
              "requirement "
                  + each.path("criterion").asText()
                  + (each.path("existingOnly").asBoolean() ? " by existing tests" : ""),
              each.path("met").asBoolean(),
              "%s; %s %% required, %s %% reached%s"
                  .formatted(
                      each.path("met").asBoolean() ? "met" : "not met",
                      each.path("required").asText(),
                      each.path("reached").asText(),
                      each.has("reason") ? "; " + each.path("reason").asText() : "")));
    }
    JsonNode existing = project.path("existingTests");
    if (!existing.isMissingNode()) {
      int failed = existing.path("failed").size();
      checks.add(
          new Coverage.Check(
              "existing tests",
              failed == 0,
              "%d passed, %d failed".formatted(existing.path("passed").asInt(), failed)));
      addProblems(existing.path("failed"), "this test earns no coverage: ", checks);
      addProblems(existing.path("unmeasured"), "not measured: ", checks);
    }
    for (JsonNode each : changes(project)) {
      checks.add(
          new Coverage.Check(
              each.path("function").asText() + ", " + each.path("test").asText(),
              false,
              (each.path("compared").asBoolean(true) ? "changed behaviour: " : "cannot compare: ")
                  + each.path("difference").asText()));
    }
    return checks;
  }
}
