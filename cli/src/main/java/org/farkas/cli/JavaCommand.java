package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.jvm.JavaInput;
import org.farkas.app.jvm.JavaJob;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.ProjectJob;
import org.farkas.report.console.ProjectSummary;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;

/** {@code farkas generate} for Java. */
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
    long startNanos = System.nanoTime();
    TerminalConsole console = session.console();
    Settings settings = configuration.settings();
    // Tasks get the options of farkas.yaml as arguments, so they need not read it.
    RunConfiguration forTasks = new RunConfiguration(settings, Settings.NONE, Optional.empty());
    Optional<Supplier<Cluster>> cluster = SparkArguments.cluster(forTasks, console);
    console.listAllFindings(settings.get(Options.ALL_FINDINGS));
    JavaJob.Result result =
        JavaJob.generate(input, configuration, cluster, console, session.budget());
    if (result.detailed()) {
      console.print(ProjectSummary.afterDetails(result.outcome().report(), console.style()));
      if (!settings.get(Options.INSTALL) && input.path().flatMap(BuildTool::of).isPresent()) {
        console.print("\nTo run the tests in your build, repeat the command with --install.\n");
      }
    } else {
      printSummary(result.outcome(), settings.get(Options.OUT), startNanos);
    }
    console.print(result.installation());
    return result.status();
  }

  private void printSummary(ProjectJob.Outcome outcome, Path out, long startNanos) {
    TerminalConsole console = session.console();
    console.print(
        ProjectSummary.ofJava(
            outcome.report(),
            out,
            (System.nanoTime() - startNanos) / 1_000_000,
            configuration.settings().get(Options.ALL_FINDINGS),
            console.style()));
    String suites =
        outcome.report().onlyMeasured() ? "" : "Suites: %s\n".formatted(out.resolve("*/tests"));
    console.print("\n%sAll results: %s\n".formatted(suites, out.resolve(ProjectJson.FILE_NAME)));
  }
}
