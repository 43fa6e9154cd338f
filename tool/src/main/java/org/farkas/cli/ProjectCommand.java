package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.project.CProject;
import org.farkas.app.project.ModuleTask;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.job.ExitStatus;
import org.farkas.job.Version;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.ProjectReport;
import org.farkas.report.console.ProjectSummary;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * {@code farkas generate PATH} without a function: turns the arguments and {@code farkas.yaml} into
 * a project run.
 */
@NullMarked
final class ProjectCommand {
  /** Options that change no function's tests or verdicts. */
  private static final Set<String> NO_SETTINGS =
      Set.of(
          "--out",
          "--force",
          "--jobs",
          "--workers",
          "--config",
          "--framework",
          "--format",
          "--include",
          "--exclude",
          "--require",
          "--accept",
          "--spark",
          "--spark-conf",
          "--allow-uncontained");

  private final Session session;
  private final ParseResult given;
  private final Optional<ConfigurationFile> configuration;

  /** The command line, with the configuration's options for the whole project. */
  private final GenerateCommand command;

  ProjectCommand(
      Session session,
      ParseResult given,
      Optional<ConfigurationFile> configuration,
      GenerateCommand asTyped) {
    this.session = session;
    this.given = given;
    this.configuration = configuration;
    this.command =
        configuration.map(file -> Configured.ofProject(file, session, given)).orElse(asTyped);
  }

  ExitStatus call() {
    long startNanos = System.nanoTime();
    GenerateOptions general = command.options();
    if (!Files.exists(general.file())) {
      throw DiagnosticException.user("file-missing", "there is no file " + general.file(), "");
    }
    checked(general);
    ProjectArguments project = command.project;
    ProjectOptions options =
        options(
            command.spark.cluster(
                given,
                configuration.map(ConfigurationFile::file),
                general.out(),
                session.console()));
    Path path =
        configuration
            .filter(_ -> Files.isDirectory(general.file()))
            .flatMap(ConfigurationFile::database)
            .orElse(general.file());
    CProject.Selection selection =
        new CProject.Selection(path, project.includes, project.excludes, project.realCallees());
    TerminalConsole console = session.console();
    ProjectJob.Outcome outcome =
        new CProject(selection, options, this::optionsOf, console).run(session.budget());
    console.print(
        ProjectSummary.of(
            outcome.report(), (System.nanoTime() - startNanos) / 1_000_000, console.style()));
    if (outcome.report().failures().stream()
        .anyMatch(each -> each.message().contains("file not found"))) {
      console.note(
          "a missing header needs its folder: add -- -I FOLDER, or give a compile_commands.json");
    }
    if (outcome.report().modules().isEmpty()) {
      return outcome.status();
    }
    String tests = CharacterText.shellWord(general.out().resolve(ProjectLayout.TESTS).toString());
    boolean anySuite = outcome.report().modules().stream().anyMatch(it -> !it.suite().isEmpty());
    console.print(
        "\n%sAll results: %s\n"
            .formatted(
                anySuite ? "Run the suites: make -C %s test\n".formatted(tests) : "",
                general.out().resolve(ProjectJson.FILE_NAME)));
    return outcome.status();
  }

  /** Runs one module of a campaign on an executor. */
  Record run(ModuleTask task, TaskPlace place) {
    return task.run(place, options(Optional.empty()), this::optionsOf);
  }

  private ProjectOptions options(Optional<Supplier<Cluster>> cluster) {
    return options(
        command, given, configuration, withRequired(command.options().criterion()).name(), cluster);
  }

  /** The options that project runs have in every language. */
  static ProjectOptions options(
      GenerateCommand command,
      ParseResult given,
      Optional<ConfigurationFile> configuration,
      String criterion,
      Optional<Supplier<Cluster>> cluster) {
    ProjectArguments project = command.project;
    return new ProjectOptions(
        FileArguments.path(command.out),
        criterion,
        project.totalMillis.map(OptionalLong::of).orElse(OptionalLong.empty()),
        given.hasMatchedOption("--jobs")
            ? command.work.jobs
            : Runtime.getRuntime().availableProcessors(),
        command.deterministic,
        project.accept,
        command.force,
        project.requirements(),
        configuration.map(ConfigurationFile::justifications).orElse(List.of()),
        cluster);
  }

  private static GenerateOptions checked(GenerateOptions options) {
    String refused =
        options.paths().isPresent() || options.countPaths()
            ? "paths are counted"
            : options.format().filter(TestComp.class::isInstance).isPresent()
                ? "test-comp suites are written"
                : options.contract().seeds().isPresent() ? "--seeds is read" : "";
    if (!refused.isEmpty()) {
      throw forSingleFunctions(refused);
    }
    return options;
  }

  private static DiagnosticException forSingleFunctions(String what) {
    return DiagnosticException.user(
        "no-function-chosen",
        what + " for single functions, not for a project",
        "use --function NAME or --all");
  }

  /** A criterion that is required is searched for too. */
  private Criterion withRequired(Criterion criterion) {
    Stream<String> names =
        Stream.concat(
            criterion.parts().stream().map(Criterion::name),
            command.project.requirements().stream().map(ProjectReport.Requirement::criterion));
    return Criterion.named(names.distinct().collect(Collectors.joining(",")))
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "bad-option", "--require exceptions is for Java", "remove the option"));
  }

  private ModuleOptions optionsOf(Path file) {
    Configured configured =
        configuration
            .map(each -> Configured.of(each, session, given, session.ownArguments(), file))
            .orElseGet(() -> new Configured(command.options(file), FunctionSections.NONE));
    GenerateOptions options = checked(configured.options());
    configured
        .sections()
        .options()
        .forEach(
            (function, own) -> {
              if (!checked(own).criterion().name().equals(options.criterion().name())) {
                session
                    .console()
                    .note(function + ": a project run uses the criterion of the function's file");
              }
            });
    Criterion criterion = withRequired(options.criterion());
    List<String> general = new ArrayList<>(List.of(Version.text(), criterion.name()));
    for (OptionSpec option : given.matchedOptionsSet()) {
      if (!NO_SETTINGS.contains(option.longestName())) {
        general.add(option.longestName() + "=" + option.originalStringValues());
      }
    }
    configuration.ifPresent(each -> general.addAll(settings(each.entries(file))));
    Map<String, List<String>> settings = new HashMap<>(Map.of("", sorted(general)));
    configuration.ifPresent(
        each ->
            each.functions(file)
                .forEach(
                    (function, own) ->
                        settings.put(
                            function,
                            sorted(
                                Stream.concat(general.stream(), settings(own).stream())
                                    .toList()))));
    // Functions of the same name would share a folder, and reused ones would write nothing.
    if (settings.values().stream()
        .flatMap(List::stream)
        .anyMatch(each -> each.startsWith("--export-lp="))) {
      throw forSingleFunctions("--export-lp is written");
    }
    return new ModuleOptions(
        options
            .with(options.scope(), criterion, options.strategy())
            .withSource(options.source().withMarks(criterion.onRequest())),
        configured.sections(),
        settings);
  }

  /** Paths are left out: what the files hold is part of a fingerprint anyway. */
  private static List<String> settings(List<ConfigurationFile.Entry> entries) {
    return entries.stream()
        .filter(entry -> !NO_SETTINGS.contains("--" + entry.option()))
        .map(
            entry ->
                entry.option().equals("with")
                    ? "--with=" + Path.of(entry.value()).getFileName()
                    : entry.argument() + " " + entry.value())
        .toList();
  }

  private static List<String> sorted(List<String> settings) {
    return settings.stream().sorted().toList();
  }
}
