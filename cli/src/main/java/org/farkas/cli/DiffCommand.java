package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.Versions;
import org.farkas.app.diff.c.ProjectDiff;
import org.farkas.app.jvm.JavaDiff;
import org.farkas.app.project.library.LibraryOptions;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Verdict;
import org.farkas.report.console.DiffText;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code farkas diff}. */
@Command(
    name = "diff",
    description = {
      "Compares each changed function with its old version: finds an input on which they differ, or"
          + " proves that they behave alike.",
      "It needs no suite, and changes no file of the project."
    },
    customSynopsis = "farkas diff [OPTION]... OLD [PATH] [-- CLANG-FLAG...]")
@NullMarked
final class DiffCommand extends Subcommand {
  /** The default for its results, within the usual output folder. */
  static final String FOLDER = "diff";

  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description = "A Git revision, or a folder. main... means the merge base with main.")
  String old = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PATH",
      description = "The project (default: .).")
  String path = ".";

  @Option(
      names = "--fail-on",
      paramLabel = "VERDICT",
      description =
          "open (default) exits with 1 unless all functions are the same; different lets open ones"
              + " pass.")
  String failOn = "open";

  @Option(
      names = "--function",
      paramLabel = "NAME",
      description = "Compare only this function or method (repeatable).")
  List<String> functions = new ArrayList<>();

  @Mixin
  CommandSpec options =
      OptionSpecs.of(
          List.of(
              Options.BUDGET,
              Options.TOTAL_BUDGET,
              Options.OUT,
              Options.INCLUDE,
              Options.EXCLUDE,
              Options.ALSO,
              Options.BUILD,
              Options.PRESET,
              Options.CMAKE_ARG,
              Options.CALLEES,
              Options.LIBRARY,
              Options.PRIVATE_ACCESS,
              Options.WRAP,
              Options.CLASS_PATH,
              Options.FRAMEWORK,
              Options.CONFIG,
              Options.SEED,
              Options.JOBS,
              Options.ALLOW_UNCONTAINED),
          Map.of(
              Options.LIBRARY,
              "Compare C and C++ through the public interface first (default: auto).",
              Options.BUDGET,
              "Time for the search of a changed function, and again for its proof (default: 5s)."
                  + " Unchanged callers get a fifth.",
              Options.TOTAL_BUDGET,
              "After this time, the remaining functions stay open (default: 10m, with a short time"
                  + " for unchanged callers).",
              Options.OUT,
              "Folder for diff.json, diff.md, diff.sarif, diff.html, tests and certificates"
                  + " (default: farkas-out/diff).",
              Options.JOBS,
              "Functions or classes to compare in parallel (default: all processors)."));

  DiffCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    if (!failOn.matches("open|different")) {
      throw Values.bad("--fail-on must be open or different, not '%s'".formatted(failOn), "");
    }
    FileArguments file = new FileArguments();
    file.file = path;
    if (!Files.exists(file.path())) {
      throw DiagnosticException.user("file-missing", "there is no file " + file.path(), "");
    }
    Outcome outcome = run(session, old, file, functions, OptionSpecs.given(options));
    DiffReport report = outcome.report;
    session.console().print("%sReport: %s\n".formatted(DiffText.of(report), outcome.page));
    boolean fails =
        report.count(Verdict.DIFFERENT) > 0
            || (failOn.equals("open") && report.count(Verdict.OPEN) > 0);
    return outcome.status.and(fails ? ExitStatus.OPEN : ExitStatus.DECIDED);
  }

  /** The verdicts, and the status of the errors on the way. */
  record Outcome(DiffReport report, ExitStatus status, Path page) {}

  static Outcome run(
      Session session, String old, FileArguments file, List<String> functions, Settings options) {
    Settings given =
        options.overriddenBy(new Settings(List.of(new Setting(Options.STRENGTHEN, "off"))));
    CodeUnderTest code = CodeUnderTest.of(file, given);
    if (!code.isJava()) {
      code.cOptions(session).check();
    } else if (!session.clangFlags().isEmpty()) {
      throw Values.bad(
          "flags after -- are for C, not for Java", "give libraries with --class-path");
    }
    Path usual = code.configuration().settings().get(Options.OUT);
    Path out = given.find(Options.OUT).orElse(usual.resolve(FOLDER));
    OutputFolders.openToCompare(out);
    Path root = ProjectSources.home(file.path());
    try (Versions versions = new Versions(old, root, ProjectFiles.real(out))) {
      if (versions.isOnOtherBranch) {
        session
            .console()
            .note(
                "%1$s has commits that HEAD lacks, so their changes appear in reverse; %1$s... compares with the merge base"
                    .formatted(old));
      }
      DiffJob job =
          new DiffJob(
              versions,
              root,
              ProjectFiles.real(out),
              functions,
              given,
              session.console(),
              session.budget());
      if (!job.changed.isEmpty()) {
        job.attempt(file.file, () -> compare(session, job, code));
      }
      DiffReport report = job.finish();
      return new Outcome(report, job.status(), out.resolve(DiffJob.PAGE));
    }
  }

  private static void compare(Session session, DiffJob job, CodeUnderTest code) {
    if (code.isJava()) {
      JavaDiff.run(job, code.javaInput(), code.configuration().settings());
      return;
    }
    CRunOptions run = code.cOptions(session);
    ProjectDiff.run(
        job,
        code.configuration()
            .settings()
            .filter(it -> it.isFromFile())
            .find(Options.OUT)
            .orElse(job.root.resolve(Settings.NONE.get(Options.OUT))),
        run.selection(),
        out ->
            new RunConfiguration(
                    code.configuration()
                        .given()
                        .overriddenBy(
                            new Settings(List.of(new Setting(Options.OUT, out.toString())))),
                    Settings.NONE,
                    Optional.empty())
                .projectOptions(run.criterion(), Optional.empty()),
        run::module,
        run.library().mode().compareTo(LibraryOptions.Mode.AUTO) >= 0);
  }
}
