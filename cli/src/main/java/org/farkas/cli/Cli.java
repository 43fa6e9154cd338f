package org.farkas.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.farkas.app.UnitEngine;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Platform;
import org.farkas.cli.options.GenerateHelp;
import org.farkas.cli.strategy.StrategyHelp;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.job.ExitStatus;
import org.farkas.job.Installation;
import org.farkas.job.Interruption;
import org.farkas.job.Suggestions;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputLock;
import org.farkas.report.console.Style;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParseResult;

/** Runs commands; knows nothing of the process it runs in, so that tests can call it. */
public final class Cli {
  private Cli() {}

  /** Runs a command; everything that goes wrong becomes one message and an exit status. */
  static ExitStatus run(
      List<String> given, TerminalConsole console, UnitEngine.Factory engines, Budget budget) {
    List<String> arguments = VerboseLog.without(given);
    try {
      if (arguments.equals(List.of("help", StrategyHelp.TOPIC))) {
        CommandLine generate =
            new CommandLine(new GenerateCommand(new Session(console, engines, budget, List.of())));
        console.print(StrategyHelp.text(generate.getCommandSpec(), helpStyle(console)));
        return ExitStatus.DECIDED;
      }
      int end = arguments.indexOf("--");
      List<String> own = end < 0 ? arguments : arguments.subList(0, end);
      List<String> clangFlags = end < 0 ? List.of() : arguments.subList(end + 1, arguments.size());
      OptionSources.screen(own);
      Session session =
          new Session(console, engines, budget, BuildFlags.normalize(clangFlags, Path.of("")));
      Optional<GenerateCommand.Line> plain = GenerateCommand.Line.plain(own);
      if (plain.isPresent()) {
        Platform.current().requireSupported();
        return plain.get().runWithStoredOptions(session);
      }
      return execute(session, asked(own));
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      if (Interruption.explains(e, budget)) {
        console.note(Interruption.WITHOUT_RESULT);
        return ExitStatus.INTERRUPTED;
      }
      ExitStatus status = console.failed("", e);
      return budget.cancelled() ? ExitStatus.INTERRUPTED : status;
    }
  }

  /** {@code help generate} means {@code generate --help}. */
  private static List<String> asked(List<String> arguments) {
    if (arguments.isEmpty() || !arguments.getFirst().equals("help")) {
      return arguments;
    }
    List<String> result = new ArrayList<>(arguments.subList(1, arguments.size()));
    result.add("--help");
    return result;
  }

  public static CommandLine program(Session session) {
    CommandLine program = new CommandLine(new FarkasCommand());
    program.addSubcommand(new GenerateCommand(session));
    program.addSubcommand(new CheckCommand(session));
    program.addSubcommand(new DiffCommand(session));
    program.addSubcommand(new ReachCommand(session));
    program.addSubcommand(new McpCommand(session));
    program.addSubcommand(new MeasureCommand(session));
    program.addSubcommand(new RunCommand(session));
    program.addSubcommand(new ListCommand(session));
    program.addSubcommand(new ReportCommand(session));
    program.addSubcommand(new ExplainCommand(session));
    program.addSubcommand(new ReplayCommand(session));
    program.addSubcommand(new CertifyCommand(session));
    program.addSubcommand(new MergeCommand(session));
    program.addSubcommand(new DoctorCommand(session));
    return program;
  }

  private static ExitStatus execute(Session session, List<String> arguments) {
    CommandLine program = program(session);
    program.setExpandAtFiles(false);
    program.setPosixClusteredShortOptionsAllowed(false);
    program.setUsageHelpWidth(helpStyle(session.console()).columns());
    try {
      ParseResult parsed = program.parseArgs(arguments.toArray(String[]::new));
      while (parsed.hasSubcommand()
          && !parsed.isUsageHelpRequested()
          && !parsed.isVersionHelpRequested()) {
        parsed = parsed.subcommand();
      }
      CommandLine chosen = parsed.commandSpec().commandLine();
      if (parsed.isUsageHelpRequested()) {
        session.console().print(help(chosen, arguments, helpStyle(session.console())));
        return ExitStatus.DECIDED;
      }
      if (parsed.isVersionHelpRequested()) {
        session.console().print("farkas " + Installation.version() + "\n");
        return ExitStatus.DECIDED;
      }
      Platform.current().requireSupported();
      return switch (chosen.getCommandSpec().userObject()) {
        case ReportCommand it ->
            onResults(session, chosen, it.results.folder, path -> it.results.folder = path);
        case ExplainCommand it ->
            onResults(session, chosen, it.results.folder, path -> it.results.folder = path);
        case RunCommand it -> onResults(session, chosen, it.folder, path -> it.folder = path);
        case CertifyCommand it -> onResults(session, chosen, it.folder, path -> it.folder = path);
        default -> call(chosen);
      };
    } catch (CommandLine.ParameterException e) {
      throw DiagnosticException.user("bad-option", message(e), advice(e));
    }
  }

  /**
   * Runs a command that reads results, which are first made if the folder lacks them.
   *
   * @param redirect gives the command the folder that it must use
   */
  private static ExitStatus onResults(
      Session session, CommandLine chosen, String folder, Consumer<String> redirect) {
    boolean current = !(chosen.getCommandSpec().userObject() instanceof CertifyCommand);
    return new OutputFolders(session)
        .reading(
            Values.path(folder),
            path -> {
              redirect.accept(path.toString());
              return CheckCommand.restore(session, path, current).and(call(chosen));
            });
  }

  private static ExitStatus call(CommandLine chosen) {
    return switch (chosen.getCommandSpec().userObject()) {
      case ReportCommand report ->
          OutputLock.holding(Values.path(report.results.folder), report::call);
      case RunCommand run -> OutputLock.holding(Values.path(run.folder), run::call);
      case Subcommand other -> other.call();
      case FarkasCommand none -> none.call();
      default -> throw new IllegalStateException("unknown command");
    };
  }

  private static Style helpStyle(TerminalConsole console) {
    return new Style(console.style().ansi(), Math.min(100, console.style().columns()));
  }

  private static String help(CommandLine command, List<String> arguments, Style style) {
    if (!(command.getCommandSpec().userObject() instanceof GenerateCommand)) {
      return command.getUsageMessage(style.ansi() ? Ansi.ON : Ansi.OFF);
    }
    return arguments.contains("-h")
        ? GenerateHelp.brief(command, style)
        : GenerateHelp.full(command, style);
  }

  private static String message(CommandLine.ParameterException e) {
    if (e instanceof CommandLine.UnmatchedArgumentException unmatched) {
      return "unknown option or extra argument: " + String.join(" ", unmatched.getUnmatched());
    }
    return e.getMessage().lines().findFirst().orElse("bad arguments");
  }

  private static String advice(CommandLine.ParameterException e) {
    String name = e.getCommandLine().getCommandSpec().qualifiedName();
    if (e instanceof CommandLine.UnmatchedArgumentException unmatched) {
      List<String> known =
          new ArrayList<>(e.getCommandLine().getCommandSpec().optionsMap().keySet());
      known.add(VerboseLog.OPTION);
      String typed = unmatched.getUnmatched().getFirst().replaceFirst("=.*", "");
      String[] synopsis = e.getCommandLine().getCommandSpec().usageMessage().customSynopsis();
      if (typed.equals("--out") && synopsis.length > 0) {
        return "the usage is: " + synopsis[0];
      }
      Optional<String> meant =
          Suggestions.nearest(typed, known)
              .filter(_ -> typed.startsWith("--") && !known.contains(typed));
      if (meant.isPresent()) {
        return "did you mean %s? Flags for clang go after --".formatted(meant.get());
      }
    }
    return "see " + name + " --help; flags for clang go after --";
  }
}
