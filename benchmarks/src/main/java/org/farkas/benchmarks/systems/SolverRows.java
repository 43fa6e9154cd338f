package org.farkas.benchmarks.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.benchmarks.papers.EdgeProgram;
import org.jspecify.annotations.NullMarked;

/** The systems that use no random inputs. */
@NullMarked
record SolverRows(Runs runs) {
  private Path own(String name) {
    return runs.root().resolve("benchmarks/data").resolve(name);
  }

  void arc(Path originals) {
    String options = "--criterion=condition --scope=all --budget=5m --function=";
    List<String> functions = new ArrayList<>(List.of("alt_sep_test"));
    "01234567_".chars().forEach(it -> functions.add("week" + (char) it));
    Runs.Units all =
        runs.of(
            "arc",
            functions.stream()
                .map(
                    it ->
                        Runs.line(
                            originals.resolve(it.startsWith("week") ? "week.c" : "tcas.c"),
                            options + it))
                .toList());
    for (int i = 0; i < functions.size(); i++) {
      Runs.row(functions.get(i), new Runs.Units(List.of(all.results().get(i))).verdicts());
    }
    Runs.row("all", all.verdicts());
  }

  void lateAliases() {
    Runs.row(
        "paths of getOrder for N = 3 to 8",
        paths(
            "late-aliases",
            IntStream.rangeClosed(3, 8),
            n ->
                Runs.line(
                    own("paths/getorder.c"),
                    "--function=get_order --precondition=is_permutation --budget=2m -- -DN=" + n)));
  }

  void cpa() {
    Runs.row(
        "du-paths of Dijkstra",
        runs.of(
                "cpa-stdg",
                List.of(
                    Runs.line(
                        own("paths/dijkstra.c"),
                        "--function=dijkstra --precondition=graph_fits --criterion=all-du-paths"
                            + " --deterministic -- -DN=2")))
            .verdicts());
    String options =
        "--function=merge --precondition=lengths_fit --external-aliases=forbidden --budget=5m";
    Runs.row(
        "paths of Merge for k = 2, 5, 10",
        paths(
            "cpa-stdg",
            IntStream.of(2, 5, 10),
            k ->
                Runs.line(
                    own("paths/merge.c"),
                    options + " --kept-tests=10 --criterion=k-paths=" + k + " -- -DK=" + k)));
  }

  private List<Integer> paths(String system, IntStream sizes, IntFunction<List<String>> line) {
    return runs.of(system, sizes.mapToObj(line).toList()).results().stream()
        .map(it -> it.requiredAt("/paths/feasible").asInt())
        .toList();
  }

  void tiwari() throws IOException {
    String options = "--minimise=greedy --deterministic --budget=3s --function=";
    Runs.Units all =
        runs.of(
            "tiwari",
            printed("tiwari")
                .map(it -> Runs.line(own("tiwari/" + it.getFirst()), options + it.get(1)))
                .toList());
    Runs.row(
        "mean condition coverage of the suites, %",
        "%.1f"
            .formatted(
                all.results().stream()
                    .map(it -> new Runs.Units(List.of(it)))
                    .mapToDouble(
                        it ->
                            100.0
                                * (it.count("covered") - it.count("notInSuite"))
                                / it.count("total"))
                    .average()
                    .orElseThrow()));
  }

  /** Each function has a run of its own, so that the tests of its callers do not count for it. */
  void tao() throws IOException {
    List<List<String>> lines = new ArrayList<>();
    for (List<String> cells : printed("edges").toList()) {
      EdgeProgram program = EdgeProgram.read(runs.root(), cells.getFirst(), runs.folder());
      for (String function : program.functions()) {
        lines.add(
            Runs.line(program.file(), "--scope=function --budget=10s --function=" + function));
      }
    }
    Runs.row("unconstrained edges", runs.of("tao", lines).verdicts());
  }

  private Stream<List<String>> printed(String folder) throws IOException {
    return Files.readAllLines(own(folder + "/printed.csv")).stream()
        .skip(1)
        .map(it -> List.of(it.split(",", -1)));
  }
}
