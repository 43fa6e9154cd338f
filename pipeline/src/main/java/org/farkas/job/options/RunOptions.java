package org.farkas.job.options;

import static org.farkas.job.options.Values.bad;

import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.PathsCriterion;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.criteria.catalog.ExceptionsCriterion;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.criteria.cover.Minimisation;
import org.farkas.evolve.fitness.Adaptation;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.job.Work;
import org.farkas.report.ProjectReport.Requirement;
import org.jspecify.annotations.NullMarked;

/** The conversions of settings that all languages share. */
@NullMarked
public final class RunOptions {
  private static final int MOST_THREADS = 256;

  private static final Pattern REQUIREMENT =
      Pattern.compile("\\s*([a-z-]+)\\s*=\\s*(\\d{1,3}(?:\\.\\d{1,2})?)\\s*%?\\s*");

  private RunOptions() {}

  public static Work work(Settings settings) {
    boolean deterministic = settings.get(Options.DETERMINISTIC);
    int jobs = jobs(settings, 1);
    boolean spare = !deterministic && Runtime.getRuntime().availableProcessors() >= 2 * jobs;
    long budgetMillis = settings.get(Options.BUDGET);
    return new Work(
        budgetMillis,
        deterministic,
        settings.get(Options.SEED),
        jobs,
        spare ? 2 : 1,
        minimisation(settings.get(Options.MINIMISE), budgetMillis),
        strengthens(settings));
  }

  /** The tests of Test-Comp are only inputs, so no mutant can fail them. */
  public static boolean strengthens(Settings settings) {
    return isOn(settings, Options.STRENGTHEN)
        && !settings.get(Options.FRAMEWORK).equals("test-comp");
  }

  /** Reads an option whose value is on or off. */
  public static boolean isOn(Settings settings, Option<String> option) {
    String name = settings.get(option);
    return switch (name) {
      case "on" -> true;
      case "off" -> false;
      default -> throw bad("there is no " + option + " '" + name + "'", "use on or off");
    };
  }

  public static int jobs(Settings settings, int otherwise) {
    return settings
        .find(Options.JOBS)
        .map(count -> Values.between(Options.JOBS, count, 1, MOST_THREADS))
        .orElse(otherwise);
  }

  private static Minimisation minimisation(String name, long budgetMillis) {
    return switch (name) {
      case "auto" -> Minimisation.DEFAULT;
      case "exact" -> new Minimisation(Math.max(budgetMillis, Minimisation.DEFAULT.exactMillis()));
      case "greedy" -> Minimisation.GREEDY;
      default -> throw bad("there is no --minimise '" + name + "'", "use auto, exact or greedy");
    };
  }

  /** The names of the criteria that have targets and no argument. */
  public static Stream<String> criterionNames() {
    return Stream.of(Criteria.ALL, ProbeCriterion.PLAIN, List.of(new MutationCriterion()))
        .<Criterion>flatMap(List::stream)
        .map(Criterion::name);
  }

  public static List<Requirement> requirements(Settings settings) {
    return Stream.of(Options.REQUIRE, Options.REQUIRE_EXISTING)
        .filter(option -> option.equals(Options.REQUIRE) || settings.get(Options.EXISTING))
        .flatMap(
            option ->
                settings.all(option).stream()
                    .flatMap(each -> Stream.of(each.split(",", -1)))
                    .map(each -> requirement(option, each)))
        .toList();
  }

  private static Requirement requirement(Option<String> option, String text) {
    Matcher parts = REQUIREMENT.matcher(text);
    List<String> known =
        Stream.concat(criterionNames(), Stream.of(PathsCriterion.NAME, ExceptionsCriterion.NAME))
            .toList();
    if (!parts.matches()
        || !known.contains(parts.group(1))
        || Double.parseDouble(parts.group(2)) > 100) {
      throw bad(
          "%s '%s' is not a criterion with a percentage from 0 to 100".formatted(option, text),
          "write it like mcdc=100,branch=95; the criteria are " + String.join(", ", known));
    }
    return new Requirement(
        parts.group(1), new BigDecimal(parts.group(2)), option.equals(Options.REQUIRE_EXISTING));
  }

  /** The options of {@code --strategy evolve}. */
  public static EvolutionOptions evolution(Settings settings) {
    if (!settings.get(Options.STRATEGY).equals("evolve")
        && Stream.of(Options.ALGORITHM, Options.FITNESS, Options.HYBRID).anyMatch(settings::has)) {
      throw bad(
          "--algorithm, --fitness and --hybrid are for --strategy evolve", "add --strategy evolve");
    }
    if (settings.has(Options.EVALUATIONS) && !settings.get(Options.STRATEGY).equals("evolve")) {
      throw bad("--evaluations is for --strategy evolve", "add --strategy evolve");
    }
    Set<Adaptation> disabled = EnumSet.noneOf(Adaptation.class);
    if (settings.get(Options.STRATEGY).equals("evolve")) {
      disabled.addAll(disabledParts(settings, List.of(Adaptation.values()), Adaptation::label));
    }
    List<String> algorithms = List.of("annealing", "ea", "dcs-et", "egaf", "avm");
    List<FitnessFunction> functions = List.of(FitnessFunction.values());
    return new EvolutionOptions(
        chosen(settings, Options.ALGORITHM, algorithms, each -> each),
        chosen(settings, Options.FITNESS, functions, FitnessFunction::label),
        chosen(settings, Options.HYBRID, List.of(Hybrid.values()), Hybrid::label),
        disabled,
        settings
            .find(Options.EVALUATIONS)
            .map(it -> Values.between(Options.EVALUATIONS, it, 1, Integer.MAX_VALUE)));
  }

  /**
   * Reads {@code --disable}.
   *
   * @param parts those that the chosen strategy has
   */
  public static <T> List<T> disabledParts(
      Settings settings, List<T> parts, Function<T, String> label) {
    if (parts.isEmpty() && settings.has(Options.DISABLE)) {
      throw bad(
          "--strategy %s has no part for --disable".formatted(settings.get(Options.STRATEGY)),
          "use it with refine or evolve for C and C++, or with jtexpert for Java");
    }
    return settings.all(Options.DISABLE).stream()
        .flatMap(names -> Stream.of(names.split(",", -1)))
        .map(name -> named(name, Options.DISABLE, parts, label))
        .toList();
  }

  private static <T> Optional<T> chosen(
      Settings settings, Option<String> option, List<T> all, Function<T, String> label) {
    return settings.find(option).map(name -> named(name, option, all, label));
  }

  private static <T> T named(
      String name, Option<String> option, List<T> all, Function<T, String> label) {
    return all.stream()
        .filter(each -> label.apply(each).equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                bad(
                    "%s has no value '%s'".formatted(option, name),
                    "take one of " + all.stream().map(label).collect(Collectors.joining(", "))));
  }
}
