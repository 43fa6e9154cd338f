package org.farkas.cli.boards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.app.board.Boards;
import org.farkas.cli.CommandLineFixture;
import org.farkas.job.board.StoredRuns;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome;

/** Generates suites, changes their source, and runs them. */
abstract class RunFixture extends CommandLineFixture {
  /** Generates a project of one file, or with options its functions, for the target of a board. */
  void generateFor(String board, String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--format", "none", "--"));
    all.addAll(Boards.named(board, Optional.empty()).targetFlags());
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isZero();
  }

  int run(String... options) {
    List<String> arguments = new ArrayList<>(List.of("run", results().toString(), "--no-coverage"));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  BoardRun stored(String board) {
    return StoredRuns.read(results(), board).orElseThrow(() -> new AssertionError(said()));
  }

  /** The stored outcomes of a function's tests; there must be some. */
  List<TestOutcome> testsOf(String board, String function) {
    List<TestOutcome> tests =
        stored(board).tests().stream().filter(test -> test.title().contains(function)).toList();
    assertThat(tests).as(said()).isNotEmpty();
    return tests;
  }
}
