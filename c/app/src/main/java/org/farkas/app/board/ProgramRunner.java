package org.farkas.app.board;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/** Builds and runs plain C suites on one board. */
@NullMarked
public interface ProgramRunner {
  /**
   * The run of one test.
   *
   * @param records those that the suite printed during the test and that the runner does not know
   */
  record TestRun(TestOutcome outcome, List<String> records) {}

  /** The name of the board. */
  String name();

  BoardRun.Compiler compiler();

  /**
   * Returns one run for each test, in order, also if the suite does not build or a test crashes.
   *
   * @param folder the paths of the build are relative to it
   * @param build its first part is the suite
   */
  List<TestRun> run(Path folder, SuiteBuild build);

  /** The same for the tests with these numbers. */
  List<TestRun> run(Path folder, SuiteBuild build, Set<Integer> only);

  /** The suite after the board's preprocessor, with its macro definitions, in ISO 8859-1. */
  Optional<String> preprocess(Path folder, SuiteBuild build);
}
