package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.cli.options.CriterionArgument;
import org.farkas.cli.strategy.StrategyArguments;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Scope;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.job.options.AcceptedAssumptions;
import org.farkas.job.options.Checks;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Samples;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.model.Decision;
import org.farkas.source.language.Language;
import org.farkas.source.marks.Postcondition;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/** Converts settings to the options of a C function. */
@NullMarked
final class GenerateArguments {
  private GenerateArguments() {}

  static GenerateOptions parse(Settings settings, SourceRequest source) {
    return settings.convert(each -> options(each, source));
  }

  private static GenerateOptions options(Settings settings, SourceRequest source) {
    if (settings.get(Options.ALL) && settings.has(Options.FUNCTION)) {
      throw bad("--all and --function cannot be used together", "use only one of them");
    }
    CallArguments.check(settings);
    Criterion criterion = CriterionArgument.parse(settings);
    return new GenerateOptions(
        source,
        settings.all(Options.FUNCTION),
        settings.get(Options.ALL),
        scope(settings),
        criterion,
        StrategyArguments.parse(settings),
        shapes(settings),
        RunOptions.work(settings),
        settings.get(Options.COUNT_PATHS),
        settings.get(Options.OUT),
        settings.get(Options.FORCE),
        PathArguments.parse(settings, criterion),
        format(settings, source.file()),
        new GenerateOptions.Contract(
            CallArguments.precondition(settings),
            seeds(settings),
            samples(settings),
            CallArguments.variadic(settings),
            AcceptedAssumptions.of(settings)),
        Checks.of(settings));
  }

  /** The postcondition of the only function that is chosen. */
  static Optional<Postcondition> postcondition(List<Settings> tested, List<String> functions) {
    return tested.stream()
        .flatMap(settings -> settings.convert(each -> postcondition(each, functions)).stream())
        .findFirst();
  }

  private static Optional<Postcondition> postcondition(Settings settings, List<String> functions) {
    Optional<String> name = ProbeCriterion.postcondition(CriterionArgument.parse(settings));
    if (name.isPresent() && functions.size() != 1) {
      throw bad("--postcondition belongs to one function", "name it with --function");
    }
    return name.map(each -> shapes(settings).postcondition(functions.getFirst(), each));
  }

  private static ShapeOptions shapes(Settings settings) {
    ShapeOptions given = ShapeArguments.parse(settings);
    Optional<Aliases.Alias> twice =
        given.aliases().stream().filter(Aliases.Alias::ofOnePlace).findFirst();
    if (twice.isPresent() && settings.get(Options.CALLS) == 1) {
      throw bad(
          "--alias '%s' names one pointer twice".formatted(twice.get()),
          "that is valid only with --calls, where it relates the pointers of different calls");
    }
    return testComp(settings) ? given.withInitialGlobals() : given;
  }

  static boolean testComp(Settings settings) {
    String framework = settings.get(Options.FRAMEWORK);
    return SuiteFormat.named(framework).filter(TestComp.class::isInstance).isPresent();
  }

  /** Test-Comp suites say which tests enter {@code reach_error}, whatever the criterion. */
  static Set<Decision.Kind> marks(Settings settings) {
    Set<Decision.Kind> marks = new HashSet<>(CriterionArgument.parse(settings).onRequest());
    if (testComp(settings)) {
      marks.add(Decision.Kind.ENTRY);
    }
    return marks;
  }

  private static Optional<Path> seeds(Settings settings) {
    String seeds = settings.get(Options.SEEDS);
    if (!seeds.isEmpty() && CriterionArgument.ofPaths(settings)) {
      throw bad("--seeds cannot be used with a path criterion", "remove the option");
    }
    return seeds.isEmpty() ? Optional.empty() : Optional.of(Values.path(seeds));
  }

  private static Optional<Samples> samples(Settings settings) {
    if (!settings.get(Options.SAMPLES).isEmpty() && CriterionArgument.ofPaths(settings)) {
      throw bad("--samples cannot be used with a path criterion", "remove the option");
    }
    return Samples.of(settings);
  }

  /** C++ suites are plain only on request. */
  private static Optional<SuiteFormat> format(Settings settings, Path file) {
    String framework = settings.get(Options.FRAMEWORK);
    Optional<SuiteFormat> found = SuiteFormat.named(framework);
    if (found.isEmpty() && !framework.matches("plain|")) {
      String known =
          SuiteFormat.all().stream().map(SuiteFormat::name).collect(Collectors.joining(", "));
      throw bad("there is no framework '" + framework + "'", "the choices are plain, " + known);
    }
    return framework.equals("plain") && Language.of(file).has(Language.Trait.DEFAULT_FRAMEWORK)
        ? Optional.of(new PlainCpp())
        : found;
  }

  private static Scope scope(Settings settings) {
    String scope = settings.find(Options.SCOPE).orElse(testComp(settings) ? "all" : "static");
    for (Scope each : Scope.values()) {
      if (each.name().toLowerCase(Locale.ROOT).equals(scope)) {
        return each;
      }
    }
    throw bad("there is no scope '" + scope + "'", "the choices are function, static, all");
  }
}
