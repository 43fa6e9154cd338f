package org.farkas.benchmarks.papers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.farkas.benchmarks.Generated;
import org.jspecify.annotations.NullMarked;

/**
 * Runs of {@code farkas generate} on the functions of a program. Each function has a run of its
 * own, so that the tests of its callers do not count for it.
 *
 * @param results one for each function
 * @param trees the solved trees, if the run exported its programs
 */
@NullMarked
record TreeRun(List<JsonNode> results, List<Tree> trees) {
  /** A row of {@code trees.csv}. */
  record Tree(int k, int paths, int nodes, int inputs, int rows, boolean solved) {
    static Tree parse(String line) {
      String[] cells = line.split(",", -1);
      int[] numbers = Arrays.stream(cells, 2, 7).mapToInt(Integer::parseInt).toArray();
      return new Tree(
          numbers[0], numbers[1], numbers[2], numbers[3], numbers[4], cells[7].equals("solved"));
    }
  }

  static TreeRun of(
      Path root, Path scratch, Path file, String function, boolean export, List<String> options)
      throws Exception {
    Path programs = Files.createTempDirectory(scratch, "programs");
    List<String> all = new ArrayList<>(List.of("--scope=function", "--jobs=1"));
    all.addAll(options);
    if (export) {
      all.add("--export-lp=" + programs);
    }
    Generated run = Generated.of(root, scratch, file, function, all);
    List<Tree> trees = new ArrayList<>();
    for (Path index : files(programs, "trees.csv")) {
      Files.readAllLines(index).stream().skip(1).map(Tree::parse).forEach(trees::add);
    }
    return new TreeRun(List.of(run.result()), trees);
  }

  private static List<Path> files(Path folder, String name) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.endsWith(name)).sorted().toList();
    }
  }

  /** All of several runs. */
  static TreeRun sum(List<TreeRun> runs) {
    return new TreeRun(
        runs.stream().flatMap(run -> run.results.stream()).toList(),
        runs.stream().flatMap(run -> run.trees.stream()).toList());
  }

  /**
   * How many targets are {@code covered}, {@code infeasible} or {@code open}, or the {@code total}.
   */
  int targets(String kind) {
    return results.stream().mapToInt(each -> each.requiredAt("/targets/" + kind).asInt()).sum();
  }

  double coveredPercent() {
    return 100.0 * targets("covered") / targets("total");
  }

  double seconds() {
    return results.stream().mapToLong(each -> each.requiredAt("/effort/wallMillis").asLong()).sum()
        / 1e3;
  }

  /** The run with only some of its trees. */
  TreeRun only(Predicate<Tree> wanted) {
    return new TreeRun(results, trees.stream().filter(wanted).toList());
  }

  double mean(ToIntFunction<Tree> size) {
    return trees.stream().mapToInt(size).average().orElse(0);
  }
}
