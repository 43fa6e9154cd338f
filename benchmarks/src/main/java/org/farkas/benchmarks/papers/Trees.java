package org.farkas.benchmarks.papers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Results;
import org.jspecify.annotations.NullMarked;

/**
 * Runs our versions of the twelve programs of Lapierre (1998), and prints the tables of that thesis
 * beside its figures. Run through {@code benchmarks/benchmark trees}.
 */
@NullMarked
public final class Trees {
  private static final String EDGES = "--criterion=unconstrained-edges";
  private static final String TREES = "--strategy=trees";

  /** Every edge is a branch or leaves a statement. */
  private static final String ALL_EDGES = "--criterion=statement,branch";

  private final Path root;
  private final Path scratch;
  private final String budget;
  private final List<String> only;

  /**
   * The runs of one program.
   *
   * @param printed its row of {@code printed.csv}, by the names of the columns
   */
  private record Program(
      Map<String, String> printed,
      int edges,
      TreeRun milp,
      TreeRun upToTwo,
      TreeRun smt,
      TreeRun portfolio,
      TreeRun allEdges) {
    String printed(String column) {
      return printed.getOrDefault(column, "");
    }

    int feasible() {
      return portfolio.targets("total") - portfolio.targets("infeasible");
    }
  }

  private Trees(Arguments given) throws IOException {
    root = Arguments.ROOT;
    budget = given.text("--budget").orElse("10s");
    only = given.list("--only");
    scratch = Files.createTempDirectory("farkas-trees");
  }

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.ROOT);
    new Trees(new Arguments("trees --budget=TIME --only=PROGRAM,...", arguments)).run();
  }

  private void run() throws Exception {
    List<String> lines = Files.readAllLines(root.resolve("benchmarks/data/edges/printed.csv"));
    String[] columns = lines.getFirst().split(",", -1);
    List<Program> programs = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] cells = line.split(",", -1);
      if (only.isEmpty() || only.contains(cells[0])) {
        System.err.println(cells[0]);
        programs.add(
            measure(
                cells[0],
                IntStream.range(0, cells.length)
                    .boxed()
                    .collect(Collectors.toMap(i -> columns[i], i -> cells[i]))));
      }
    }
    programs.add(total(programs));
    StringBuilder text = new StringBuilder();
    text.append(
        "By `benchmarks/benchmark trees --budget %s` on %s, %d processors.%n"
            .formatted(
                budget, LocalDate.now(ZoneOffset.UTC), Runtime.getRuntime().availableProcessors()));
    coverage(text, programs);
    sizesByRepeats(text, programs);
    comparison(text, programs);
    sizes(text, programs);
    System.out.println(text);
  }

  private Program measure(String name, Map<String, String> printed) throws Exception {
    EdgeProgram program = EdgeProgram.read(root, name, scratch);
    return new Program(
        printed,
        program.edges(),
        generate(program, true, EDGES, TREES),
        generate(program, false, EDGES, TREES, "--tree-repeats=2"),
        generate(program, false, EDGES, TREES, "--tree-solver=smt"),
        generate(program, false, EDGES),
        generate(program, true, ALL_EDGES, TREES));
  }

  private TreeRun generate(EdgeProgram program, boolean export, String... options)
      throws Exception {
    List<String> all = Stream.concat(Stream.of(options), Stream.of("--budget=" + budget)).toList();
    List<TreeRun> runs = new ArrayList<>();
    for (String function : program.functions()) {
      runs.add(TreeRun.of(root, scratch, program.file(), function, export, all));
    }
    return TreeRun.sum(runs);
  }

  private static Program total(List<Program> programs) {
    Function<Function<Program, TreeRun>, TreeRun> sum =
        run -> TreeRun.sum(programs.stream().map(run).toList());
    Map<String, String> printed = new HashMap<>(Map.of("program", "all"));
    for (String column : List.of("seconds", "all seconds")) {
      printed.put(
          column,
          "%.1f"
              .formatted(
                  programs.stream()
                      .mapToDouble(each -> Double.parseDouble(each.printed(column)))
                      .sum()));
    }
    return new Program(
        printed,
        programs.stream().mapToInt(Program::edges).sum(),
        sum.apply(Program::milp),
        sum.apply(Program::upToTwo),
        sum.apply(Program::smt),
        sum.apply(Program::portfolio),
        sum.apply(Program::allEdges));
  }

  private static void table(
      StringBuilder text,
      String title,
      String columns,
      List<Program> programs,
      Function<Program, Object[]> cells) {
    text.append("\n").append(title).append("\n\n");
    Results.header(text, "program | " + columns);
    for (Program program : programs) {
      Results.row(
          text,
          Stream.concat(Stream.of(program.printed("program")), Stream.of(cells.apply(program)))
              .toArray());
    }
  }

  private static void coverage(StringBuilder text, List<Program> programs) {
    table(
        text,
        "Edges, unconstrained edges (UE), and how many UE are covered:",
        "functions | edges | UE | feasible | MILP | MILP, k ≤ 2 | SMT | left open by the portfolio",
        programs,
        each ->
            new Object[] {
              each.milp.results().size(),
              each.edges,
              each.milp.targets("total"),
              each.feasible(),
              each.milp.targets("covered"),
              each.upToTwo.targets("covered"),
              each.smt.targets("covered"),
              each.portfolio.targets("open")
            });
    Program all = programs.getLast();
    text.append(
        ("%nUE are %.1f %% of the edges (printed: 131 of 722 in 41 functions, 18.1 %%). MILP covers"
                + " %.1f %% of the feasible UE (printed: 129 of 131 UE, 98.5 %%).%n")
            .formatted(
                100.0 * all.milp.targets("total") / all.edges,
                100.0 * all.milp.targets("covered") / all.feasible()));
  }

  private static void sizesByRepeats(StringBuilder text, List<Program> programs) {
    table(
        text,
        "Trees for UE by k, as *solved / tried, mean nodes, mean rows of the program*:",
        "k = 0 | k = 1 | k = 2 | k > 2",
        programs,
        each ->
            IntStream.rangeClosed(0, 3)
                .mapToObj(k -> treeCell(each.milp.only(tree -> Math.min(tree.k(), 3) == k)))
                .toArray());
  }

  private static String treeCell(TreeRun run) {
    return run.trees().isEmpty()
        ? "-"
        : "%d / %d, %.0f, %.0f"
            .formatted(
                run.only(TreeRun.Tree::solved).trees().size(),
                run.trees().size(),
                run.mean(TreeRun.Tree::nodes),
                run.mean(TreeRun.Tree::rows));
  }

  private static void comparison(StringBuilder text, List<Program> programs) {
    table(
        text,
        "UE against all edges as targets, with the printed figures in parentheses:",
        "UE: covered % | trees | seconds | all edges: targets | covered % | trees | seconds",
        programs,
        each ->
            new Object[] {
              beside(each.milp.coveredPercent(), each.printed("coverage")),
                  each.milp.trees().size(),
              beside(each.milp.seconds(), each.printed("seconds")), each.allEdges.targets("total"),
              beside(each.allEdges.coveredPercent(), each.printed("all coverage")),
                  each.allEdges.trees().size(),
              beside(each.allEdges.seconds(), each.printed("all seconds"))
            });
  }

  private static void sizes(StringBuilder text, List<Program> programs) {
    table(
        text,
        "Mean size of a tree, with the printed paths, statements and symbols in parentheses:",
        "UE: paths | nodes | inputs | all edges: paths | nodes | inputs",
        programs,
        each ->
            Stream.concat(sizeCells(each, each.milp, ""), sizeCells(each, each.allEdges, "all "))
                .toArray());
  }

  private static Stream<String> sizeCells(Program program, TreeRun run, String prefix) {
    return Stream.of(
        beside(run.mean(TreeRun.Tree::paths), program.printed(prefix + "paths")),
        beside(run.mean(TreeRun.Tree::nodes), program.printed(prefix + "statements")),
        beside(run.mean(TreeRun.Tree::inputs), program.printed(prefix + "symbols")));
  }

  private static String beside(double measured, String printed) {
    return "%.1f".formatted(measured) + (printed.isEmpty() ? "" : " (" + printed + ")");
  }
}
