package org.farkas.app.rerun;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/**
 * What the stored suites did.
 *
 * @param orphaned the tests whose code is gone
 * @param failures the files that have a suite, but could not be read
 */
@NullMarked
public record ReplayResult(
    List<ReplayedUnit> units,
    List<LibraryReport> libraries,
    List<ModuleReport.Change> orphaned,
    List<String> failures) {

  /** Compares the results in an output folder with those of a check in its copy. */
  public static ReplayResult of(ReplayScope scope, Path copy) {
    JsonNode project = RecordJson.tree(copy.resolve(ProjectJson.FILE_NAME));
    List<ReplayedUnit> units =
        ResultFolders.holding(copy, ResultJson.FILE_NAME).stream()
            .filter(it -> scope.isWhole() || it.endsWith(scope.unit()))
            .map(
                it ->
                    ReplayedUnit.of(scope.out().resolve(copy.relativize(it)), it, scope.function()))
            .toList();
    return new ReplayResult(
        units,
        scope.isWhole() ? all(project.path("libraries"), LibraryReport.class) : List.of(),
        scope.isWhole() || units.isEmpty() ? changes(project.path("orphanedTests")) : List.of(),
        project.path("failures").findValuesAsText("file"));
  }

  static List<ModuleReport.Change> changes(JsonNode list) {
    return all(list, ModuleReport.Change.class);
  }

  private static <T> List<T> all(JsonNode list, Class<T> type) {
    return list.valueStream().map(it -> RecordJson.read(it, type).orElseThrow()).toList();
  }

  /** Whether the check has found no suite. */
  public boolean isEmpty() {
    return Stream.of(units, libraries, orphaned, failures).allMatch(List::isEmpty);
  }

  /** Whether all tests pass, and cover what they covered before. */
  public boolean asBefore() {
    return units.stream().allMatch(ReplayedUnit::asBefore)
        && libraries.stream().allMatch(it -> it.changes().isEmpty())
        && orphaned.isEmpty()
        && failures.isEmpty();
  }
}
