package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.job.existing.MeasurementFile;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/**
 * Adds the members that the results of earlier releases lack. A file that does not have the shape
 * of such a result may be the user's, and stays as it is.
 */
@NullMarked
final class OldResults implements Step {
  /** By its path in the folder of a run or unit, what completes a file. */
  private static final Map<String, Consumer<ObjectNode>> COMPLETIONS =
      Map.of(
          ResultJson.FILE_NAME,
          OldResults::result,
          ModuleReport.FILE_NAME,
          OldResults::module,
          ProjectJson.FILE_NAME,
          OldResults::project,
          MeasurementFile.PATH,
          OldResults::measurement,
          "scope.json",
          OldResults::scope,
          "subject.json",
          OldResults::subject);

  private record Completed(Path file, ObjectNode json) {}

  @Override
  public boolean isNeeded(Path out) {
    return completed(out).findAny().isPresent();
  }

  @Override
  public void convert(OldFolder folder) {
    completed(folder.out()).forEach(it -> folder.rewrite(it.file(), it.json()));
  }

  private static Stream<Completed> completed(Path out) {
    return Stream.of(
            List.of(out),
            ResultFolders.in(out),
            ResultFolders.in(out.resolve(ResultFolders.MODULES)))
        .flatMap(List::stream)
        .flatMap(
            unit ->
                COMPLETIONS.entrySet().stream()
                    .flatMap(it -> completed(unit.resolve(it.getKey()), it.getValue())));
  }

  private static Stream<Completed> completed(Path file, Consumer<ObjectNode> completion) {
    if (Files.isSymbolicLink(file) || !(RecordJson.tree(file) instanceof ObjectNode stored)) {
      return Stream.empty();
    }
    ObjectNode json = stored.deepCopy();
    completion.accept(json);
    return json.equals(stored) ? Stream.empty() : Stream.of(new Completed(file, json));
  }

  static void result(ObjectNode result) {
    if (!result.path("items").isArray() || !result.has("unit") || !result.has("targets")) {
      return;
    }
    if (!result.has("format")) {
      result.put("format", 1).put("language", "c");
      objects(result.path("items")).forEach(it -> itemOfFirstRelease(it, result));
    }
    ResultKinds.addToResult(result);
  }

  /** The first release wrote no {@code notInSuite}, but its tests tell. */
  private static void itemOfFirstRelease(ObjectNode item, JsonNode result) {
    Set<String> inSuite =
        objects(result.path("tests"))
            .filter(
                it -> !it.hasNonNull("fault") && it.path("program").asText().endsWith("compared"))
            .map(it -> it.path("id").asText())
            .collect(Collectors.toSet());
    if (item.path("verdict").asText().equals("covered")
        && item.path("tests").valueStream().map(JsonNode::asText).noneMatch(inSuite::contains)) {
      item.put("notInSuite", true);
    }
    item.putIfAbsent("function", item.textNode(function(item, result)));
  }

  /** It named the function only of decisions. What lies between two of them is in it too. */
  private static String function(JsonNode item, JsonNode result) {
    int line = item.path("line").asInt();
    Set<String> before = new HashSet<>();
    Set<String> after = new HashSet<>();
    for (JsonNode each : result.path("decisions")) {
      if (each.path("file").equals(item.path("file"))) {
        (each.path("line").asInt() <= line ? before : after).add(each.path("function").asText());
      }
    }
    return before.stream()
        .filter(after::contains)
        .findFirst()
        .orElse(result.at("/unit/function").asText() + " or its callees");
  }

  static void module(ObjectNode module) {
    if (!(module.path("report") instanceof ObjectNode report) || !report.has("gaps")) {
      return;
    }
    ResultKinds.addToGaps(report.path("gaps"));
    objects(report.path("gaps")).forEach(it -> it.putIfAbsent("cause", it.textNode("")));
    report.putIfAbsent("shared", report.arrayNode());
    report.putIfAbsent("coveredByLibrary", report.numberNode(0));
    objects(module.path("build"))
        .forEach(
            build -> {
              build.putIfAbsent("redirected", build.arrayNode());
              build.putIfAbsent("compiler", build.textNode(""));
            });
  }

  /** A failed file is untested code, whose targets are unknown. */
  private static void project(ObjectNode project) {
    if (project.has("criterion") && project.has("failures") && !project.has("untested")) {
      ArrayNode untested = project.putArray("untested");
      for (JsonNode failure : project.path("failures")) {
        untested
            .addObject()
            .put("file", failure.path("file").asText())
            .put(
                "reason",
                "%s [%s]"
                    .formatted(failure.path("message").asText(), failure.path("code").asText()))
            .put("targets", 1)
            .put("estimated", true)
            .putObject("byCriterion");
      }
    }
  }

  private static void measurement(ObjectNode measurement) {
    if (measurement.has("format") && measurement.has("marks")) {
      measurement.putIfAbsent("skipped", measurement.arrayNode());
      measurement.putIfAbsent("disabled", measurement.arrayNode());
    }
  }

  private static void scope(ObjectNode scope) {
    if (scope.has("unclaimed")) {
      scope.putIfAbsent("defined", scope.objectNode());
      scope.putIfAbsent("included", scope.objectNode());
    }
  }

  /** The releases that did not name the framework of a Java suite had only one. */
  private static void subject(ObjectNode subject) {
    if (subject.has("format") && subject.has("className")) {
      subject.putIfAbsent("framework", subject.textNode("junit5"));
    }
  }

  private static Stream<ObjectNode> objects(JsonNode list) {
    return list.valueStream().filter(JsonNode::isObject).map(ObjectNode.class::cast);
  }
}
