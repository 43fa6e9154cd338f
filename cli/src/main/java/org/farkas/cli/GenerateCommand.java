package org.farkas.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.app.committed.StoredOptions;
import org.farkas.app.report.FormatArguments;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.output.OutputLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** {@code farkas generate}. */
@Command(
    name = "generate",
    description = {
      "Generates tests for C, C++ and Java code, and proves which coverage targets no test can"
          + " reach.",
      "C and C++: PATH is a file, a folder or a compile_commands.json. Each file gets one suite.",
      "Java: PATH is a source file, a jar, a folder or a Maven or Gradle project.",
      "Everything after -- goes to clang, such as -Iinclude or -DNDEBUG."
    },
    customSynopsis = "farkas generate [OPTION]... PATH [-- CLANG-FLAG...]")
final class GenerateCommand extends Subcommand {

  @Mixin FileArguments file = new FileArguments();

  @Mixin CommandSpec options = OptionSpecs.of(Options.declared());

  GenerateCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    return new Line(file, OptionSpecs.given(options)).runWithStoredOptions(session);
  }

  /** A command line that has been read. */
  record Line(FileArguments file, Settings given) {
    /** Reads a whole command line, if it is a {@linkplain OptionSpecs#plain plain} generate. */
    static Optional<Line> plain(List<String> arguments) {
      if (arguments.isEmpty() || !arguments.getFirst().equals("generate")) {
        return Optional.empty();
      }
      List<String> paths = new ArrayList<>();
      Optional<Settings> given =
          OptionSpecs.plain(Options.declared(), arguments.subList(1, arguments.size()), paths);
      FileArguments file = new FileArguments();
      file.file = paths.isEmpty() ? null : paths.getFirst();
      return given.filter(_ -> paths.size() <= 1).map(each -> new Line(file, each));
    }

    /** Also applies the options that earlier runs have stored. */
    ExitStatus runWithStoredOptions(Session session) {
      CodeUnderTest typed = CodeUnderTest.of(file, given);
      new OutputFolders(session).openToGenerate(typed.configuration().settings().get(Options.OUT));
      Path path = typed.path().orElse(Path.of(""));
      Optional<StoredOptions> found = StoredOptions.of(typed.configuration().settings(), path);
      if (found.isEmpty()) {
        return run(session, typed);
      }
      StoredOptions stored = found.get();
      CodeUnderTest code = CodeUnderTest.of(file, stored.under(given, path, typed.language()));
      stored.requireUsable(code.configuration().settings(), path);
      List<String> flags = code.isJava() ? List.of() : StoredFlags.unlessGiven(stored, session);
      stored.announce(given, code.configuration(), flags, session.console()::note);
      StoredFlags.noteReplaced(stored, session);
      return run(session.withDefaultFlags(flags), code.with(stored));
    }

    /** Runs a line that already has the stored options, apart from those of single functions. */
    ExitStatus run(Session session) {
      CodeUnderTest code = CodeUnderTest.of(file, given);
      return run(
          session,
          StoredOptions.of(code.configuration().settings(), code.path().orElse(Path.of("")))
              .map(code::with)
              .orElse(code));
    }

    private static ExitStatus run(Session session, CodeUnderTest code) {
      return new OutputFolders(session).readingInputs(code, it -> runLocked(session, it));
    }

    private static ExitStatus runLocked(Session session, CodeUnderTest code) {
      TerminalConsole console = session.console();
      code.configuration()
          .file()
          .ifPresent(each -> console.note("using the options in " + each.file()));
      Settings settings = code.configuration().settings();
      return OutputLock.holding(
          settings.get(Options.OUT),
          () ->
              FormatArguments.after(
                  () -> generate(session, code),
                  settings,
                  settings.get(Options.ONLY_CHECK) || !code.isFiltered(session),
                  ResultArguments.languages(session, true),
                  console,
                  console::print));
    }

    private static ExitStatus generate(Session session, CodeUnderTest code) {
      return code.isJava()
          ? new JavaCommand(session, code).call()
          : new ProjectCommand(
                  session, code.cOptions(session).withTestCompEntry().withoutProjectKeys())
              .call();
    }
  }
}
