package org.farkas.app.qualify;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.farkas.report.Qualification;
import org.farkas.report.Qualification.Check;
import org.farkas.report.Qualification.Result;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;

/** Compares the run of the programs' suites with its known outcome. */
@NullMarked
final class RunChecks {
  static final String CONTROLS = "negative controls";

  /** By function of {@code controls.c}, how its broken tests may end. */
  private static final Map<String, List<Status>> BROKEN =
      new TreeMap<>(
          Map.of(
              "wrong_result", List.of(Status.DIFFERENT),
              "wrong_output", List.of(Status.DIFFERENT),
              "wrong_call", List.of(Status.DIFFERENT),
              "trapping", List.of(Status.FAULT, Status.DIFFERENT, Status.TIMEOUT),
              "hanging", List.of(Status.TIMEOUT),
              "unchanged", List.of(Status.PASSED)));

  private final BoardRun run;
  private final Optional<BoardTrace> trace;
  private final boolean proves;
  private final List<Check> checks = new ArrayList<>();

  /**
   * Takes what {@code farkas run} stored.
   *
   * @param proves whether Farkas makes proofs for the board
   */
  RunChecks(BoardRun run, Optional<BoardTrace> trace, boolean proves) {
    this.run = run;
    this.trace = trace;
    this.proves = proves;
  }

  /** The checks of a program. */
  List<Check> of(GeneratedTests delivered) {
    checks.clear();
    KnownProgram program = delivered.program();
    long generated = delivered.count();
    List<TestOutcome> tests = delivered.outcomes(run);
    switch (program.module()) {
      case KnownProgram.CONTROLS ->
          BROKEN.forEach((name, ends) -> addControl(name, ends, delivered));
      case KnownProgram.MODEL -> {
        checks.add(
            Check.of(
                Qualification.DATA_MODEL, "tests of model.c", "" + generated, "" + tests.size()));
        tests.forEach(this::addModel);
      }
      case KnownProgram.BOARD -> {
        addTests(program, generated, tests);
        addOtherPath(program);
      }
      default -> {
        addTests(program, generated, tests);
        if (!run.board().equals(BoardRun.HOST)) {
          addCoverage(program);
        }
      }
    }
    return List.copyOf(checks);
  }

  private void addTests(KnownProgram program, long generated, List<TestOutcome> tests) {
    String firstFailure =
        tests.stream()
            .filter(test -> !test.passed())
            .map(test -> "; " + test.title() + ": " + describe(test))
            .findFirst()
            .orElse("");
    checks.add(
        Check.of(
            "tests",
            "the tests of " + program.file(),
            generated + " pass",
            tests.stream().filter(TestOutcome::passed).count() + " pass" + firstFailure));
  }

  /** Another data model does no harm if Farkas knows it, and so makes no proofs. */
  private void addModel(TestOutcome test) {
    Result result =
        test.passed()
            ? Result.PASSED
            : !proves && test.status() == Status.DIFFERENT ? Result.NOT_APPLICABLE : Result.FAILED;
    checks.add(new Check(Qualification.DATA_MODEL, test.title(), "passed", describe(test), result));
  }

  private void addControl(String function, List<Status> ends, GeneratedTests delivered) {
    Set<String> titles = delivered.titlesOf(function);
    List<TestOutcome> tests =
        delivered.outcomes(run).stream().filter(it -> titles.contains(it.title())).toList();
    Optional<TestOutcome> wrong =
        tests.stream().filter(it -> !ends.contains(it.status())).findFirst();
    checks.add(
        new Check(
            CONTROLS,
            "controls.c: " + function,
            ends.stream().map(Status::label).collect(Collectors.joining(" or ")),
            wrong.or(() -> tests.stream().findFirst()).map(RunChecks::describe).orElse("no test"),
            !tests.isEmpty() && wrong.isEmpty() ? Result.PASSED : Result.FAILED));
  }

  private void addCoverage(KnownProgram program) {
    List<BoardTrace.Target> targets = targets(program);
    String actual =
        targets.stream()
            .filter(
                each ->
                    each.required()
                        ? each.status() != BoardTrace.Status.CONFIRMED
                        : each.status() == BoardTrace.Status.CONFIRMED
                            || each.status() == BoardTrace.Status.CONTRADICTED)
            .map(each -> "%s is %s: %s".formatted(each.title(), label(each), each.reason()))
            .findFirst()
            .orElse(targets.isEmpty() ? "not measured" : "as on the host");
    checks.add(Check.of("coverage on the board", program.file(), "as on the host", actual));
  }

  private void addOtherPath(KnownProgram program) {
    Map<String, String> byOutcome = new HashMap<>();
    targets(program).forEach(each -> byOutcome.put(each.outcome(), label(each)));
    checks.add(
        Check.of(
            CONTROLS,
            "board.c: an outcome that only the host takes",
            "not confirmed",
            byOutcome.getOrDefault("false", "not measured")));
    if (proves) {
      checks.add(
          Check.of(
              CONTROLS,
              "board.c: an infeasible outcome that the board takes",
              "contradicted",
              byOutcome.getOrDefault("true", "not measured")));
    }
  }

  private List<BoardTrace.Target> targets(KnownProgram program) {
    return trace.stream()
        .flatMap(each -> each.suites().stream())
        .filter(suite -> suite.folder().equals(program.folder()))
        .flatMap(suite -> suite.targets().stream())
        .toList();
  }

  private static String label(BoardTrace.Target target) {
    return target.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static String describe(TestOutcome test) {
    String detail =
        test.differences().stream()
            .map(it -> "%s: expected %s, got %s".formatted(it.what(), it.expected(), it.actual()))
            .findFirst()
            .orElse(test.cause());
    return test.status().label() + (detail.isEmpty() ? "" : " (" + detail + ")");
  }
}
