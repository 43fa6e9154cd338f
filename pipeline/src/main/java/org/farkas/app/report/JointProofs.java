package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.json.RecordJson;
import org.farkas.report.ModuleReport;
import org.farkas.report.SharedTarget;
import org.jspecify.annotations.NullMarked;

/**
 * Adds the proofs about templates that need several modules. The result of each such module leaves
 * the target open, and only {@code project.json} has the joint verdict.
 */
@NullMarked
final class JointProofs {
  private JointProofs() {}

  static void addTo(List<StoredUnit> units, JsonNode project) {
    Set<List<String>> infeasible = new HashSet<>();
    for (JsonNode module : project.path("files")) {
      module
          .path("gaps")
          .valueStream()
          .filter(gap -> gap.path("verdict").asText().equals("infeasible"))
          .forEach(
              gap ->
                  infeasible.add(List.of(module.path("file").asText(), gap.path("key").asText())));
    }
    Map<StoredUnit, List<SharedTarget>> proved = new HashMap<>();
    Set<String> identities = new HashSet<>();
    for (StoredUnit unit : infeasible.isEmpty() ? List.<StoredUnit>of() : units) {
      List<SharedTarget> own = proved(unit);
      proved.put(unit, own);
      own.stream()
          .filter(each -> infeasible.contains(List.of(unit.file(), each.key())))
          .forEach(each -> identities.add(each.identity()));
    }
    proved.forEach(
        (unit, own) ->
            own.stream()
                .filter(each -> identities.contains(each.identity()))
                .forEach(each -> add(each, unit)));
  }

  private static List<SharedTarget> proved(StoredUnit unit) {
    return RecordJson.tree(unit.folder().resolve(ModuleReport.FILE_NAME))
        .at("/report/shared")
        .valueStream()
        .flatMap(each -> RecordJson.read(each, SharedTarget.class).stream())
        .filter(each -> !each.certificates().isEmpty())
        .toList();
  }

  private static void add(SharedTarget target, StoredUnit unit) {
    for (JsonNode each : unit.get("items")) {
      if (each instanceof ObjectNode item
          && item.path("key").asText().equals(target.key())
          && item.path("verdict").asText().equals("open")) {
        item.put("verdict", "infeasible");
        item.put("certificate", String.join(", ", target.certificates()));
        item.set("assumptions", RecordJson.node(target.assumptions()));
      }
    }
  }
}
