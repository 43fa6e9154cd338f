package org.farkas.app.rerun;

import java.util.List;
import java.util.Locale;
import org.farkas.app.search.UnitSearches;
import org.farkas.model.RunEnd;
import org.farkas.replay.store.StoredTest;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.jspecify.annotations.NullMarked;

/** Runs stored tests on the code as it is now, and says how their results differ. */
@NullMarked
public final class ChangedBehaviour {
  private ChangedBehaviour() {}

  /** The differences of one test; empty if its end and its results are as stored. */
  public static List<String> of(
      StoredTest test, InputVector inputs, SourceModel source, NativeRunner runner) {
    if (test.results().isEmpty()) {
      return List.of();
    }
    NativeRun run = runner.run(inputs, UnitSearches.TEST_TIMEOUT_MILLIS);
    if (!run.end().equals(test.end())) {
      return List.of("%s before, %s now".formatted(text(test.end()), text(run.end())));
    }
    FunctionInfo function = source.function(inputs.layout().function()).orElseThrow();
    return test.results().get().differences(source, inputs, run).stream()
        .flatMap(each -> CppDifferences.split(function, each))
        .map(
            each ->
                "%s is %s, expected %s"
                    .formatted(each.what(), each.actual().orElse("gone"), each.expected()))
        .toList();
  }

  /** How a run ended, in words. */
  public static String text(RunEnd end) {
    String kind = end.kind().name().toLowerCase(Locale.ROOT);
    return switch (end.kind()) {
      case RETURNED, TIMEOUT, STOPPED -> kind;
      case EXITED -> kind + " with status " + end.code();
      case ABORTED, CRASHED -> kind + " with signal " + end.code();
    };
  }
}
