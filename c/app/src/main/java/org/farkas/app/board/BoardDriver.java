package org.farkas.app.board;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.farkas.app.board.ImageBuilder.Failure;
import org.farkas.base.Budget;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.board.TestTable;
import org.farkas.job.board.Board;
import org.farkas.job.board.CommandTemplate;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;

/** Runs plain C suites on a board, in as many images and boots as they need. */
@NullMarked
public final class BoardDriver {
  /** The cause of a test that did not run because the user stopped the command. */
  public static final String INTERRUPTED = "the run was interrupted";

  /** A suite counts as broken if this many of its tests fail to link or to fit, and none builds. */
  private static final int SAMPLED_TESTS = 6;

  private final Board board;
  private final Budget budget;
  private final ImageBuilder builder;
  private final DataModelCheck dataModel;
  private final CommandTemplate runCommand;

  /** Whether an image can start at any of its tests; otherwise each boot needs a build. */
  private boolean startsAnywhere;

  /**
   * The run of one test.
   *
   * @param records those that the suite printed during the test and that {@link Boot} does not know
   */
  public record TestRun(TestOutcome outcome, List<String> records) {}

  /**
   * Prepares a board.
   *
   * @throws DiagnosticException if a built-in board lacks a tool
   */
  public BoardDriver(Board board, Path scratch, Budget budget) {
    Optional<Diagnostic> missing = Boards.missing(board);
    if (missing.isPresent()) {
      throw new DiagnosticException(missing.get());
    }
    this.board = board;
    this.budget = budget;
    try {
      Path own = Files.createTempDirectory(Files.createDirectories(scratch), "board");
      this.builder = new ImageBuilder(board, own.toAbsolutePath(), budget);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
    this.dataModel = new DataModelCheck(board, builder);
    this.runCommand = new CommandTemplate(board.run());
    this.startsAnywhere = runCommand.has("first");
  }

  public BoardRun.Compiler compiler() {
    return Boards.compiler(board.compiler(), board.folder());
  }

  /** What the user should know about a suite that was generated for another data model. */
  public List<String> dataModelNotes(SuiteBuild build) {
    return dataModel.notes(build);
  }

  /** The files that the compiler has read since the last call, with those of the board itself. */
  public Set<Path> takeReadFiles() {
    return builder.takeReadFiles();
  }

  /** The suite after the board's preprocessor, with its macro definitions, in ISO 8859-1. */
  public Optional<String> preprocess(Path folder, SuiteBuild build) {
    return builder.preprocess(folder, build);
  }

  /** The titles of a suite's tests; empty if it cannot run on a board. */
  public static List<String> titles(Path folder, SuiteBuild build) {
    try {
      byte[] text = Files.readAllBytes(folder.resolve(build.parts().getFirst().source()));
      return TestTable.titles(new String(text, StandardCharsets.UTF_8)).orElse(List.of());
    } catch (IOException _) {
      return List.of();
    }
  }

  /**
   * Returns one run for each chosen test, in order, also if the suite does not build or a test
   * crashes.
   *
   * @param folder the paths of the build are relative to it
   */
  public List<TestRun> run(Path folder, SuiteBuild build, IntPredicate chosen) {
    List<String> titles = titles(folder, build);
    SuiteRun suite = new SuiteRun(folder, build, titles);
    int first = 1;
    for (int number = 1; number <= titles.size() + 1; number++) {
      if (number > titles.size() || !chosen.test(number)) {
        suite.run(first, number - 1);
        first = number + 1;
      }
    }
    return suite.runs;
  }

  /** The tests of one suite. Ranges include both ends. */
  private final class SuiteRun {
    private final Path folder;
    private final SuiteBuild build;
    private final List<String> titles;
    private final List<TestRun> runs = new ArrayList<>();
    private CheckedLines lines = CheckedLines.withNewKey();
    private boolean anyBuilt;

    SuiteRun(Path folder, SuiteBuild build, List<String> titles) {
      this.folder = folder;
      this.build = build;
      this.titles = titles;
    }

    /** Halves the number of tests in an image until it builds, and doubles it after successes. */
    void run(int first, int last) {
      int next = first;
      int span = last - first + 1;
      boolean builtBefore = false;
      while (next <= last && !budget.cancelled()) {
        int end = Math.min(last, next + span - 1);
        Optional<Failure> failure = build(next, end);
        if (failure.isEmpty()) {
          next = boot(next, end, last);
          span = builtBefore ? Math.min(2 * span, last) : span;
        } else if (end == next) {
          report(next, next, failure.get());
          next++;
        } else if (!anyBuilt && isBroken(next, last, failure.get())) {
          return;
        } else {
          span = (end - next + 2) / 2;
        }
        builtBefore = failure.isEmpty();
      }
      report(next, last, Status.NOT_RUN, INTERRUPTED);
    }

    /** Builds single tests from all over a range. If none builds, reports the whole range. */
    private boolean isBroken(int first, int last, Failure ofRange) {
      int samples =
          Math.min(last - first + 1, ofRange.kind() == Failure.Kind.COMPILER ? 2 : SAMPLED_TESTS);
      List<Failure> failures = new ArrayList<>();
      for (int i = 0; i < samples && !anyBuilt; i++) {
        int number = first + i * (last - first) / (samples - 1);
        build(number, number).ifPresent(failures::add);
      }
      if (!anyBuilt) {
        Failure sample = failures.getFirst();
        String tried = "\n(%d tests of the suite were tried alone)".formatted(samples);
        boolean guessed = sample.kind() != Failure.Kind.COMPILER && samples <= last - first;
        report(first, last, new Failure(sample.kind(), sample.cause() + (guessed ? tried : "")));
      }
      return !anyBuilt;
    }

    private Optional<Failure> build(int first, int last) {
      lines = CheckedLines.withNewKey();
      Optional<Failure> failure =
          builder.build(
              folder,
              build,
              List.of(
                  "-DFARKAS_BOARD=1",
                  "-DFARKAS_FIRST=" + first,
                  "-DFARKAS_LAST=" + last,
                  "-DFARKAS_KEY=" + lines.key()));
      anyBuilt |= failure.isEmpty();
      return failure;
    }

    /**
     * Runs the image with the tests from {@code first} to {@code end}, and returns the next test to
     * build. If the image runs nothing, the tests up to {@code last} are given up.
     */
    private int boot(int first, int end, int last) {
      int next = first;
      do {
        Boot boot = new Boot(board, titles, lines, next, end);
        Map<String, String> values =
            Map.of("image", builder.image().toString(), "first", Integer.toString(next));
        List<TestRun> done;
        try (RunningCommand command =
            new RunningCommand(
                runCommand.filled(values, Map.of()), builder.workingFolder(), Map.of(), budget)) {
          done = boot.read(command);
        }
        if (boot.startedEarlier() && next > first) {
          startsAnywhere = false;
        } else if (done.isEmpty()) {
          report(next, last, Status.NOT_RUN, boot.failure());
          return last + 1;
        }
        runs.addAll(done);
        next += done.size();
      } while (next <= end && startsAnywhere && !budget.cancelled());
      return next;
    }

    private void report(int first, int last, Failure failure) {
      if (failure.kind() == Failure.Kind.TOO_LARGE) {
        report(first, last, Status.SKIPPED, "it does not fit, even alone: " + failure.cause());
      } else {
        report(first, last, Status.NOT_BUILT, failure.cause());
      }
    }

    private void report(int first, int last, Status status, String cause) {
      for (int number = first; number <= last; number++) {
        String title = titles.get(number - 1);
        TestOutcome outcome =
            budget.cancelled()
                ? TestOutcome.of(number, title, Status.NOT_RUN, INTERRUPTED)
                : TestOutcome.of(number, title, status, cause);
        runs.add(new TestRun(outcome, List.of()));
      }
    }
  }
}
