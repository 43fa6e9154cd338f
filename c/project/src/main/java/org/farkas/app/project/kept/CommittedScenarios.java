package org.farkas.app.project.kept;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.replay.store.CompactScenario;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** The scenarios of all committed suites, by the names of their records. */
@NullMarked
public record CommittedScenarios(SortedMap<String, SuiteRecord> records) {
  /** For commands that need no suite: if a record is damaged, there are none. */
  public static CommittedScenarios in(Path out) {
    try {
      return new CommittedScenarios(RecordFile.in(out));
    } catch (DiagnosticException e) {
      DebugLog.failure("reading the committed scenarios", e);
      return new CommittedScenarios(new TreeMap<>());
    }
  }

  public List<Scenario> ofLibraries() {
    return records.entrySet().stream()
        .filter(it -> it.getKey().contains("_library"))
        .flatMap(it -> it.getValue().sections().stream())
        .flatMap(CommittedScenarios::of)
        .toList();
  }

  /** The direct tests of a function. */
  public List<Scenario> of(String module, FunctionInfo function) {
    return Optional.ofNullable(records.get(module)).stream()
        .flatMap(it -> it.sections().stream())
        .filter(
            it -> it.function().name().replaceFirst("\\(.*", "").equals(function.qualifiedName()))
        .flatMap(it -> of(it, function.qualifiedName()))
        .toList();
  }

  public static Stream<Scenario> of(SuiteRecord.Section section) {
    return of(section, section.function().name());
  }

  private static Stream<Scenario> of(SuiteRecord.Section section, String function) {
    return section.entries().stream()
        .flatMap(it -> CompactScenario.read(it.scenario(), function).stream());
  }
}
