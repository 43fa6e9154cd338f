package org.farkas.app.project.kept;

import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * A committed module after the run of its unchanged suite.
 *
 * @param sameSources whether the sources are known to be those for which the suite has passed
 */
@NullMarked
public record JudgedSuite(
    CommittedModule module, CommittedSuite.Outcome outcome, boolean sameSources) {
  /** Runs the suite. Call it before anything in the tests folder is written. */
  public static JudgedSuite of(
      CommittedModule module, ProjectLayout layout, boolean sameSources, Budget whole) {
    CommittedSuite.Outcome outcome =
        module
            .build()
            .map(it -> new CommittedSuite(layout.resolve(ProjectLayout.TESTS), it).run(whole))
            .orElse(CommittedSuite.Outcome.of(CommittedSuite.End.RAN, ""));
    return new JudgedSuite(module, outcome, sameSources);
  }

  /** Whether the suite cannot be run here, but has nothing new to judge. */
  public boolean isExcused() {
    return outcome.end() == CommittedSuite.End.UNAVAILABLE && sameSources;
  }
}
