package org.farkas.app.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.farkas.app.ScratchFolder;
import org.farkas.app.board.BoardDriver;
import org.farkas.app.board.BoardDriver.TestRun;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.job.UserInterface;
import org.farkas.job.Version;
import org.farkas.job.board.Board;
import org.farkas.job.board.StoredRuns;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the suites of an output folder on a board or on this machine, and stores the results.
 *
 * @param board empty for this machine
 */
@NullMarked
public record RunJob(Path out, Optional<Board> board, UserInterface user, Budget budget) {
  /**
   * What the command line adds.
   *
   * @param timeoutMillis the time limit for one test on this machine; a board has its own
   * @param java runs the suite in the folder of a Java class
   * @param done gets each suite when it has run
   */
  public record Hooks(
      Optional<Long> timeoutMillis,
      Function<Path, List<TestOutcome>> java,
      Consumer<BoardRun.Suite> done) {}

  /**
   * Runs all suites.
   *
   * @throws DiagnosticException if there are none, or a compiler or emulator is missing
   */
  public BoardRun run(Hooks hooks) {
    List<DeliveredSuite> suites = DeliveredSuite.in(out);
    if (suites.isEmpty()) {
      throw DiagnosticException.user(
          "no-suites",
          Files.isDirectory(out) ? out + " holds no test suites" : "there is no folder " + out,
          "name the output folder of farkas generate");
    }
    try (ScratchFolder scratch = ScratchFolder.create()) {
      Optional<BoardDriver> driver = board.map(it -> new BoardDriver(it, scratch.path(), budget));
      HostRunner host = new HostRunner(scratch.path(), hooks.timeoutMillis(), budget);
      List<BoardRun.Suite> results = new ArrayList<>();
      for (DeliveredSuite suite : suites) {
        user.status(suite.file(), "running " + suite.file());
        BoardRun.Suite result =
            StoredSuite.of(out, suite)
                .map(stored -> run(suite, stored, driver, host))
                .orElseGet(() -> withoutBuild(suite, hooks));
        user.finished(suite.file());
        results.add(result);
        if (!budget.cancelled()) {
          result.notes().forEach(user::note);
          hooks.done().accept(result);
        }
      }
      BoardRun run =
          new BoardRun(
              BoardRun.FORMAT,
              Version.text(),
              board.map(Board::name).orElse(BoardRun.HOST),
              driver.map(BoardDriver::compiler).orElseGet(host::compiler),
              board.map(Board::build).orElse(""),
              board.map(Board::run).orElse(""),
              budget.cancelled(),
              results);
      StoredRuns.write(out, run);
      return run;
    }
  }

  private BoardRun.Suite run(
      DeliveredSuite suite, StoredSuite stored, Optional<BoardDriver> driver, HostRunner host) {
    SuiteBuild build = stored.build();
    SuiteBuild variant = driver.isPresent() ? build.forBoard() : build;
    SourceHashes hashes = new SourceHashes(out);
    hashes.addSources(stored, build, budget);
    if (driver.isPresent() && !build.redirected().isEmpty()) {
      hashes.addSources(stored, variant, budget);
    }
    List<String> names = TestListing.in(stored.tests(), build);
    Optional<String> changed = stored.changedOriginal(variant);
    List<String> notes = new ArrayList<>();
    List<TestOutcome> tests;
    if (budget.cancelled()) {
      tests = TestListing.all(names, Status.NOT_RUN, BoardDriver.INTERRUPTED);
    } else if (!Files.isRegularFile(out.resolve(suite.file()))) {
      tests = TestListing.all(names, Status.NOT_BUILT, "the file is missing; generate it again");
    } else if (changed.isPresent()) {
      String cause =
          "the suite's copies are older than %s; run farkas generate again"
              .formatted(changed.get());
      tests = TestListing.all(names, Status.NOT_BUILT, cause);
    } else if (driver.isEmpty()) {
      tests = host.run(stored.tests(), build);
    } else if (BoardDriver.titles(stored.tests(), build).isEmpty()) {
      tests = TestListing.all(names, Status.SKIPPED, notForBoards(build));
    } else {
      notes.addAll(driver.get().dataModelNotes(build));
      if (!build.redirected().isEmpty()) {
        notes.add(
            ("on the board, %s compiles copies of the sources in which device registers are"
                 + " ordinary RAM, so no real device is tested. Farkas assumes that each test takes"
                 + " the same path as on this machine; on another path it may reach a real"
                 + " register")
                .formatted(build.program()));
      }
      tests =
          driver.get().run(stored.tests(), build, _ -> true).stream()
              .map(TestRun::outcome)
              .toList();
    }
    hashes.addReported(driver.map(BoardDriver::takeReadFiles).orElseGet(host.read::takeFiles));
    return new BoardRun.Suite(suite.folder(), suite.file(), hashes.byPath(), notes, tests);
  }

  private static String notForBoards(SuiteBuild build) {
    if (build.parts().stream().allMatch(SuiteBuild.Part::cpp)) {
      return "boards run only plain C suites, and this is C++";
    }
    return build.needsUnity() || !build.pkgConfig().isEmpty()
        ? "boards run only plain C suites; generate with --framework plain"
        : "the suite has no table of tests that a board can run; generate it again";
  }

  /** A Java suite, or one whose build is not known. */
  private BoardRun.Suite withoutBuild(DeliveredSuite suite, Hooks hooks) {
    Path file = out.resolve(suite.file());
    List<String> names = TestListing.in(List.of(file));
    List<TestOutcome> tests;
    if (!suite.isJava()) {
      String cause = "the results of its module are missing or damaged; run farkas check";
      tests = TestListing.all(names, Status.NOT_BUILT, cause);
    } else if (board.isPresent()) {
      tests =
          TestListing.all(
              names, Status.SKIPPED, "boards run only plain C suites, and this is Java");
    } else if (budget.cancelled()) {
      tests = TestListing.all(names, Status.NOT_RUN, BoardDriver.INTERRUPTED);
    } else {
      try {
        tests = hooks.java().apply(out.resolve(suite.folder()));
        if (tests.isEmpty()) {
          tests = TestListing.all(names, Status.NOT_RUN, "the suite has no tests that can run");
        }
      } catch (DiagnosticException e) {
        if (e.diagnostic().category() != Category.USER) {
          throw e;
        }
        tests = TestListing.all(names, Status.NOT_BUILT, e.diagnostic().toString());
      }
    }
    SourceHashes hashes = new SourceHashes(out);
    hashes.addOutline(suite);
    return new BoardRun.Suite(suite.folder(), suite.file(), hashes.byPath(), List.of(), tests);
  }
}
