package org.farkas.app.jvm;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.existing.ExistingTests;
import org.farkas.app.jvm.existing.MeasuredBuild;
import org.farkas.base.Budget;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.Cluster;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;

/** {@code generate} for Java, as the command line and build plugins call it. */
@NullMarked
public final class JavaJob {
  private JavaJob() {}

  /**
   * A finished run.
   *
   * @param detailed whether each class has had a {@linkplain UserInterface#unitDone summary} of its
   *     own
   * @param installation what {@code --install} has done, as lines for the user; else empty
   * @param installed the status of the installation
   */
  public record Result(
      ProjectJob.Outcome outcome, boolean detailed, String installation, ExitStatus installed) {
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
      RunConfiguration configuration,
      Optional<Supplier<Cluster>> cluster,
      UserInterface user,
      Budget whole) {

    Settings settings = configuration.settings();
    JavaOptions options = JavaSettings.options(settings);
    if (options.samples().isPresent() && cluster.isPresent()) {
      throw Values.bad("--samples cannot be used with --spark", "remove one of the options");
    }
    options.samples().ifPresent(it -> it.warnings().forEach(user::note));
    ProjectOptions project = configuration.projectOptions(options.criterion().name(), cluster);
    FileFilter filter =
        new FileFilter(settings.all(Options.INCLUDE), settings.all(Options.EXCLUDE));
    project.existing().ifPresent(_ -> ExistingTests.requireMeasurable(options.criterion()));
    OutputFolder out = new OutputFolder(options.out(), "", true);
    out.requireFitForProject();
    out.check();
    new CommittedFolder(options.out())
        .adviceToUntrack(input.path())
        .filter(_ -> project.writesSuites())
        .ifPresent(user::note);
    input.path().ifPresent(path -> user.status("", "building " + path));
    try (JavaCode code = build(input, options, project, user)) {
      user.finished("");
      // The suite of a class that is gone is reported, or deleted on request.
      code.requireNamed(
          name -> !project.policy().checks() && !Files.exists(options.out().resolve(name)));
      List<ClassPath> classPaths =
          code.classes().stream().map(JavaCode.Entry::classPath).distinct().toList();
      options.fixtures().forEach(it -> it.requireOn(classPaths));
      JavaProject classes = new JavaProject(code, filter, options, project, user);
      Optional<Installation> installation =
          options.install() && project.writesSuites()
              ? Optional.of(new Installation(code, classes.chosen, options, project.policy(), user))
              : Optional.empty();
      ProjectJob.Outcome outcome = classes.run(whole, installation);
      new CommittedFolder(options.out())
          .afterRun(
              input.path().orElseGet(() -> classes.chosen.getFirst().container()),
              input.isFiltered() ? naming(classes.chosen, configuration) : configuration,
              List.of(),
              Option.Language.JAVA,
              classes.chosen.stream()
                  .map(it -> "JDK " + it.platform().jdk().release())
                  .distinct()
                  .toList());
      return new Result(
          outcome,
          classes.showsDetails(),
          installation.map(Installation::summary).orElse(""),
          installation.map(Installation::finish).orElse(ExitStatus.DECIDED));
    }
  }

  /** The output folder stores the classes of a source file as if the user had named them. */
  private static RunConfiguration naming(List<JavaCode.Entry> classes, RunConfiguration run) {
    Settings named =
        new Settings(classes.stream().map(it -> new Setting(Options.CLASS, it.name())).toList());
    return new RunConfiguration(run.given().overriddenBy(named), run.top(), run.file());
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
}
