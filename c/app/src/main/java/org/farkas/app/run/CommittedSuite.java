package org.farkas.app.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.Budget;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/**
 * The suite of a C or C++ module, as it stands in a folder. Its run in the sandbox is the only
 * judge of whether the module's behaviour has changed.
 *
 * @param tests the folder to which the paths of the build are relative
 */
@NullMarked
public record CommittedSuite(Path tests, SuiteBuild build) {
  /** The time limit of one test, as in the trial before its delivery. */
  static final long TEST_MILLIS = 10_000;

  /** How far an attempt to run the suite has come. */
  public enum End {
    RAN,
    NOT_BUILT,
    /** The suite compiles copies of the sources, which are missing or out of date. */
    STALE_COPIES,
    /** A file of the suite or its framework is missing. This says nothing about the source. */
    UNAVAILABLE
  }

  /**
   * What became of an attempt.
   *
   * @param problem why the suite has not run
   * @param output of a build that has failed
   */
  public record Outcome(End end, List<TestOutcome> tests, String problem, String output) {
    public static Outcome of(End end, String problem) {
      return new Outcome(end, List.of(), problem, "");
    }

    public List<TestOutcome> failures() {
      return tests.stream()
          .filter(it -> !it.passed() && it.status() != TestOutcome.Status.SKIPPED)
          .toList();
    }

    /** The test of a suite's text that one of its outcomes is about. Titles need not be unique. */
    public Optional<String> testOf(TestOutcome outcome, SuiteText text) {
      long earlier =
          tests.stream()
              .filter(it -> it.number() < outcome.number() && it.title().equals(outcome.title()))
              .count();
      return text.titled(outcome.title(), earlier);
    }

    public boolean passed() {
      return end == End.RAN && failures().isEmpty();
    }
  }

  /** The name of its main file. */
  public String name() {
    return build.parts().getFirst().source();
  }

  /** What to install before it can be built. */
  public Optional<String> missingFramework(Path scratch, Budget budget) {
    return HostRunner.inSandbox(scratch, TEST_MILLIS, budget).missingFramework(tests, build);
  }

  /** Builds the suite with the sources as they are now, and runs it. It changes no file. */
  public Outcome run(Budget budget) {
    return run(budget, _ -> false);
  }

  /** The same with a listener, which returns whether it takes a line of standard error. */
  public Outcome run(Budget budget, Predicate<String> listener) {
    for (SuiteBuild.Part part : build.ownParts()) {
      if (!Files.isRegularFile(tests.resolve(part.source()))) {
        return Outcome.of(End.UNAVAILABLE, "cannot be run: " + part.source() + " is missing");
      }
    }
    Optional<String> original = new StoredSuite(tests, tests, build).changedOriginal(build);
    if (original.isPresent()) {
      return Outcome.of(
          End.STALE_COPIES,
          "its copies are older than " + original.get() + "; run farkas generate again");
    }
    try (ScratchFolder scratch = ScratchFolder.create()) {
      HostRunner runner = HostRunner.inSandbox(scratch.path(), TEST_MILLIS, budget);
      runner.listener = listener;
      Optional<String> missing = runner.missingFramework(tests, build);
      if (missing.isPresent()) {
        return Outcome.of(End.UNAVAILABLE, "cannot be run: " + missing.get());
      }
      List<TestOutcome> outcomes = runner.run(tests, build);
      return outcomes.getFirst().status() == TestOutcome.Status.NOT_BUILT
          ? new Outcome(
              End.NOT_BUILT,
              List.of(),
              "does not build: " + oneLine(outcomes.getFirst().cause()),
              runner.buildOutput)
          : new Outcome(End.RAN, outcomes, "", "");
    }
  }

  /** Why a test has failed, in one line. */
  public static String explanation(TestOutcome outcome) {
    List<String> parts = new ArrayList<>();
    outcome.differences().stream()
        .map(each -> "%s is %s, expected %s".formatted(each.what(), each.actual(), each.expected()))
        .forEach(parts::add);
    parts.add(outcome.cause());
    return oneLine(String.join("\n", parts));
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s*\\R\\s*", "; ");
  }
}
