package org.farkas.app.jvm;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.criteria.Criterion;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.job.Work;
import org.farkas.job.options.Checks;
import org.farkas.job.options.Options;
import org.farkas.job.options.PublishedSystem;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Samples;
import org.farkas.job.options.Settings;
import org.farkas.jvm.generate.Component;
import org.farkas.jvm.pool.Fixture;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.jvm.systems.JavaCsbStdgSystem;
import org.farkas.jvm.systems.JtExpertSystem;
import org.farkas.report.ProjectReport.Requirement;
import org.jspecify.annotations.NullMarked;

/** Converts settings to the options of a Java run. */
@NullMarked
public final class JavaSettings {
  private JavaSettings() {}

  /**
   * The code under test. The path may be empty if the settings name a class. That class is then on
   * the class path, or else in the project in the working folder.
   */
  public static JavaInput input(Optional<Path> path, Settings settings) {
    return new JavaInput(
        path.or(
            () ->
                Optional.of(Path.of("."))
                    .filter(
                        it -> !settings.has(Options.CLASS_PATH) && BuildTool.of(it).isPresent())),
        settings.all(Options.CLASS).stream()
            .map(name -> name.strip().replaceFirst("\\.(class|java)$", "").replace('/', '.'))
            .distinct()
            .toList(),
        settings.convert(all -> JavaInput.parseClassPath(all.all(Options.CLASS_PATH))));
  }

  public static JavaOptions options(Settings settings) {
    Work work = settings.convert(RunOptions::work);
    JavaStrategy strategy = settings.convert(JavaSettings::strategy);
    return new JavaOptions(
        settings.convert(JavaSettings::criterion),
        strategy,
        work.ofPass(work.seed(), 1, work.minimisation()),
        settings.has(Options.BUDGET),
        settings.convert(all -> all.all(Options.FIXTURES).stream().map(Fixture::parse).toList()),
        settings.convert(Samples::of),
        settings.convert(all -> Checks.of(all)).allCalls(),
        settings.convert(JavaSettings::framework),
        settings.get(Options.INSTALL),
        settings.get(Options.ALLOW_EFFECTS),
        settings.get(Options.OUT),
        settings.get(Options.FORCE),
        settings.get(Options.ALLOW_UNCONTAINED));
  }

  private static Optional<JUnit> framework(Settings settings) {
    return settings
        .find(Options.FRAMEWORK)
        .map(
            name ->
                JUnit.named(name)
                    .orElseThrow(
                        () ->
                            bad(
                                "Java has no framework '" + name + "'",
                                "the choices are junit4, junit5 and junit6")));
  }

  /** A criterion that is required is searched for too. */
  private static Criterion criterion(Settings settings) {
    String names =
        Stream.concat(
                Stream.of(settings.find(Options.CRITERION).orElse("branch")),
                RunOptions.requirements(settings).stream().map(Requirement::criterion))
            .collect(Collectors.joining(","));
    return JavaOptions.criterion(names)
        .orElseThrow(
            () ->
                bad(
                    "Java has no criterion '" + names.replaceFirst("^branch,", "") + "'",
                    "the choices are branch, condition, mcdc, exceptions and mutation"));
  }

  private static JavaStrategy strategy(Settings settings) {
    String name = settings.get(Options.STRATEGY);
    Optional<PublishedSystem> foreign = settings.system().filter(each -> !each.forJava());
    if (foreign.isPresent() || !JavaStrategy.NAMES.contains(name)) {
      throw bad(
          "Java has no strategy '%s'".formatted(foreign.map(each -> each.name()).orElse(name)),
          "use portfolio, jtexpert or evolve; see farkas help strategies");
    }
    List<Component> parts =
        name.equals(JavaStrategy.JTEXPERT) ? List.of(Component.values()) : List.of();
    Set<Component> components = EnumSet.allOf(Component.class);
    components.removeAll(RunOptions.disabledParts(settings, parts, Component::label));
    EvolutionOptions options = RunOptions.evolution(settings);
    return switch (name) {
      case JavaStrategy.JTEXPERT -> JtExpertSystem.strategy(components);
      case JavaStrategy.EVOLVE ->
          settings.system().isPresent()
              ? JavaCsbStdgSystem.published(options)
              : JavaCsbStdgSystem.strategy(options);
      default -> JavaStrategy.portfolio(Hybrid.NONE);
    };
  }
}
