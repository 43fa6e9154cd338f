package org.farkas.app.project.legacy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.store.StoredEntries;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.replay.store.StoredTest;
import org.farkas.source.SourceModel;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.cpp.Edition;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * The C++ tests of the first {@link Edition}. Their stored inputs select calls by number, so the
 * file is planned once more by the rules of that edition, which gives the calls their names.
 */
@NullMarked
public final class FirstEditionTests {
  private FirstEditionTests() {}

  /**
   * Returns the scenarios by the names of their tests. A test whose inputs no longer fit has none.
   *
   * @param today opens the module's file with the current edition
   */
  public static Map<String, Scenario> scenarios(Path moduleFolder, SourceRequest today) {
    List<StoredTest> tests =
        StoredEntries.suites(moduleFolder)
            .filter(it -> !it.cpp().has(Edition.Feature.REWRITABLE_TESTS))
            .flatMap(it -> it.tests().stream())
            .toList();
    Map<String, Scenario> scenarios = new HashMap<>();
    if (tests.isEmpty()) {
      return scenarios;
    }
    try (ClangEngine engine =
        ClangEngine.open(today.withEntries(today.entries().with(CppOptions.FIRST_EDITION)))) {
      SourceModel source = engine.source();
      for (StoredTest each : tests) {
        each.fitted(source)
            .inputs()
            .flatMap(it -> Scenario.of(it, source))
            .ifPresent(it -> scenarios.put(each.id(), it));
      }
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() == Category.RESOURCES) {
        throw e;
      }
      DebugLog.failure("the first edition of " + today.file(), e); // the tests count by their text
    }
    return scenarios;
  }
}
