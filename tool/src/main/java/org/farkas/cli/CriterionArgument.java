package org.farkas.cli;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.ProbeCriterion;
import org.jspecify.annotations.NullMarked;

/** Reads the value of {@code --criterion} for C. */
@NullMarked
final class CriterionArgument {
  private CriterionArgument() {}

  /** The names of the criteria that have targets and no argument. */
  static Stream<String> names() {
    return Stream.concat(Criterion.ALL.stream(), ProbeCriterion.PLAIN.stream())
        .map(Criterion::name);
  }

  static boolean ofPaths(String name) {
    return name.equals("paths") || name.startsWith("k-paths");
  }

  /** The criteria that are named, and the postcondition unless that is empty. */
  static Criterion parse(String names, String postcondition) {
    Criterion named = Criterion.named(names).orElseThrow(() -> unknown(names));
    if (postcondition.isEmpty()) {
      return named;
    }
    if (ofPaths(names)) {
      throw refused("--postcondition does not work with paths", "use --oracle to judge each path");
    }
    return Criterion.named(names + "," + ProbeCriterion.ofPostcondition(postcondition))
        .filter(each -> each.parts().size() == named.parts().size() + 1)
        .orElseThrow(
            () ->
                refused(
                    "--postcondition '%s' is not the name of a function".formatted(postcondition),
                    "name one function of the file"));
  }

  private static DiagnosticException unknown(String names) {
    List<String> parts = List.of(names.split(",", -1));
    if (parts.size() > 1 && parts.stream().anyMatch(CriterionArgument::ofPaths)) {
      return refused(
          "in --criterion '%s': paths and k-paths=K cannot be combined with other criteria"
              .formatted(names),
          "use a separate run for the other criteria");
    }
    if (ofPaths(names)) {
      return refused(
          "--criterion '%s': K in k-paths=K must be an integer from 1 to 999999".formatted(names),
          "such as k-paths=2; paths has no limit");
    }
    if (parts.stream().allMatch(part -> Criterion.named(part).isPresent())) {
      return refused(
          "--criterion '%s' names a criterion twice".formatted(names), "name each criterion once");
    }
    return refused(
        "there is no criterion '" + names + "'",
        "the choices are "
            + names().collect(Collectors.joining(", "))
            + ", all-du-paths=1 to 3, paths, k-paths=K");
  }

  private static DiagnosticException refused(String message, String advice) {
    return DiagnosticException.user("bad-option", message, advice);
  }
}
