package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.report.ProjectReport;
import org.farkas.report.Untested;
import org.farkas.report.coverage.Coverage;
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
          reasons.put(gap.path("key").asText(), gap.path("justification").asText());
        }
      }
    }
    return reasons;
  }

  /** Whether the run found changed behaviour that was not accepted. */
  static boolean hasChanges(JsonNode project) {
    return project.path("files").valueStream().anyMatch(file -> !file.path("changes").isEmpty());
  }

  /** Older results name only the files that failed. */
  static List<Coverage.Omission> untested(JsonNode project) {
    if (!project.has("untested")) {
      return project
          .path("failures")
          .valueStream()
          .map(
              each ->
                  new ProjectReport.Failure(
                      each.path("file").asText(),
                      each.path("code").asText(),
                      each.path("message").asText()))
          .map(each -> new Coverage.Omission(each.untested(), ""))
          .toList();
    }
    return project.path("untested").valueStream().map(ProjectChecks::omission).toList();
  }

  private static Coverage.Omission omission(JsonNode entry) {
    Map<String, Long> byCriterion = new HashMap<>();
    entry
        .path("byCriterion")
        .properties()
        .forEach(each -> byCriterion.put(each.getKey(), each.getValue().asLong()));
    return new Coverage.Omission(
        new Untested(
            entry.path("file").asText(),
            entry.path("line").asInt(),
            entry.path("function").asText(),
            entry.path("reason").asText(),
            entry.path("targets").asLong(),
            byCriterion,
            entry.path("estimated").asBoolean()),
        entry.path("justification").asText());
  }

  static List<Coverage.Check> of(JsonNode project) {
    List<Coverage.Check> checks = new ArrayList<>();
    for (JsonNode each : project.path("requirements")) {
      checks.add(
          new Coverage.Check(
              "requirement " + each.path("criterion").asText(),
              each.path("met").asBoolean(),
              "%s; %s %% required, %s %% reached%s"
                  .formatted(
                      each.path("met").asBoolean() ? "met" : "not met",
                      each.path("required").asText(),
                      each.path("reached").asText(),
                      each.has("reason") ? "; " + each.path("reason").asText() : "")));
    }
    untested(project).forEach(each -> checks.add(each.check()));
    for (JsonNode file : project.path("files")) {
      for (JsonNode each : file.path("changes")) {
        checks.add(
            new Coverage.Check(
                each.path("function").asText() + ", " + each.path("test").asText(),
                false,
                "changed behaviour: " + each.path("difference").asText()));
      }
    }
    return checks;
  }
}
