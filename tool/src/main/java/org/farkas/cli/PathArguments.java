package org.farkas.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.PathsCriterion;
import org.farkas.strategy.allpaths.Aliases;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.strategy.allpaths.Measure;
import org.farkas.strategy.constraints.ConstraintSearch;
import picocli.CommandLine.Option;

/** What only the criteria {@code paths} and {@code k-paths} understand. */
final class PathArguments {
  @Option(
      names = "--aliases",
      paramLabel = "late|theory|eager",
      description =
          "How to handle memory accesses with a symbolic index: as relations whose indexes are"
              + " chosen late (late, the default), in the SMT solver (theory), or by trying every"
              + " index at once (eager, which gives several tests per path).")
  String aliases = "";

  @Option(
      names = "--oracle",
      paramLabel = "FUNCTION",
      description =
          "A function in the file that judges each test: it returns 1 (pass), 0 (fail) or -1"
              + " (inconclusive). Name each of its parameters NAME (a parameter after the call),"
              + " old_NAME (a parameter or variable before the call) or result.")
  String oracle = "";

  @Option(
      names = "--external-aliases",
      paramLabel = "forbidden|tried",
      description =
          "Whether input pointers never alias (forbidden), or all aliasing is explored (tried). By"
              + " default they do not alias, and the enumeration is reported as incomplete if"
              + " aliasing could matter.")
  String externalAliases = "";

  @Option(
      names = "--measure",
      paramLabel = "instructions|calls|loop-iterations|conditions",
      description = "Report the path with the highest count of this measure (repeatable).")
  List<String> measures = new ArrayList<>();

  @Option(
      names = "--kept-tests",
      paramLabel = "N",
      description =
          "The maximum number of tests in the generated program (default: 1000). paths.jsonl has"
              + " all tests.")
  Integer keptTests;

  @Option(
      names = "--resume",
      description =
          "Continue an interrupted enumeration in the same output folder. No path is lost or"
              + " repeated.")
  boolean resume;

  /** What was asked, if the criterion is about paths. */
  Optional<AllPathsOptions> parse(Criterion criterion, String strategy) {
    if (!(criterion instanceof PathsCriterion(Optional<Integer> iterations))) {
      if (!aliases.isEmpty()
          || !oracle.isEmpty()
          || !externalAliases.isEmpty()
          || !measures.isEmpty()
          || keptTests != null
          || resume) {
        throw DiagnosticException.user(
            "bad-option",
            "--aliases, --oracle, --external-aliases, --measure, --kept-tests and --resume need a"
                + " path criterion",
            "add --criterion paths");
      }
      return Optional.empty();
    }
    if (strategy.equals(ConstraintSearch.STRATEGY.name()) && (resume || !aliases.isEmpty())) {
      throw DiagnosticException.user(
          "bad-option",
          "--resume and --aliases do not work with --strategy " + strategy,
          "remove them, or use the default strategy");
    }
    if (keptTests != null && keptTests < 0) {
      throw DiagnosticException.user("bad-option", "--kept-tests must not be negative", "");
    }
    Aliases treatment =
        aliases.isEmpty()
            ? Aliases.LATE
            : Aliases.named(aliases)
                .orElseThrow(() -> unknown("--aliases", aliases, "late, theory, eager"));
    Set<Measure> wanted = EnumSet.noneOf(Measure.class);
    for (String measure : measures) {
      wanted.add(
          Measure.named(measure)
              .orElseThrow(
                  () ->
                      unknown(
                          "--measure",
                          measure,
                          Arrays.stream(Measure.values())
                              .map(Measure::label)
                              .collect(Collectors.joining(", ")))));
    }
    return Optional.of(
        new AllPathsOptions(
            iterations,
            treatment,
            sharing(),
            oracle.isEmpty() ? Optional.empty() : Optional.of(oracle),
            wanted,
            keptTests == null ? 1_000 : keptTests,
            resume));
  }

  private AllPathsOptions.Sharing sharing() {
    return switch (externalAliases) {
      case "" -> AllPathsOptions.Sharing.NOT_FOLLOWED;
      case "forbidden" -> AllPathsOptions.Sharing.FORBIDDEN;
      case "tried" -> AllPathsOptions.Sharing.FOLLOWED;
      default -> throw unknown("--external-aliases", externalAliases, "forbidden, tried");
    };
  }

  private static DiagnosticException unknown(String option, String given, String known) {
    return DiagnosticException.user(
        "bad-option", option + " has no value '" + given + "'", "the choices are " + known);
  }
}
