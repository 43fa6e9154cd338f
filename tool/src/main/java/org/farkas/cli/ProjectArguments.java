package org.farkas.cli;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.ExceptionsCriterion;
import org.farkas.report.ProjectReport;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The options of project runs. */
@NullMarked
final class ProjectArguments {
  static final List<String> NAMES =
      List.of(
          "--include",
          "--exclude",
          "--callees",
          "--total-budget",
          "--require",
          "--accept",
          "--spark",
          "--spark-conf");

  private static final Pattern REQUIREMENT =
      Pattern.compile("\\s*([a-z-]+)\\s*=\\s*(\\d{1,3}(?:\\.\\d{1,2})?)\\s*%?\\s*");

  @Option(
      names = "--include",
      paramLabel = "GLOB",
      description = "Test only the files that match (repeatable).")
  List<String> includes = new ArrayList<>();

  @Option(
      names = "--exclude",
      paramLabel = "GLOB",
      description = "Skip the files and headers that match (repeatable).")
  List<String> excludes = new ArrayList<>();

  @Option(
      names = "--callees",
      paramLabel = "stub|real",
      description =
          "Replace functions from other files of the project with stubs (default), or link the real"
              + " ones.")
  String callees = "stub";

  @Option(
      names = "--total-budget",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Time for the whole project (default: 3s per function).")
  Optional<Long> totalMillis = Optional.empty();

  @Option(
      names = "--require",
      paramLabel = "CRITERION=PERCENT[,...]",
      description =
          "Exit with 1 unless the suites cover this percentage of the feasible targets, such as"
              + " mcdc=100,branch=95.")
  List<String> require = new ArrayList<>();

  @Option(
      names = "--accept",
      description = "Update the expected values of stored tests whose results have changed.")
  boolean accept;

  boolean realCallees() {
    if (!Set.of("stub", "stubs", "real").contains(callees)) {
      throw DiagnosticException.user(
          "bad-option", "--callees must be stub or real, not '" + callees + "'", "");
    }
    return callees.equals("real");
  }

  List<ProjectReport.Requirement> requirements() {
    return require.stream()
        .flatMap(each -> Stream.of(each.split(",", -1)))
        .map(ProjectArguments::requirement)
        .toList();
  }

  private static ProjectReport.Requirement requirement(String text) {
    Matcher parts = REQUIREMENT.matcher(text);
    List<String> known =
        Stream.concat(CriterionArgument.names(), Stream.of(ExceptionsCriterion.NAME)).toList();
    if (!parts.matches()
        || !known.contains(parts.group(1))
        || Double.parseDouble(parts.group(2)) > 100) {
      throw DiagnosticException.user(
          "bad-option",
          "--require '%s' is not a criterion with a percentage from 0 to 100".formatted(text),
          "write it like mcdc=100,branch=95; the criteria are " + String.join(", ", known));
    }
    return new ProjectReport.Requirement(parts.group(1), new BigDecimal(parts.group(2)));
  }
}
