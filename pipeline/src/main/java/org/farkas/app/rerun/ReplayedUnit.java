package org.farkas.app.rerun;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ResultJson;
import org.farkas.report.json.ResultReader;
import org.jspecify.annotations.NullMarked;

/**
 * What the suite of a module or class shows now, compared with its stored result.
 *
 * @param tests how many have run
 * @param lost the ids of the targets that its tests covered in the stored result, and do not now
 * @param contradicted the covered targets that the stored result calls infeasible
 */
@NullMarked
record ReplayedUnit(
    String name,
    String criterion,
    long tests,
    List<ModuleReport.Change> changes,
    List<Item> targets,
    Set<String> lost,
    List<Item> contradicted) {
  private static final String INSTRUMENTED = "instrumented";
  private static final Set<String> RUN = Set.of("compared", "not compared", INSTRUMENTED);

  /** A coverage target of the present source. */
  record Item(String id, String where, String text, String outcome, boolean covered) {}

  /**
   * Reads the two results.
   *
   * @param stored the folder of the module or class in the output folder; it may be missing
   * @param checked the same folder after the check of a copy
   * @param function whose targets count; empty for all
   */
  static ReplayedUnit of(Path stored, Path checked, String function) {
    JsonNode now = ResultReader.tree(checked.resolve(ResultJson.FILE_NAME));
    JsonNode before =
        Files.exists(stored.resolve(ResultJson.FILE_NAME))
            ? ResultReader.tree(stored.resolve(ResultJson.FILE_NAME))
            : MissingNode.getInstance();
    JsonNode report = RecordJson.tree(checked.resolve(ModuleReport.FILE_NAME)).path("report");
    List<ModuleReport.Change> changes = ReplayResult.changes(report.path("changes"));
    List<Item> targets = items(now, function).map(ReplayedUnit::item).toList();
    Set<String> expected = coveredBefore(before, now);
    long failed =
        changes.stream()
            .filter(it -> it.compared() && !it.test().startsWith(ModuleReport.Change.VOLATILE))
            .count();
    // Only for Java are the tests of findings a suite whose results are compared.
    long findings = isJava(now) ? tests(now, Set.of("finding")).size() : 0;
    return new ReplayedUnit(
        function.isEmpty() ? name(now, report, checked) : function,
        now.path("criterion").asText(),
        tests(now, RUN).size() + findings + failed,
        changes,
        targets,
        targets.stream()
            .filter(it -> !it.covered() && expected.contains(it.id()))
            .map(Item::id)
            .collect(Collectors.toSet()),
        contradicted(before, now, targets));
  }

  /** The present ids of the targets that the suite covered. Each function is matched by itself. */
  private static Set<String> coveredBefore(JsonNode before, JsonNode now) {
    Set<String> instrumented = tests(before, Set.of(INSTRUMENTED));
    Set<String> existing = tests(before, Set.of("existing"));
    Map<String, List<JsonNode>> stored = byFunction(before);
    Set<String> covered = new HashSet<>();
    byFunction(now)
        .forEach(
            (function, items) ->
                covered.addAll(
                    SameTargets.covered(
                        stored.getOrDefault(function, List.of()).stream()
                            .map(
                                it ->
                                    new SameTargets.Stored(
                                        it.path("id").asText(),
                                        it.path("text").asText(),
                                        it.path("outcome").asText(),
                                        wasCoveredBySuite(it, instrumented, existing)))
                            .toList(),
                        items.stream().map(ReplayedUnit::item).toList())));
    return covered;
  }

  private static Map<String, List<JsonNode>> byFunction(JsonNode result) {
    return items(result, "").collect(Collectors.groupingBy(it -> it.path("function").asText()));
  }

  private static boolean isJava(JsonNode result) {
    return result.path("language").asText().equals("java");
  }

  private static String name(JsonNode result, JsonNode report, Path folder) {
    String suite = report.path("suite").asText();
    if (isJava(result)) {
      return String.valueOf(folder.getFileName());
    }
    return suite.isEmpty()
        ? report.path("file").asText()
        : String.valueOf(Path.of(suite).getFileName());
  }

  private static Stream<JsonNode> items(JsonNode result, String function) {
    return result
        .path("items")
        .valueStream()
        .filter(it -> function.isEmpty() || it.path("function").asText().equals(function));
  }

  private static Item item(JsonNode item) {
    return new Item(
        item.path("id").asText(),
        "%s:%d:%d"
            .formatted(
                item.path("file").asText(), item.path("line").asInt(), item.path("column").asInt()),
        item.path("text").asText(),
        item.path("outcome").asText(),
        item.path("verdict").asText().equals("covered"));
  }

  /** The names of the tests that a result puts in one of these programs. */
  private static Set<String> tests(JsonNode result, Set<String> programs) {
    return result
        .path("tests")
        .valueStream()
        .filter(it -> programs.contains(it.path("program").asText()))
        .map(it -> it.path("id").asText())
        .collect(Collectors.toSet());
  }

  /** A replay does not run the project's own tests, and a test that faults promises nothing. */
  private static boolean wasCoveredBySuite(
      JsonNode item, Set<String> instrumented, Set<String> existing) {
    List<String> tests = item.path("tests").valueStream().map(JsonNode::asText).toList();
    return !tests.isEmpty()
        && tests.stream().noneMatch(existing::contains)
        && (!item.path("notInSuite").asBoolean() || instrumented.containsAll(tests));
  }

  /**
   * The hash of a Java class covers all that its proofs depend on. That of a C or C++ file does
   * not, so the check itself compares the tests of such a file with its proofs.
   */
  private static List<Item> contradicted(JsonNode before, JsonNode now, List<Item> targets) {
    if (!isJava(now) || !before.path("sourceHash").equals(now.path("sourceHash"))) {
      return List.of();
    }
    Set<String> proved =
        items(before, "")
            .filter(it -> it.path("verdict").asText().equals("infeasible"))
            .map(it -> it.path("id").asText())
            .collect(Collectors.toSet());
    return targets.stream().filter(it -> it.covered() && proved.contains(it.id())).toList();
  }

  long covered() {
    return targets.stream().filter(Item::covered).count();
  }

  boolean asBefore() {
    return changes.isEmpty() && lost.isEmpty() && contradicted.isEmpty();
  }
}
