package org.farkas.cli.options;

import static org.farkas.job.options.Values.bad;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.job.options.Options;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Settings;
import org.farkas.report.ProjectReport.Requirement;
import org.jspecify.annotations.NullMarked;

/** Reads the value of {@code --criterion} for C. */
@NullMarked
public final class CriterionArgument {
  private CriterionArgument() {}

  public static boolean ofPaths(Settings settings) {
    return ofPaths(settings.get(Options.CRITERION));
  }

  private static boolean ofPaths(String name) {
    return name.equals("paths") || name.startsWith("k-paths");
  }

  /** The criteria that are named or required, and the postcondition. */
  public static Criterion parse(Settings settings) {
    Criterion criterion =
        parse(settings.find(Options.CRITERION).orElse("mcdc"), settings.get(Options.POSTCONDITION));
    List<Requirement> required = RunOptions.requirements(settings);
    for (Requirement each : required) {
      if (ofPaths(each.criterion()) != ofPaths(settings)) {
        throw bad(
            "--require %s cannot be used with the criterion %s"
                .formatted(each.criterion(), criterion.name()),
            "only --require paths=100 goes with --criterion paths or k-paths=K");
      }
      if (ofPaths(settings) && each.percent().intValue() < 100) {
        throw bad(
            "--require paths must be 100, because the number of missing paths is unknown",
            "write --require paths=100");
      }
    }
    if (required.isEmpty() || ofPaths(settings)) {
      return criterion;
    }
    Stream<String> names =
        Stream.concat(
            criterion.parts().stream().map(Criterion::name),
            required.stream().map(Requirement::criterion));
    return Criteria.named(names.distinct().collect(Collectors.joining(",")))
        .orElseThrow(() -> bad("--require exceptions is for Java", "remove the option"));
  }

  private static Criterion parse(String names, String postcondition) {
    Criterion named = Criteria.named(names).orElseThrow(() -> unknown(names));
    if (postcondition.isEmpty()) {
      return named;
    }
    if (ofPaths(names)) {
      throw bad("--postcondition does not work with paths", "use --oracle to judge each path");
    }
    return Criteria.named(names + "," + ProbeCriterion.ofPostcondition(postcondition))
        .filter(each -> each.parts().size() == named.parts().size() + 1)
        .orElseThrow(
            () ->
                bad(
                    "--postcondition '%s' is not the name of a function".formatted(postcondition),
                    "name one function of the file"));
  }

  private static DiagnosticException unknown(String names) {
    List<String> parts = List.of(names.split(",", -1));
    if (parts.size() > 1 && parts.stream().anyMatch(CriterionArgument::ofPaths)) {
      return bad(
          "in --criterion '%s': paths and k-paths=K cannot be combined with other criteria"
              .formatted(names),
          "use a separate run for the other criteria");
    }
    if (ofPaths(names)) {
      return bad(
          "--criterion '%s': K in k-paths=K must be an integer from 1 to 999999".formatted(names),
          "such as k-paths=2; paths has no limit");
    }
    if (parts.stream().allMatch(part -> Criteria.named(part).isPresent())) {
      return bad(
          "--criterion '%s' names a criterion twice".formatted(names), "name each criterion once");
    }
    return bad(
        "there is no criterion '" + names + "'",
        "the choices are "
            + RunOptions.criterionNames().collect(Collectors.joining(", "))
            + ", all-du-paths=1 to 3, paths, k-paths=K");
  }
}
