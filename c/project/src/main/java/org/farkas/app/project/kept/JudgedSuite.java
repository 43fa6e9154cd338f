package org.farkas.app.project.kept;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.app.run.ExtraSuite;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * A committed module after the run of its unchanged suite.
 *
 * @param extras the outcomes of its extra suites, by their names
 * @param sameSources whether the sources are known to be those for which the suite has passed
 */
@NullMarked
public record JudgedSuite(
    CommittedModule module,
    CommittedSuite.Outcome outcome,
    Map<String, CommittedSuite.Outcome> extras,
    boolean sameSources) {
  /** Runs the suite. Call it before anything in the tests folder is written. */
  public static JudgedSuite of(
      CommittedModule module, ProjectLayout layout, boolean sameSources, Budget whole) {
    CommittedSuite.Outcome outcome =
        module
            .build()
            .map(it -> new CommittedSuite(layout.resolve(ProjectLayout.TESTS), it).run(whole))
            .orElse(CommittedSuite.Outcome.of(CommittedSuite.End.RAN, ""));
    Map<String, CommittedSuite.Outcome> extras = new TreeMap<>();
    for (ExtraSuite each : module.extras(layout)) {
      extras.put(each.name(), new CommittedSuite(each.folder(), each.header().build()).run(whole));
    }
    return new JudgedSuite(module, outcome, extras, sameSources);
  }

  /** Whether the suite cannot be run here, but has nothing new to judge. */
  public boolean isExcused() {
    return excuses(outcome);
  }

  boolean excuses(CommittedSuite.Outcome run) {
    return run.end() == CommittedSuite.End.UNAVAILABLE && sameSources;
  }

  /** Whether none of its suites objects to the sources. */
  public boolean hasPassed() {
    return Stream.concat(Stream.of(outcome), extras.values().stream())
        .allMatch(it -> it.passed() || excuses(it));
  }
}
