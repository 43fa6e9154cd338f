import static org.farkas.app.search.Strategies.CONSTRAINTS;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.farkas.criteria.Ledger;
import org.farkas.search.portfolio.Strategy;
import org.farkas.strategy.trees.TreeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * Runs our versions of the programs of Sakti (2014, tables 4.2 to 4.7) under the data-flow criteria
 * and the constraint strategy, and measures boundary values. Run through {@code
 * benchmarks/constraints}.
 */
@NullMarked
public final class Constraints {
  private static final String STRATEGY = "--strategy=constraints";
  private static final List<String> CRITERIA =
      List.of(
          "all-defs",
          "all-c-uses",
          "all-c-uses-some-p-uses",
          "all-p-uses",
          "all-p-uses-some-c-uses",
          "all-uses",
          "all-du-paths");
  private static final List<Program> PROGRAMS =
      List.of(
          new Program("Dijkstra", "dijkstra.c", "dijkstra", "graph_fits", "-DN=2"),
          new Program("Triangle", "triangle.c", "triangle", "sides", "-DN=2"),
          new Program("Tritype", "triangle.c", "tritype", "not_negative", "-DN=2"),
          new Program("Merge", "merge_arrays.c", "merge", "lengths_fit", "-DN=2"),
          new Program("Sample", "search.c", "sample", "", "-DN=2"),
          new Program("Bsearch", "search.c", "bsearch_in", "sorted", "-DN=2"));

  private final Path root;
  private final Path scratch;

  private record Program(
      String name, String file, String function, String precondition, String flag) {}

  private Constraints(Path root) throws IOException {
    this.root = root;
    this.scratch = Files.createTempDirectory("farkas-constraints");
  }

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    Arguments given = new Arguments("constraints PART --write", arguments);
    Constraints benchmark = new Constraints(Arguments.ROOT);
    for (String part :
        given.parts(List.of("data-flow", "du-paths", "paths", "solvers", "mutants"))) {
      StringBuilder text =
          new StringBuilder(
              "By `benchmarks/constraints %s` on %s, %d processors.%n%n"
                  .formatted(
                      part,
                      LocalDate.now(ZoneOffset.UTC),
                      Runtime.getRuntime().availableProcessors()));
      String page = benchmark.run(part, text);
      System.out.println(text);
      if (given.has("--write")) {
        Results.writeSectionOf(benchmark.root.resolve("docs/" + page), part, text.toString());
      }
    }
  }

  /** Writes a table, and returns the page on which it stands. */
  private String run(String part, StringBuilder text) throws Exception {
    return switch (part) {
      case "data-flow" -> {
        dataFlow(text);
        yield "criteria/data-flow.md";
      }
      case "du-paths" -> {
        duPaths(text);
        yield "strategies/constraints.md";
      }
      case "paths" -> {
        paths(text);
        yield "strategies/constraints.md";
      }
      case "solvers" -> {
        solvers(text);
        yield "strategies/README.md";
      }
      case "mutants" -> {
        BoundaryMutation.table(root, scratch, text);
        yield "criteria/boundary.md";
      }
      default -> throw new IllegalArgumentException("unknown part " + part);
    };
  }

  private void dataFlow(StringBuilder text) throws Exception {
    Results.header(text, "program | criterion | targets | covered | infeasible | open | seconds");
    for (Program program : PROGRAMS) {
      for (String criterion : CRITERIA) {
        Generated run =
            generate(program, program.flag(), "--criterion=" + criterion, "--budget=10s");
        Results.row(text, program.name(), criterion, run.verdicts(), run.seconds());
      }
    }
  }

  private void duPaths(StringBuilder text) throws Exception {
    Results.header(
        text,
        "program | du-paths | covered | infeasible | open | seconds | bounds assumed | `certify`");
    for (Program program : PROGRAMS) {
      Generated run =
          generate(
              program, program.flag(), "--criterion=all-du-paths", STRATEGY, "--deterministic");
      Results.row(text, program.name(), run.verdicts(), run.seconds(), run.certified());
    }
  }

  private void paths(StringBuilder text) throws Exception {
    InProcess triangle = search(PROGRAMS.get(1), "branch", CONSTRAINTS, 12);
    text.append(
        "Triangle: %d of %d branches, the slowest after %.2f s.%n%n"
            .formatted(
                triangle.covered("branch"),
                triangle.ledger().items().size(),
                triangle.longestWait()));
    Results.header(text, "Merge, k | paths | infeasible prefixes | complete | seconds");
    for (int k : List.of(2, 5, 10)) {
      Generated run =
          generate(
              new Program("Merge", "merge.c", "merge", "lengths_fit", ""),
              "-DK=" + k,
              "--criterion=k-paths=" + k,
              STRATEGY,
              "--external-aliases=forbidden",
              "--budget=5m",
              "--kept-tests=10");
      JsonNode paths = run.result().required("paths");
      Results.row(
          text,
          k,
          paths.required("feasible"),
          paths.required("infeasible"),
          paths.required("complete").asBoolean() ? "yes" : "no",
          run.seconds());
    }
  }

  private void solvers(StringBuilder text) {
    List<Strategy> strategies =
        List.of(
            new TreeOptions(
                    TreeOptions.Backend.SMT,
                    TreeOptions.DEFAULT.maxRepeats(),
                    Map.of(),
                    Optional.empty())
                .strategy(),
            CONSTRAINTS,
            TreeOptions.DEFAULT.strategy());
    strategies.forEach(each -> search(PROGRAMS.get(1), "branch", each, 12)); // loads the solvers
    Results.header(
        text, "program | feasible targets | SMT | seconds | CP | seconds | MILP | seconds");
    for (Program program : PROGRAMS) {
      Ledger all =
          search(
                  program,
                  "mcdc",
                  org.farkas.app.search.Strategies.named("portfolio"),
                  Integer.MAX_VALUE)
              .ledger();
      List<Object> row =
          new ArrayList<>(List.of(program.name(), all.items().size() - all.infeasibleCount()));
      for (Strategy strategy : strategies) {
        InProcess run = search(program, "mcdc", strategy, all.coveredCount());
        row.addAll(List.of(run.covered("mcdc"), "%.2f".formatted(run.lastCovered())));
      }
      Results.row(text, row.toArray());
    }
  }

  private Path file(Program program) {
    return root.resolve("benchmarks/paths").resolve(program.file());
  }

  private InProcess search(Program program, String criteria, Strategy strategy, int enough) {
    return InProcess.search(
        file(program),
        List.of(program.flag()),
        program.function(),
        Optional.of(program.precondition()).filter(each -> !each.isEmpty()),
        criteria,
        strategy,
        enough);
  }

  private Generated generate(Program program, String flag, String... options) throws Exception {
    List<String> all = new ArrayList<>(List.of(options));
    if (!program.precondition().isEmpty()) {
      all.add("--precondition=" + program.precondition());
    }
    all.addAll(List.of("--", flag));
    return Generated.of(root, scratch, file(program), program.function(), all);
  }
}
