package org.farkas.app.coverage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.board.BoardDriver;
import org.farkas.base.Budget;
import org.farkas.frontend.clang.suite.MarkedSuite;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.BoardTrace;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/** Runs the instrumented build of one suite on a board and on the host, and compares the two. */
@NullMarked
final class SuiteMeter {
  /** The runner for all tests, and one that allows for the slower instrumented code. */
  record Runners(BoardDriver usual, BoardDriver patient) {}

  /**
   * A suite that runs the measured source.
   *
   * @param tests its absolute folder
   * @param part the index of the one that includes the source
   * @param offset what is added to the numbers of its tests; see {@link BoardTrace#LIBRARY}
   */
  record Subject(Path tests, SuiteBuild build, int part, int offset, List<TestOutcome> outcomes) {
    TestOutcome numbered(TestOutcome test) {
      return new TestOutcome(
          offset + test.number(), test.title(), test.status(), test.cause(), test.differences());
    }
  }

  private final Runners runners;
  private final Subject subject;
  private final Reference reference;
  private final MarkedSuite marked;
  private final TargetVerdicts verdicts;
  private final Budget budget;

  final List<BoardTrace.PathDifference> differences = new ArrayList<>();

  /** By reason, the numbers of the tests whose paths are not compared. */
  private final SequencedMap<String, List<String>> notCompared = new LinkedHashMap<>();

  private final Map<Integer, BoardPath> paths = new HashMap<>();

  /**
   * Prepares the runs.
   *
   * @param verdicts gets all runs
   */
  SuiteMeter(
      Runners runners,
      Subject subject,
      Reference reference,
      MarkedSuite marked,
      TargetVerdicts verdicts,
      Budget budget) {
    this.runners = runners;
    this.subject = subject;
    this.reference = reference;
    this.marked = marked;
    this.verdicts = verdicts;
    this.budget = budget;
  }

  static boolean hasRun(TestOutcome test) {
    return switch (test.status()) {
      case PASSED, DIFFERENT, FAULT, TIMEOUT -> true;
      case SKIPPED, NOT_BUILT, NOT_RUN -> false;
    };
  }

  /** Traces the tests that have run without instrumentation. */
  void runOnBoard(List<TestOutcome> outcomes) {
    Map<Integer, BoardDriver.TestRun> runs = new HashMap<>();
    runs.putAll(
        run(
            runners.patient(),
            BoardPath.Window.START,
            numbers(outcomes, TestOutcome.Status.PASSED, TestOutcome.Status.DIFFERENT)));
    runs.putAll(
        run(
            runners.usual(),
            BoardPath.Window.UNBUFFERED,
            numbers(outcomes, TestOutcome.Status.FAULT, TestOutcome.Status.TIMEOUT)));
    for (TestOutcome plain : outcomes) {
      BoardDriver.TestRun run = runs.get(plain.number());
      BoardPath path = BoardPath.read(run == null ? List.of() : run.records());
      if (run != null && run.outcome().status() == plain.status()) {
        paths.put(plain.number(), path);
      } else if (hasRun(plain)) {
        note(plain, "it ends in another way with instrumentation");
      }
      verdicts.addBoardRun(subject.numbered(plain), run == null ? plain : run.outcome(), path);
    }
  }

  private static Set<Integer> numbers(List<TestOutcome> outcomes, TestOutcome.Status... wanted) {
    return outcomes.stream()
        .filter(each -> List.of(wanted).contains(each.status()))
        .map(TestOutcome::number)
        .collect(Collectors.toSet());
  }

  private Map<Integer, BoardDriver.TestRun> run(
      BoardDriver runner, BoardPath.Window window, Set<Integer> only) {
    if (only.isEmpty() || budget.cancelled()) {
      return Map.of();
    }
    Path runtime = marked.file().resolveSibling("farkas_trace.c");
    try {
      Files.writeString(runtime, window.source());
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(runtime, e);
    }
    SuiteBuild variant =
        subject
            .build
            .forBoard()
            .withPart(subject.part, marked.file())
            .plus(
                new SuiteBuild.Part(runtime.toString(), List.of()),
                List.of("-w", "-iquote", subject.tests.toString()));
    return runner.run(subject.tests, variant, only::contains).stream()
        .collect(Collectors.toMap(each -> each.outcome().number(), each -> each));
  }

  /**
   * Runs the tests on the host, and compares their paths.
   *
   * @param hostSlots those that the host's build can pass
   */
  void compare(List<TestOutcome> outcomes, HostPaths host, BitSet hostSlots) throws IOException {
    BitSet onlyBoard = (BitSet) marked.slots().clone();
    onlyBoard.andNot(hostSlots);
    for (TestOutcome test : outcomes) {
      if (budget.cancelled()) {
        return;
      }
      int[] steps = host.path(test.number());
      verdicts.addHostRun(subject.offset + test.number(), slots(steps));
      BoardPath board = paths.get(test.number());
      if (board != null && board.slots().intersects(onlyBoard)) {
        note(test, "the host's compiler sees other code on it");
      } else if (board != null) {
        compare(test, steps, board, host);
      }
    }
  }

  private void compare(TestOutcome test, int[] steps, BoardPath board, HostPaths host)
      throws IOException {
    boolean cut = steps.length == HostPaths.MAX_STEPS;
    int[] comparable = Arrays.stream(steps).filter(marked.slots()::get).toArray();
    switch (new PathComparison(comparable, cut, window -> rerun(test, window)).compare(board)) {
      case PathComparison.Same _ -> {
        if (board.end().isEmpty()) {
          note(test, "its trace is incomplete");
        }
      }
      case PathComparison.NotLocated _ ->
          note(test, "it differs from the host's, but further runs did not show where");
      case PathComparison.Differs differs -> {
        // A timer ends a test of an idle loop, so the length of its path means nothing.
        boolean timed =
            differs.isOnlyLength() && (cut || host.path(test.number()).length != steps.length);
        if (!timed) {
          differences.add(
              reference.describe(subject.numbered(test), differs, isReordered(comparable, board)));
        }
      }
    }
  }

  private static boolean isReordered(int[] host, BoardPath board) {
    return board.end().filter(end -> end.steps() == host.length).isPresent()
        && board.slots().equals(slots(host));
  }

  private static BitSet slots(int[] steps) {
    BitSet slots = new BitSet();
    Arrays.stream(steps).forEach(slots::set);
    return slots;
  }

  private void note(TestOutcome test, String reason) {
    notCompared
        .computeIfAbsent(reason, _ -> new ArrayList<>())
        .add(BoardTrace.testName(subject.offset + test.number()));
  }

  Stream<String> notes() {
    return notCompared.entrySet().stream()
        .map(
            each ->
                "the path of test %s is not fully compared: %s"
                    .formatted(String.join(", ", each.getValue()), each.getKey()));
  }

  private BoardPath rerun(TestOutcome test, BoardPath.Window window) {
    return BoardPath.read(
        run(runners.patient(), window, Set.of(test.number())).values().stream()
            .flatMap(each -> each.records().stream())
            .toList());
  }
}
