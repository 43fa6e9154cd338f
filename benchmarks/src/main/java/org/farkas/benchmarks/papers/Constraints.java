package org.farkas.benchmarks.papers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Generated;
import org.farkas.benchmarks.Results;
import org.jspecify.annotations.NullMarked;

/**
 * Runs our versions of the programs of Sakti (2014, tables 4.2 to 4.7) with the constraint
 * strategy. Run through {@code benchmarks/benchmark constraints}.
 */
@NullMarked
public final class Constraints {
  private static final String STRATEGY = "--strategy=constraints";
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
    Arguments given = new Arguments("constraints PART", arguments);
    Constraints benchmark = new Constraints(Arguments.ROOT);
    for (String part : given.parts(List.of("du-paths", "paths"))) {
      StringBuilder text =
          new StringBuilder(
              "By `benchmarks/benchmark constraints %s` on %s, %d processors.%n%n"
                  .formatted(
                      part,
                      LocalDate.now(ZoneOffset.UTC),
                      Runtime.getRuntime().availableProcessors()));
      if (part.equals("du-paths")) {
        benchmark.duPaths(text);
      } else {
        benchmark.paths(text);
      }
      System.out.println(text);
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

  private Path file(Program program) {
    return root.resolve("benchmarks/data/paths").resolve(program.file());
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
