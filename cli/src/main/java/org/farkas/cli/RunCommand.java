package org.farkas.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.board.Boards;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.coverage.BoardMeter;
import org.farkas.app.jvm.ClassReplay;
import org.farkas.app.project.build.BoardFiles;
import org.farkas.app.report.ReportJob;
import org.farkas.app.run.RunJob;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.criteria.Contradiction;
import org.farkas.job.ExitStatus;
import org.farkas.job.board.Board;
import org.farkas.job.board.StoredRuns;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.farkas.report.console.BoardTraceText;
import org.farkas.report.console.RunText;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code farkas run}. */
@Command(
    name = "run",
    description =
        "Builds and runs the generated suites on this machine or on a board, and exits with 0 only"
            + " if every test ran and passed.",
    customSynopsis = "farkas run [OPTION]... [OUT]")
@NullMarked
final class RunCommand extends Subcommand {

  @Parameters(
      paramLabel = "OUT",
      defaultValue = "farkas-out",
      description = "The folder that generate wrote (default: farkas-out).")
  String folder = "";

  @Option(
      names = "--board",
      paramLabel = "NAME",
      description =
          "Run plain C suites on a board: cortex-m3, riscv32, avr, or one under 'boards:' in"
              + " farkas.yaml.")
  Optional<String> boardName = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "Time limit for one C or C++ test (default: 60s on this machine, 10s on a built-in board,"
              + " the 'timeout' of your own).")
  Optional<Long> timeoutMillis = Optional.empty();

  @Option(
      names = "--no-coverage",
      description = "Do not measure coverage on the board, which builds and runs each suite again.")
  boolean noCoverage;

  @Mixin CommandSpec options = OptionSpecs.of(List.of(Options.CONFIG, Options.ALLOW_UNCONTAINED));

  RunCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    if (!session.clangFlags().isEmpty()) {
      throw DiagnosticException.user(
          "bad-option",
          "run takes no compiler flags",
          "give them to farkas generate, or put them in the build command of a board");
    }
    Path out = Values.path(folder);
    Settings given = OptionSpecs.given(options);
    Optional<Board> board =
        boardName
            .map(name -> Boards.named(name, configuration(given, out)))
            .map(it -> timeoutMillis.map(it::withTimeoutMillis).orElse(it));
    TerminalConsole console = session.console();
    BoardRun run;
    try (ClassReplay java = new ClassReplay(given.get(Options.ALLOW_UNCONTAINED), console::note)) {
      run =
          new RunJob(out, board, console, session.budget())
              .run(
                  new RunJob.Hooks(
                      timeoutMillis, java::outcomes, suite -> console.print(RunText.of(suite))));
    }
    board.ifPresent(_ -> BoardFiles.restore(out));
    console.print("\n" + RunText.summary(run));
    boolean contradicted = board.isPresent() && !noCoverage && measure(out, board.get(), run);
    ExitStatus status = run.passed() && !contradicted ? ExitStatus.DECIDED : ExitStatus.OPEN;
    console.print("All results: " + out.resolve(StoredRuns.path(run.board())) + "\n");
    if (board.isPresent()) {
      new ReportJob(out, Optional.empty(), ResultArguments.languages(session, false), console)
          .update(Set.of(), /* byDefault= */ true, /* allFindings= */ false)
          .forEach(file -> console.print("Report: " + file + "\n"));
    }
    return session.budget().cancelled() ? ExitStatus.INTERRUPTED : status;
  }

  /** Returns whether the board reaches a target that is proved infeasible. */
  private boolean measure(Path out, Board board, BoardRun run) {
    TerminalConsole console = session.console();
    Optional<BoardTrace> trace = BoardMeter.measure(out, board, run, console, session.budget());
    trace.ifPresent(each -> console.print(BoardTraceText.of(each, console.style())));
    boolean contradicts = trace.filter(BoardTrace::contradicts).isPresent();
    if (contradicts) {
      console.note(
          "the board %s reaches a target that is proved infeasible [%s]; reports show it as open"
              .formatted(board.name(), Contradiction.CODE));
    }
    return contradicts;
  }

  /** The file of the working folder, or else the nearest one above the output folder. */
  static Optional<ConfigurationFile> configuration(Settings given, Path out) {
    return OptionSources.configuration(given, Path.of("."), Optional.empty())
        .or(
            () ->
                OptionSources.configuration(
                    given, out.resolveSibling(ConfigurationFile.NAME), Optional.empty()));
  }
}
