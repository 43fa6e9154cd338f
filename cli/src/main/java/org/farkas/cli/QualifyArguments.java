package org.farkas.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.board.Boards;
import org.farkas.app.certify.CertifyOptions;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.qualify.QualifyJob;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.Interruption;
import org.farkas.job.board.Board;
import org.farkas.job.board.StoredRuns;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.BoardRun;
import org.farkas.report.Qualification;
import org.farkas.report.console.QualificationText;
import org.farkas.report.console.Style;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code farkas doctor --qualify}, and the commands that it runs with them. */
@NullMarked
final class QualifyArguments {
  /** One test hangs on purpose, so the default of {@code farkas run} would be too long. */
  private static final long TIMEOUT_MILLIS = 5_000;

  private static final long CERTIFY_MILLIS = 30_000;

  @Option(
      names = "--board",
      paramLabel = "NAME",
      description = "Run the programs on a board of farkas run instead of this machine.")
  Optional<String> boardName = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Time limit for one test (default: 5s, or the 'timeout' of your own board).")
  Optional<Long> timeoutMillis = Optional.empty();

  @Mixin
  CommandSpec options =
      OptionSpecs.of(List.of(Options.OUT, Options.CONFIG, Options.ALLOW_UNCONTAINED));

  /** A command has failed, and its error was printed. */
  private static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final ExitStatus status;

    Stopped(ExitStatus status) {
      this.status = status;
    }
  }

  ExitStatus qualify(Session session) {
    Settings given = OptionSpecs.given(options);
    Optional<ConfigurationFile> file = RunCommand.configuration(given, given.get(Options.OUT));
    Optional<Board> board = boardName.map(name -> Boards.named(name, file));
    board
        .flatMap(Boards::missing)
        .ifPresent(
            problem -> {
              throw new DiagnosticException(problem);
            });
    Path path =
        RunConfiguration.of(org.farkas.job.options.Option.Language.C, given, file)
            .settings()
            .get(Options.OUT);
    OutputFolder out = new OutputFolder(path, "", true);
    out.check();

    List<String> common =
        given.get(Options.ALLOW_UNCONTAINED) ? List.of("--allow-uncontained") : List.of();
    List<String> run = new ArrayList<>(common);
    boardName.ifPresent(name -> run.add("--board=" + name));
    run.add("--config=" + file.map(each -> each.file().toString()).orElse("none"));
    timeoutMillis
        .or(() -> Optional.of(TIMEOUT_MILLIS).filter(_ -> board.map(Board::builtIn).orElse(true)))
        .ifPresent(millis -> run.add("--timeout=" + millis + "ms"));
    try {
      Commands commands = new Commands(session, common, run, boardName.orElse(BoardRun.HOST));
      Qualification result =
          new QualifyJob(commands, board, session.clangFlags(), session.console()).run();
      String stored = Qualification.path(result.board());
      out.store(OutputFile.text(stored, RecordJson.write(result), false));
      session
          .console()
          .print(QualificationText.of(result) + "All checks: " + path.resolve(stored) + "\n");
      return result.passed() ? ExitStatus.DECIDED : ExitStatus.OPEN;
    } catch (Stopped e) {
      return e.status;
    }
  }

  /** Runs the commands in this process, without their output. */
  private record Commands(
      Session session, List<String> generateOptions, List<String> runOptions, String board)
      implements QualifyJob.Commands {
    @Override
    public void generate(Path project, Path out, List<String> flags) {
      execute(
          List.of("generate", project.toString(), "--out=" + out, "--format=none"),
          Stream.of(generateOptions, List.of("--"), flags).flatMap(List::stream).toList());
    }

    @Override
    public CertifyResult certify(Path results) {
      CertifyResult result =
          Certification.run(
              new CertifyOptions(results, Optional.empty(), Optional.empty(), CERTIFY_MILLIS, true),
              new Session(
                  quiet(new StringWriter(), List.of()),
                  session.engines(),
                  session.budget(),
                  List.of()));
      stopIfInterrupted();
      return result;
    }

    @Override
    public BoardRun run(Path out) {
      execute(List.of("run", out.toString()), runOptions);
      return StoredRuns.read(out, board).orElseThrow();
    }

    private void execute(List<String> command, List<String> options) {
      List<String> arguments = Stream.concat(command.stream(), options.stream()).toList();
      StringWriter errors = new StringWriter();
      ExitStatus status =
          Cli.run(arguments, quiet(errors, arguments), session.engines(), session.budget());
      stopIfInterrupted();
      if (status != ExitStatus.DECIDED && status != ExitStatus.OPEN) {
        session
            .console()
            .note(
                "the self-check stopped, because farkas %s failed:\n%s"
                    .formatted(command.getFirst(), errors.toString().strip()));
        throw new Stopped(status);
      }
    }

    private void stopIfInterrupted() {
      if (session.budget().cancelled()) {
        session.console().note(Interruption.WITHOUT_RESULT);
        throw new Stopped(ExitStatus.INTERRUPTED);
      }
    }

    private static TerminalConsole quiet(StringWriter errors, List<String> arguments) {
      return new TerminalConsole(
          new PrintWriter(Writer.nullWriter()), new PrintWriter(errors), Style.PLAIN, arguments);
    }
  }
}
