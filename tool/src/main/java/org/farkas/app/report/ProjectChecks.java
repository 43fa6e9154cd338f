package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  static List<Coverage.Check> of(JsonNode project) {
    List<Coverage.Check> checks = new ArrayList<>();
    for (JsonNode each : project.path("requirements")) {
      checks.add(
          new Coverage.Check(
              "requirement " + each.path("criterion").asText(),
              each.path("met").asBoolean(),
              "%s; %s %% required, %s %% reached"
                  .formatted(
                      each.path("met").asBoolean() ? "met" : "not met",
                      each.path("required").asText(),
                      each.path("reached").asText())));
    }
    for (JsonNode each : project.path("failures")) {
      checks.add(
          new Coverage.Check(
              each.path("file").asText(),
              false,
              "not tested: %s [%s]"
                  .formatted(each.path("message").asText(), each.path("code").asText())));
    }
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
