package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.farkas.upgrade.OldFolder;
import org.jspecify.annotations.NullMarked;

/** Makes the infeasible targets of a module open in all stored results, until a run proves them. */
@NullMarked
record WithdrawnProofs(OldFolder folder) {
  private static final String KIND = OpenReason.Kind.UNCONFIRMED.label();
  private static final String ADVICE = "run farkas generate or farkas check to prove it again";
  private static final String REASON =
      KIND + ": its certificate is from an earlier release; " + ADVICE;

  void of(Path module) {
    JsonNode result = RecordJson.tree(module.resolve(ResultJson.FILE_NAME));
    String file = result.at("/unit/file").asText();
    int withdrawn = result.at("/targets/infeasible").asInt();
    edit(folder.out().resolve(ProjectJson.FILE_NAME), project -> inProject(project, file));
    edit(module.resolve(ModuleReport.FILE_NAME), WithdrawnProofs::inModule);
    edit(module.resolve(ResultJson.FILE_NAME), WithdrawnProofs::inResult);
    if (withdrawn > 0) {
      folder
          .user()
          .note(
              "%s: the certificates of an earlier release cannot be checked, so their targets are open until generate or check has proved them again"
                  .formatted(file));
    }
  }

  private void edit(Path file, Consumer<ObjectNode> change) {
    if (RecordJson.tree(file) instanceof ObjectNode root) {
      change.accept(root);
      folder.store(file, JsonText.of(json -> RecordJson.write(json, root)));
    }
  }

  private static void inResult(ObjectNode result) {
    if (reopen(result.path("targets")) > 0
        && result.path("percentCovered") instanceof ObjectNode percent) {
      percent.set("ofFeasible", percent.get("ofAll"));
    }
    for (ObjectNode item : having(result.path("items"), "verdict", "infeasible")) {
      item.put("verdict", "open").put("reason", REASON).put("reasonKind", KIND);
      item.putNull("certificate").remove("assumptionForms");
      item.putArray("assumptions");
      item.set("remedy", RecordJson.node(Remedy.of(Remedy.Kind.GENERAL)));
    }
    for (JsonNode decision : result.path("decisions")) {
      objects(decision.path("missing"))
          .filter(row -> row.path("reason").asText().startsWith("infeasible"))
          .forEach(
              row ->
                  row.put("reason", "open: " + REASON)
                      .putObject("cause")
                      .put("kind", "OPEN")
                      .put("detail", REASON));
    }
  }

  /** Without the hash of its settings, no run reuses the module. */
  private static void inModule(ObjectNode module) {
    module.put("settings", "");
    JsonNode report = module.path("report");
    report.path("functions").forEach(it -> reopen(it.path("targets")));
    report.path("byCriterion").forEach(WithdrawnProofs::reopen);
    for (String kind : List.of("INFEASIBLE", "INFEASIBLE_FROM_CALLERS")) {
      having(report.path("gaps"), "kind", kind)
          .forEach(
              gap ->
                  gap.put("kind", "OPEN")
                      .put("detail", REASON)
                      .put("assumed", false)
                      .put("cause", KIND));
    }
  }

  private static void inProject(ObjectNode project, String file) {
    for (ObjectNode module : having(project.path("files"), "file", file)) {
      int count = reopen(module.path("targets"));
      reopen(project.path("targets"), count);
      module.path("functions").forEach(it -> reopen(it.path("targets")));
      for (ObjectNode gap : having(module.path("gaps"), "verdict", "infeasible")) {
        gap.put("verdict", "open").put("reason", REASON).put("cause", KIND);
        gap.remove(List.of("provedFor", "certificate", "assumed"));
      }
      if (count > 0) {
        objects(project.path("requirements"))
            .forEach(it -> it.put("met", false).put("reason", "some targets must be proved again"));
      }
    }
  }

  /** Counts all infeasible targets of some totals as open, and returns their number. */
  private static int reopen(JsonNode totals) {
    int count = totals.path("infeasible").asInt();
    reopen(totals, count);
    return count;
  }

  /** A target in a header that several modules have counts only once for the project. */
  private static void reopen(JsonNode totals, int most) {
    if (totals instanceof ObjectNode counts) {
      int infeasible = counts.path("infeasible").asInt();
      int moved = Math.min(most, infeasible);
      counts.put("infeasible", infeasible - moved).put("open", counts.path("open").asInt() + moved);
    }
  }

  private static List<ObjectNode> having(JsonNode list, String member, String value) {
    return objects(list).filter(it -> it.path(member).asText().equals(value)).toList();
  }

  private static Stream<ObjectNode> objects(JsonNode list) {
    return list.valueStream().filter(JsonNode::isObject).map(ObjectNode.class::cast);
  }
}
