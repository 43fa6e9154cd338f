package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.util.Optional;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.jvm.ClassJobs;
import org.farkas.app.jvm.JavaInput;
import org.farkas.app.jvm.JavaOptions;
import org.farkas.app.jvm.JavaProject;
import org.farkas.app.jvm.JavaSettings;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.console.ProjectSummary;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;

/** {@code farkas generate} for Java: runs a project or a single class. */
@NullMarked
final class JavaCommand {
  private final Session session;
  private final RunConfiguration configuration;
  private final JavaInput input;

  JavaCommand(Session session, CodeUnderTest code) {
    this.session = session;
    this.configuration = code.configuration();
    this.input = code.javaInput();
  }

  ExitStatus call() {
    if (!session.clangFlags().isEmpty()) {
      throw bad("flags after -- are for C, not for Java", "give libraries with --class-path");
    }
    return input.isProject() ? project() : oneClass();
  }

  private ExitStatus oneClass() {
    RunConfiguration own = configuration.ofOneFile();
    JavaOptions options = JavaSettings.options(own.settings());
    ProjectOptions project = own.unitOptions(options.criterion().name());
    TerminalConsole console = session.console();
    return console.unitsDone(
        ClassJobs.generate(
            input, filter(own.settings()), options, project, console, session.budget()));
  }

  private static FileFilter filter(Settings settings) {
    return new FileFilter(settings.all(Options.INCLUDE), settings.all(Options.EXCLUDE));
  }

  private ExitStatus project() {
    long startNanos = System.nanoTime();
    TerminalConsole console = session.console();
    Settings settings = configuration.settings();
    JavaOptions options = JavaSettings.options(settings);
    // Tasks get the options of farkas.yaml as arguments, so they need not read it.
    RunConfiguration forTasks = new RunConfiguration(settings, Settings.NONE, Optional.empty());
    ProjectJob.Outcome outcome =
        JavaProject.run(
            input,
            filter(settings),
            options,
            configuration.projectOptions(
                options.criterion().name(), SparkArguments.cluster(forTasks, console)),
            console,
            session.budget());
    console.print(
        ProjectSummary.ofJava(
            outcome.report(), (System.nanoTime() - startNanos) / 1_000_000, console.style()));
    console.print(
        "\nSuites: %s\nAll results: %s\n"
            .formatted(
                options.out().resolve("*/tests"), options.out().resolve(ProjectJson.FILE_NAME)));
    return outcome.status();
  }
}
