package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.c.WarmUp;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.delivery.StoredSeeds;
import org.farkas.app.project.CProject;
import org.farkas.app.project.library.LibraryOptions;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Shell;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.console.ProjectSummary;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;

/** {@code farkas generate} for C and C++. */
@NullMarked
record ProjectCommand(Session session, CRunOptions options) {
  ExitStatus call() {
    String callees = options.configuration().given().get(Options.CALLEES);
    if (options.isSourceFile() && Set.of("auto", "real").contains(callees)) {
      session
          .console()
          .note(
              "--callees "
                  + callees
                  + " finds no other file to link: name the folder instead of the file, or use"
                  + " --with");
    }
    return options.choosesFunctions() ? WarmUp.during(this::project) : project();
  }

  /** Refuses bad options before a module is searched, so that its stored suite is kept. */
  private static void check(Settings settings) {
    if (settings.has(Options.SPARK)) {
      checkSpark(settings);
    }
    settings
        .find(Options.SEEDS)
        .filter(each -> !each.isEmpty())
        .map(Values::path)
        .ifPresent(StoredSeeds::check);
  }

  private static void checkSpark(Settings settings) {
    if (settings.has(Options.SEEDS)) {
      throw bad("--seeds cannot be used with --spark", "take the seeds over in a local run first");
    }
    for (Option<?> option : List.of(Options.SAMPLES, Options.EXPORT_LP)) {
      if (settings.has(option)) {
        throw bad(option + " cannot be used with --spark", "remove one of the options");
      }
    }
  }

  private ModuleOptions module(Path file) {
    FileSettings settings = FileSettings.of(options.configuration(), file);
    check(settings.general());
    settings.byFunction().values().forEach(ProjectCommand::check);
    return options.module(file);
  }

  private ExitStatus project() {
    long startNanos = System.nanoTime();
    options.check();
    LibraryOptions library = options.library();
    if (!Files.exists(options.path())) {
      throw DiagnosticException.user("file-missing", "there is no file " + options.path(), "");
    }
    RunConfiguration configuration = options.configuration();
    check(configuration.settings());
    TerminalConsole console = session.console();
    if (!options.path().isAbsolute()) {
      console.showRelative(ProjectSources.home(options.path()));
    }
    CommittedFolder committed = new CommittedFolder(configuration.settings().get(Options.OUT));
    List<String> flags = StoredFlags.asStored(options.clangFlags(), committed.out());
    ProjectOptions project =
        configuration.projectOptions(
            options.criterion(), SparkArguments.cluster(options.withChosenFunctions(), console));
    new OutputFolder(committed.out(), "", true).requireFitForProject();
    committed
        .adviceToUntrack(Optional.of(options.path()))
        .filter(_ -> project.writesSuites())
        .ifPresent(console::note);
    ProjectJob.Outcome outcome;
    Optional<String> advice;
    try (CProject files =
        new CProject(options.selection(), project, this::module, console, session.budget())) {
      outcome = files.run(library, session.budget());
      advice =
          Stream.of(files.advice(), files.frameworkAdvice())
              .flatMap(Optional::stream)
              .reduce((one, other) -> one + "\n" + other);
      if (outcome.status() != ExitStatus.RESOURCES) {
        committed.afterRun(
            options.path(), configuration, flags, Option.Language.C, files.compilers());
        if (project.writesSuites() && files.isCrossCompiled()) {
          committed.trackBoards();
        }
      }
    }
    boolean detailed = options.choosesFunctions() && project.cluster().isEmpty();
    console.print(
        detailed
            ? ProjectSummary.afterDetails(outcome.report(), console.style())
            : ProjectSummary.of(
                outcome.report(),
                project.out(),
                (System.nanoTime() - startNanos) / 1_000_000,
                configuration.settings().get(Options.ALL_FINDINGS),
                console.style()));
    advice.ifPresent(each -> console.print("\n" + each + "\n"));
    if (outcome.report().failures().stream()
        .anyMatch(each -> each.message().contains("file not found"))) {
      console.note(
          "a missing header needs its folder: add -- -I FOLDER, or give a compile_commands.json");
    }
    if (outcome.report().modules().isEmpty()) {
      return outcome.status();
    }
    String tests = Shell.word(project.out().resolve(ProjectLayout.TESTS).toString());
    boolean anySuite =
        outcome.report().modules().stream().anyMatch(it -> !it.suite().isEmpty())
            || outcome.report().libraries().stream().anyMatch(it -> !it.passed().isEmpty())
            || !RecordFile.ofExtraSuites(project.out()).isEmpty();
    console.print(
        "\n%sAll results: %s\n"
            .formatted(
                anySuite ? "Run the suites: make -C %s test\n".formatted(tests) : "",
                project.out().resolve(ProjectJson.FILE_NAME)));
    return outcome.status();
  }
}
