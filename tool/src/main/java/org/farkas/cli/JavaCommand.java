package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.jvm.ClassJobs;
import org.farkas.app.jvm.JavaInput;
import org.farkas.app.jvm.JavaOptions;
import org.farkas.app.jvm.JavaProject;
import org.farkas.app.project.sources.FileFilter;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.Work;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.report.ProjectReport;
import org.farkas.report.console.ProjectSummary;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code farkas generate} for Java: turns the arguments into a run of a class or of a project. */
@NullMarked
final class JavaCommand {
  private static final Set<String> CLASS_OPTIONS =
      Set.of(
          "--class",
          "--class-path",
          "--criterion",
          "--strategy",
          "--without",
          "--algorithm",
          "--fitness",
          "--hybrid",
          "--budget",
          "--deterministic",
          "--seed",
          "--out",
          "--force",
          "--format",
          "--config",
          "--jobs",
          "--allow-uncontained");

  private final Session session;
  private final ParseResult given;
  private final GenerateCommand command;
  private final Optional<ConfigurationFile> configuration;

  JavaCommand(Session session, ParseResult given, GenerateCommand asTyped) {
    this.session = session;
    this.given = given;
    Optional<Path> path = asTyped.java.input(asTyped.file).flatMap(JavaInput::path);
    this.configuration = configuration(asTyped.config, path);
    configuration.ifPresent(each -> session.console().note("using the options in " + each.file()));
    this.command =
        configuration.map(file -> Configured.ofProject(file, session, given)).orElse(asTyped);
  }

  /** The file that a user names, or the one that belongs to the code. */
  static Optional<ConfigurationFile> configuration(String named, Optional<Path> path) {
    return named.isEmpty()
        ? configurationFor(path.orElse(Path.of("")))
        : Configured.find(named, Path.of(""));
  }

  /** The file in a project's folder; for a source file, the nearest one in its repository. */
  private static Optional<ConfigurationFile> configurationFor(Path path) {
    Stream<Path> folders =
        Files.isDirectory(path)
            ? Stream.of(path)
            : Stream.iterate(
                path.toAbsolutePath().getParent(),
                Objects::nonNull,
                each -> Files.exists(each.resolve(".git")) ? null : each.getParent());
    return folders
        .flatMap(each -> ConfigurationFile.beside(each.resolve(ConfigurationFile.NAME)).stream())
        .findFirst();
  }

  ExitStatus call() {
    long startNanos = System.nanoTime();
    JavaInput input = command.java.input(command.file).orElseThrow();
    for (OptionSpec option : given.matchedOptions()) {
      String name = option.longestName();
      if (!CLASS_OPTIONS.contains(name)
          && !(input.isProject()
              && ProjectArguments.NAMES.contains(name)
              && !name.equals("--callees"))) {
        throw DiagnosticException.user(
            "bad-option",
            name
                + (ProjectArguments.NAMES.contains(name) && !input.isProject()
                    ? " is for project runs"
                    : " is for C, not for Java"),
            "see docs/java.md");
      }
    }
    if (!session.clangFlags().isEmpty()) {
      throw DiagnosticException.user(
          "bad-option",
          "flags after -- are for C, not for Java",
          "give libraries with --class-path");
    }
    JavaOptions options = options(command);
    TerminalConsole console = session.console();
    if (!input.isProject()) {
      return ClassJobs.generate(input, options, console, session.budget());
    }
    // The command holds the options of farkas.yaml too, so tasks need not read it.
    Optional<Supplier<Cluster>> cluster =
        command.spark.cluster(
            command.spec.commandLine().getParseResult(), Optional.empty(), options.out(), console);
    ProjectOptions project =
        ProjectCommand.options(command, given, configuration, options.criterion().name(), cluster);
    ProjectJob.Outcome outcome =
        JavaProject.run(
            input,
            new FileFilter(command.project.includes, command.project.excludes),
            options,
            project,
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

  /** The options of a command that names Java code. */
  static JavaOptions options(GenerateCommand command) {
    command.work.check(command.deterministic);
    Stream<String> required =
        command.project.requirements().stream().map(ProjectReport.Requirement::criterion);
    String criteria =
        Stream.concat(Stream.of(command.criterion.orElse("branch")), required)
            .collect(Collectors.joining(","));
    return new JavaOptions(
        JavaOptions.criterion(criteria)
            .orElseThrow(
                () ->
                    DiagnosticException.user(
                        "bad-option",
                        "Java has no criterion '" + criteria.replaceFirst("^branch,", "") + "'",
                        "the choices are branch and exceptions")),
        command.strategy.forJava(),
        new Work(command.budgetMillis, command.deterministic, command.seed, 1, 1),
        FileArguments.path(command.out),
        command.force,
        command.allowUncontained);
  }
}
