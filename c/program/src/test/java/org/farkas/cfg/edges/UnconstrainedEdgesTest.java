package org.farkas.cfg.edges;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.model.EdgeLabel;
import org.junit.jupiter.api.Test;

class UnconstrainedEdgesTest {
  /** Edges as {@code 1-2}; S is the start and E the end. */
  private static List<String> blocks(String edges) {
    List<String> names = List.of(edges.strip().split("\\s+"));
    List<FlowGraph.Edge> graph = new ArrayList<>();
    for (String name : names) {
      String[] ends = name.split("-", -1);
      graph.add(new FlowGraph.Edge(node(ends[0]), node(ends[1]), Optional.empty()));
    }
    return UnconstrainedEdges.of(new FlowGraph(graph, List.of())).blocks().stream()
        .map(block -> block.stream().map(names::get).collect(Collectors.joining(" ")))
        .toList();
  }

  private static int node(String name) {
    return switch (name) {
      case "S" -> FlowGraph.START;
      case "E" -> FlowGraph.STOP;
      default -> Integer.parseInt(name) + 1;
    };
  }

  @Test
  void wordCountHasTheFiveBlocksOfTheThesis() {
    assertThat(
            blocks(
                """
                S-1 1-2 2-3 3-4 4-5 5-6 6-7 6-16 7-8 8-9 8-10 9-10 10-11 10-12 11-15 12-13 12-15
                13-14 14-15 15-6 16-17 17-18 18-E
                """))
        .containsExactlyInAnyOrder("8-10", "8-9 9-10", "10-11 11-15", "12-15", "12-13 13-14 14-15");
  }

  @Test
  void programZeroHasTheThreeBlocksOfTheThesis() {
    assertThat(blocks("S-5 5-6 5-8 6-7 6-5 7-5 8-E")).containsExactlyInAnyOrder("6-5", "6-7 7-5");
    assertThat(blocks("S-13 13-14 14-E")).containsExactly("S-13 13-14 14-E");
  }

  /** Checks the definition by reachability alone, on graphs that need not be reducible. */
  @Test
  void everyEdgeIsForcedByAnUnconstrainedBlockAndNoBlockByAnother() {
    for (int seed = 0; seed < 500; seed++) {
      FlowGraph graph = randomGraph(new Random(seed), 100);
      List<Integer> chosen =
          UnconstrainedEdges.of(graph).blocks().stream().map(List::getFirst).toList();
      for (int i = 0; i < graph.edges().size(); i++) {
        int edge = i;
        List<Integer> forcing = chosen.stream().filter(each -> forces(graph, each, edge)).toList();
        assertThat(forcing).as("edge %d of %s", edge, graph).isNotEmpty();
        if (chosen.contains(edge)) {
          assertThat(forcing).as("edge %d of %s", edge, graph).containsExactly(edge);
        }
      }
    }
  }

  @Test
  void theChosenLabelsForceAllLabelsWhenSomeEdgesHaveNone() {
    for (int seed = 0; seed < 500; seed++) {
      FlowGraph graph = randomGraph(new Random(seed), 60);
      Set<EdgeLabel> implied = UnconstrainedEdges.of(graph).summary().implied();
      Map<Boolean, List<Integer>> byImplied =
          IntStream.range(0, graph.edges().size())
              .boxed()
              .filter(edge -> graph.edges().get(edge).label().isPresent())
              .collect(
                  Collectors.partitioningBy(
                      edge -> implied.contains(graph.edges().get(edge).label().get())));
      for (int edge : byImplied.get(true)) {
        assertThat(byImplied.get(false))
            .as("edge %d of %s", edge, graph)
            .anyMatch(each -> forces(graph, each, edge));
      }
    }
  }

  /** A chain from start to stop, so that every edge is on a complete path, with further edges. */
  private static FlowGraph randomGraph(Random random, int labelledPercent) {
    int nodes = 1 + random.nextInt(10);
    List<int[]> ends = new ArrayList<>();
    for (int i = 0; i <= nodes; i++) {
      ends.add(new int[] {i == 0 ? FlowGraph.START : i + 1, i == nodes ? FlowGraph.STOP : i + 2});
    }
    for (int i = random.nextInt(8); i > 0; i--) {
      ends.add(new int[] {2 + random.nextInt(nodes), 1 + random.nextInt(nodes + 1)});
    }
    List<FlowGraph.Edge> edges = new ArrayList<>();
    for (int[] each : ends) {
      Optional<EdgeLabel> label =
          random.nextInt(100) < labelledPercent
              ? Optional.of(new EdgeLabel.Case(0, edges.size()))
              : Optional.empty();
      edges.add(new FlowGraph.Edge(each[0], each[1], label));
    }
    return new FlowGraph(edges, List.of());
  }

  /** Whether every complete path through one edge also takes another. */
  private static boolean forces(FlowGraph graph, int edge, int other) {
    FlowGraph.Edge through = graph.edges().get(edge);
    return edge == other
        || !reachable(graph, FlowGraph.START, other).contains(through.from())
        || !reachable(graph, through.to(), other).contains(FlowGraph.STOP);
  }

  private static Set<Integer> reachable(FlowGraph graph, int from, int withoutEdge) {
    Set<Integer> nodes = new HashSet<>(Set.of(from));
    for (int round = 0; round < graph.edges().size(); round++) {
      for (int i = 0; i < graph.edges().size(); i++) {
        if (i != withoutEdge && nodes.contains(graph.edges().get(i).from())) {
          nodes.add(graph.edges().get(i).to());
        }
      }
    }
    return nodes;
  }
}
