package org.farkas.app.jvm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.existing.ExistingTests;
import org.farkas.app.jvm.existing.MeasuredBuild;
import org.farkas.base.Budget;
import org.farkas.job.ExitStatus;
import org.farkas.job.UnitFolder;
import org.farkas.job.UserInterface;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.UnitProject;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;

/** {@code generate} for Java, as the command line and build plugins call it. */
@NullMarked
public final class JavaJob {
  private JavaJob() {}

  /**
   * A finished run.
   *
   * @param installation what {@code --install} has done, as lines for the user; else empty
   * @param installed the status of the installation
   */
  public record Result(ProjectJob.Outcome outcome, String installation, ExitStatus installed) {
    public ExitStatus status() {
      return outcome.status().and(installed);
    }
  }

  /**
   * Builds the code unless the input has a build, generates the suites, and installs them on
   * request.
   *
   * @param cluster for a project whose classes run on other machines
   * @throws DiagnosticException if the options are wrong, or the code cannot be built
   */
  public static Result generate(
      JavaInput input,
      RunConfiguration all,
      Optional<Supplier<Cluster>> cluster,
      UserInterface user,
      Budget whole) {
    RunConfiguration configuration = input.isProject() ? all : all.ofOneFile();
    Settings settings = configuration.settings();
    JavaOptions options = JavaSettings.options(settings);
    if (options.samples().isPresent() && cluster.isPresent()) {
      throw Values.bad("--samples cannot be used with --spark", "remove one of the options");
    }
    options.samples().ifPresent(it -> it.warnings().forEach(user::note));
    String criterion = options.criterion().name();
    ProjectOptions project =
        input.isProject()
            ? configuration.projectOptions(criterion, cluster)
            : configuration.unitOptions(criterion);
    FileFilter filter =
        new FileFilter(settings.all(Options.INCLUDE), settings.all(Options.EXCLUDE));
    project.existing().ifPresent(_ -> ExistingTests.requireMeasurable(options.criterion()));
    if (input.isProject()) {
      OutputFolder out = new OutputFolder(options.out(), "", true);
      out.requireFitForProject();
      out.check();
      new CommittedFolder(options.out())
          .adviceToUntrack()
          .filter(_ -> project.writesSuites())
          .ifPresent(user::note);
    }
    input.path().ifPresent(path -> user.status("", "building " + path));
    try (JavaCode code = build(input, options, project, user)) {
      user.finished("");
      List<ClassPath> classPaths =
          code.classes().stream().map(JavaCode.Entry::classPath).distinct().toList();
      options.fixtures().forEach(it -> it.requireOn(classPaths));
      JavaProject classes = new JavaProject(code, filter, options, project, user);
      Optional<Installation> installation =
          options.install() && project.writesSuites()
              ? Optional.of(new Installation(code, classes.chosen, options, project.policy(), user))
              : Optional.empty();
      ProjectJob.Outcome outcome =
          input.isProject()
              ? classes.run(whole, installation)
              : units(code, classes.chosen, options, project, installation, user, whole);
      if (input.isProject()) {
        new CommittedFolder(options.out())
            .afterRun(
                input.path().orElseThrow(),
                configuration,
                List.of(),
                Option.Language.JAVA,
                classes.chosen.stream()
                    .map(it -> "JDK " + it.platform().jdk().release())
                    .distinct()
                    .toList());
      }
      return installation
          .map(each -> new Result(outcome, each.summary(), each.finish()))
          .orElse(new Result(outcome, "", ExitStatus.DECIDED));
    }
  }

  private static JavaCode build(
      JavaInput input, JavaOptions options, ProjectOptions project, UserInterface user) {
    return project.existing().isPresent()
        ? new JavaCode(
            input,
            JavaCode.BuildUse.REQUIRED,
            (module, scratch) -> MeasuredBuild.of(module, scratch, project, user::note),
            user::note)
        : new JavaCode(
            input,
            options.install() ? JavaCode.BuildUse.REQUIRED : JavaCode.BuildUse.PREFERRED,
            user::note);
  }

  /** Each class that the user names gets a folder of its own, and there is no project report. */
  private static ProjectJob.Outcome units(
      JavaCode code,
      List<JavaCode.Entry> classes,
      JavaOptions options,
      ProjectOptions project,
      Optional<Installation> installation,
      UserInterface user,
      Budget whole) {
    List<DeliveredClass> delivered = new ArrayList<>();
    List<UnitFolder> units = new ArrayList<>();
    for (JavaCode.Entry each : classes) {
      user.status("", "reading " + each.source());
      OpenClass subject = OpenClass.of(code, each, options);
      units.add(new ClassSubject(code, subject, options, user, Optional.empty()).folder());
      delivered.add(new DeliveredClass.Named(each, subject, options.out()));
    }
    ProjectJob.Outcome outcome = UnitProject.run(units, project, user, whole);
    outcome
        .report()
        .failures()
        .forEach(failure -> delivered.removeIf(it -> it.entry().name().equals(failure.file())));
    installation
        .filter(_ -> !whole.cancelled())
        .ifPresent(
            it ->
                it.run(
                    delivered,
                    FinalTrial.run(
                        delivered, it::needsEffects, user, FinalTrial.budget(project, whole)),
                    List.of(),
                    whole));
    return outcome;
  }
}
