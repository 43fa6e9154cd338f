package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.farkas.app.committed.StoredOptions;
import org.farkas.app.questions.Jobs;
import org.farkas.app.questions.OpenProject;
import org.farkas.app.report.ReportJob;
import org.farkas.app.run.SuiteKills;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.model.Mutant;
import org.farkas.report.DiffReport;
import org.jspecify.annotations.NullMarked;

/**
 * The commands for the questions about a project.
 *
 * @param given the options that the user has given for all questions
 */
@NullMarked
record QuietJobs(Session session, FileArguments project, Settings given) implements Jobs {
  /** The options of {@code farkas mcp} and {@code farkas reach}. */
  static final List<Option<?>> OPTIONS =
      List.of(
          Options.OUT,
          Options.BUILD,
          Options.PRESET,
          Options.CMAKE_ARG,
          Options.CLASS_PATH,
          Options.CONFIG,
          Options.JOBS);

  /** A relative output folder starts at the project, because editors choose any working folder. */
  static QuietJobs of(Session session, String folder, Settings given) {
    FileArguments project = new FileArguments();
    project.file = folder;
    if (!Files.isDirectory(project.path())) {
      throw DiagnosticException.user(
          "file-missing", "there is no folder " + folder, "name the root of the project");
    }
    Settings all = CodeUnderTest.of(project, given).configuration().settings();
    Path out = all.find(Options.OUT).orElse(project.path().resolve(all.get(Options.OUT)));
    return new QuietJobs(session, project, given.overriddenBy(in(out)));
  }

  private static Settings in(Path out) {
    return new Settings(List.of(new Setting(Options.OUT, out.toString())));
  }

  OpenProject open() {
    CodeUnderTest code = CodeUnderTest.of(project, given);
    return new OpenProject(project.path(), code.isJava(), code.configuration().settings());
  }

  /** The same for one question, which can be cancelled and says what it is doing. */
  QuietJobs within(Budget budget, Consumer<String> statuses) {
    return new QuietJobs(
        new Session(
            TerminalConsole.silent(statuses), session.engines(), budget, session.clangFlags()),
        project,
        given);
  }

  @Override
  public void run(Path out, Settings settings) {
    List<String> flags =
        StoredOptions.of(in(out), project.path())
            .map(it -> StoredFlags.unlessGiven(it, session))
            .orElse(List.of());
    ExitStatus status =
        new GenerateCommand.Line(project, settings.overriddenBy(given).overriddenBy(in(out)))
            .run(session.withDefaultFlags(flags));
    requireNoInterrupt();
    if (status.compareTo(ExitStatus.OPEN) > 0) {
      throw new DiagnosticException(session.console().firstError().orElseThrow());
    }
  }

  private void requireNoInterrupt() {
    if (session.budget().cancelled()) {
      throw new CancellationException();
    }
  }

  @Override
  public void read(Path out, Consumer<Path> reader) {
    new OutputFolders(session)
        .reading(
            out,
            it -> {
              reader.accept(it);
              return it;
            });
  }

  @Override
  public ReportJob reports(Path out) {
    return new ReportJob(
        out, Optional.empty(), ResultArguments.languages(session, true), session.console());
  }

  @Override
  public List<Mutant> kills(Path out, String suite, Path file, Predicate<Mutant> wanted) {
    session.console().status(suite, "running " + suite + " on mutants");
    List<Mutant> killed = SuiteKills.of(out, suite, file, wanted, session.budget());
    requireNoInterrupt();
    return killed;
  }

  @Override
  public DiffReport diff(String old, List<String> functions, Path out, Settings settings) {
    DiffReport report =
        DiffCommand.run(
                session,
                old,
                project,
                functions,
                given.overriddenBy(settings).overriddenBy(in(out)))
            .report();
    requireNoInterrupt();
    return report;
  }
}
