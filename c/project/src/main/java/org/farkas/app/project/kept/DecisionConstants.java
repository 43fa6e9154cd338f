package org.farkas.app.project.kept;

import java.math.BigInteger;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.report.coverage.Printable;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/** The constants in a module's conditions. A test that names one also passes with another value. */
@NullMarked
final class DecisionConstants {
  private final ModuleCode code;
  private final Map<String, BigInteger> values;

  DecisionConstants(ModuleCode code) {
    this.code = code;
    this.values = code.engine().source().constants().values();
  }

  /** Adds those of a function to its section. */
  void addTo(SuiteRecord.Section section) {
    SourceModel source = code.engine().source();
    source.decisions().stream()
        .filter(it -> it.function().equals(section.function().name()))
        .flatMap(it -> it.conditions().stream())
        .flatMap(it -> Stream.of(source.conditions().get(it).text().split("\\W+", -1)))
        .filter(values::containsKey)
        .forEach(it -> section.add(SuiteRecord.Fact.CONSTANT, it + "=" + values.get(it)));
  }

  /** Names each one whose value differs from the committed one. */
  void noteChanges(SuiteRecord committed) {
    for (String each : committed.all(SuiteRecord.Fact.CONSTANT)) {
      String[] old = each.split("=", 2);
      BigInteger now = values.get(old[0]);
      if (old.length == 2 && now != null && !old[1].equals(now.toString())) {
        code.note(
            Printable.line(
                "warning: %s has changed from %s to %s; tests that name it use the new value"
                    .formatted(old[0], old[1], now)));
      }
    }
  }
}
