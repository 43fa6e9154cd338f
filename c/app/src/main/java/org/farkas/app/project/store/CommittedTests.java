package org.farkas.app.project.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.delivery.InputsFile;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.ResultFolders;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.StoredTest;
import org.farkas.replay.store.SuiteStore;
import org.farkas.report.ModuleReport;
import org.farkas.report.json.ResultJson;
import org.farkas.source.CppOptions;
import org.farkas.source.Edition;
import org.farkas.source.Edition.Feature;
import org.jspecify.annotations.NullMarked;

/** Which of the stored tests of a module were chosen for its committed suite. */
@NullMarked
public final class CommittedTests {
  private final Path folder;
  private final boolean delivered;

  /** By the name of each chosen test, whether the test program holds it. */
  private final Map<String, Boolean> inProgram = new HashMap<>();

  /** Reads the folder of a module, before a run writes to it. */
  public CommittedTests(Path folder) {
    this.folder = folder;
    JsonNode result = RecordJson.tree(folder.resolve(ResultJson.FILE_NAME));
    this.delivered = result.has("tests");
    for (JsonNode test : result.path("tests")) {
      inProgram.put(test.path("id").asText(), !test.path("program").asText().equals("left out"));
    }
  }

  /** Whether a test was chosen, but could not be written into the test program. */
  public boolean wasLeftOut(String test) {
    return !inProgram.getOrDefault(test, true);
  }

  /**
   * Those among the stored tests of one function. The tests of the first edition of C++ entries do
   * not count, because no later version can write them again.
   */
  public List<StoredTest> among(StoredSuite suite, Optional<FunctionState> state) {
    if (!delivered || !suite.cpp().has(Feature.REWRITABLE_TESTS)) {
      return List.of();
    }
    Map<String, FunctionState.Role> roles = state.map(FunctionState::roles).orElse(Map.of());
    List<String> unclean =
        List.of(suite.settings().getOrDefault(InputsFile.UNCLEAN, "").split(" ", -1));
    return suite.tests().stream()
        .filter(test -> !unclean.contains(test.id()))
        .filter(
            test -> {
              FunctionState.Role role = roles.get(test.id());
              return role == null ? inProgram.containsKey(test.id()) : role.inSuite();
            })
        .toList();
  }

  /** The tests of all functions but these, as dropped for a reason. */
  public List<ModuleReport.Change> droppedBesides(Set<String> functions, String reason) {
    return ResultFolders.in(folder).stream()
        .filter(each -> !functions.contains(String.valueOf(each.getFileName())))
        .flatMap(
            function ->
                read(function).stream()
                    .flatMap(
                        suite ->
                            among(suite, FunctionState.read(function)).stream()
                                .map(
                                    test ->
                                        ModuleReport.Change.dropped(
                                            suite.function(), test.id(), reason))))
        .toList();
  }

  /** The stored tests of some function, which tell how the module was compiled and linked. */
  public Optional<StoredSuite> any() {
    return ResultFolders.in(folder).stream().flatMap(each -> read(each).stream()).findFirst();
  }

  /** The edition of C++ entries in which the committed tests can be written again. */
  public Edition edition() {
    return any()
        .map(StoredSuite::cpp)
        .filter(each -> !inProgram.isEmpty() && each.has(Feature.REWRITABLE_TESTS))
        .map(CppOptions::edition)
        .orElse(Edition.CURRENT);
  }

  static Optional<StoredSuite> read(Path function) {
    try {
      return Optional.of(SuiteStore.read(function.resolve(InputsFile.PATH)));
    } catch (DiagnosticException _) {
      return Optional.empty(); // the search of the function reports it
    }
  }
}
