package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.PathsCriterion;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.strategy.allpaths.Aliases;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.strategy.allpaths.Measure;
import org.farkas.strategy.constraints.ConstraintSearch;

/** What only the criteria {@code paths} and {@code k-paths} understand. */
final class PathArguments {
  private PathArguments() {}

  /** What was asked, if the criterion is about paths. */
  static Optional<AllPathsOptions> parse(Settings settings, Criterion criterion) {
    String strategy = settings.get(Options.STRATEGY);
    String aliases = settings.get(Options.ALIASES);
    String oracle = settings.get(Options.ORACLE);
    String externalAliases = settings.get(Options.EXTERNAL_ALIASES);
    List<String> measures = settings.all(Options.MEASURE);
    int keptTests = settings.get(Options.KEPT_TESTS);
    boolean resume = settings.get(Options.RESUME);
    if (!(criterion instanceof PathsCriterion(Optional<Integer> iterations))) {
      if (!aliases.isEmpty()
          || !oracle.isEmpty()
          || !externalAliases.isEmpty()
          || !measures.isEmpty()
          || settings.has(Options.KEPT_TESTS)
          || resume) {
        throw bad(
            "--aliases, --oracle, --external-aliases, --measure, --kept-tests and --resume need a"
                + " path criterion",
            "add --criterion paths");
      }
      return Optional.empty();
    }
    if (strategy.equals(ConstraintSearch.NAME) && (resume || !aliases.isEmpty())) {
      throw bad(
          "--resume and --aliases do not work with --strategy " + strategy,
          "remove them, or use the default strategy");
    }
    if (settings.get(Options.PRUNE)) {
      throw bad("--prune cannot be used with a path criterion", "remove the option");
    }
    if (keptTests < 0) {
      throw bad("--kept-tests must not be negative", "");
    }
    Aliases treatment =
        aliases.isEmpty()
            ? Aliases.LATE
            : Aliases.named(aliases)
                .orElseThrow(() -> unknown("--aliases", aliases, "late, theory, eager"));
    Set<Measure> wanted = EnumSet.noneOf(Measure.class);
    String known =
        Stream.of(Measure.values()).map(Measure::label).collect(Collectors.joining(", "));
    for (String measure : measures) {
      wanted.add(Measure.named(measure).orElseThrow(() -> unknown("--measure", measure, known)));
    }
    return Optional.of(
        new AllPathsOptions(
            iterations,
            treatment,
            sharing(externalAliases),
            oracle.isEmpty() ? Optional.empty() : Optional.of(oracle),
            wanted,
            keptTests,
            resume));
  }

  private static AllPathsOptions.Sharing sharing(String externalAliases) {
    return switch (externalAliases) {
      case "" -> AllPathsOptions.Sharing.NOT_FOLLOWED;
      case "forbidden" -> AllPathsOptions.Sharing.FORBIDDEN;
      case "tried" -> AllPathsOptions.Sharing.FOLLOWED;
      default -> throw unknown("--external-aliases", externalAliases, "forbidden, tried");
    };
  }

  private static DiagnosticException unknown(String option, String given, String known) {
    return bad(option + " has no value '" + given + "'", "the choices are " + known);
  }
}
