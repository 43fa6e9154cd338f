package org.farkas.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.search.Strategies;
import org.farkas.cfg.edges.FlowGraph;
import org.farkas.cfg.edges.FlowGraphs;
import org.farkas.criteria.BranchCriterion;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.EdgeLabel;
import org.farkas.model.SwitchInfo;
import org.farkas.search.Candidate;
import org.farkas.search.SearchedUnit;
import org.farkas.strategy.trees.TreeOptions;
import org.farkas.systems.TaoSystem;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.trace.EvaluationTree;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceWord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The strategy {@code trees} and the criterion {@code unconstrained-edges} on generated programs.
 */
class TreesOracleTest {
  private static final long BUDGET_MILLIS = 2_000;

  @TempDir Path folder;

  static Stream<Long> seeds() {
    return ExhaustionOracleTest.seeds();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sampled(every = 12)
  void treesCoverOnlyWhatIsReachableAndProveNothing(long seed) throws IOException {
    ExhaustionOracle.Outcome outcome =
        ExhaustionOracle.compare(
            ExhaustionProgramGenerator.generate(seed),
            folder,
            BUDGET_MILLIS,
            seed % 2 == 0 ? "branch,mcdc" : "unconstrained-edges",
            TaoSystem.strategy(TreeOptions.DEFAULT));
    assertThat(outcome.wrong()).as(outcome.unit().text()).isEmpty();
    assertThat(outcome.infeasible()).isZero();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @InTier(Tier.ALL)
  void thePortfolioDecidesEveryUnconstrainedEdge(long seed) throws IOException {
    ExhaustionOracle.Outcome outcome =
        ExhaustionOracle.compare(
            ExhaustionProgramGenerator.generate(seed), folder, 20_000, "unconstrained-edges");
    assertThat(outcome.wrong()).as(outcome.unit().text()).isEmpty();
    assertThat(outcome.open()).as(outcome.unit().text()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @InTier(Tier.ALL)
  void everyRunOfAGeneratedProgramIsAPathOfItsGraph(long seed) {
    assertRunsArePaths(ExhaustionProgramGenerator.generate(seed).text());
  }

  @Test
  void everyRunThroughUnusualControlFlowIsAPathOfItsGraph() {
    assertRunsArePaths(
        """
        #include <stdlib.h>
        #define SKIP(x) ({ __label__ out; int r = 0; if (x) goto out; r = 1; out: r; })
        static int stop(int x) { if (x == 99) exit(0); return x & 1; }
        int unit(unsigned char a, unsigned char b, unsigned char c) {
          int n = a & 3, sum = SKIP(a > 9) + SKIP(!b);
          switch (c & 3) {
          case 0: do { sum++;
          default:     if (b == 5) continue;
                       __attribute__((fallthrough));
          case 2:      if (b == 6) break;
                  } while (!(n-- <= 0));
          }
          for (int i = a ? 0 : 1; ; i += b > 7 ? 1 : 2) {
            if (i > 2 || (c > 9 ? stop(a) : b == 1)) break;
            if (i == 1) continue;
            sum += c ?: (b == 3 ? 4 : 5);
          }
        again:
          while (1) { if (sum++ % 3 == 0) break; if (c == 200) { c = 0; goto again; } }
          do { if (b == 77) return 1; } while (0);
          return a == 4 && (b > 2 ? c : 0);
        }
        """);
  }

  /** Follows the branches that native runs take in {@code unit} through its control-flow graph. */
  private void assertRunsArePaths(String text) {
    SearchedUnit searched =
        SearchedUnit.of(
            folder,
            text,
            new BranchCriterion(),
            BUDGET_MILLIS,
            false,
            task -> Strategies.named("explore").run(task, 1));
    DecisionModel source = searched.ledger().source();
    FlowGraph graph = ((FlowGraphs) source.edges()).graphs().get("unit");
    assertThat(searched.result().candidates()).isNotEmpty();
    for (Candidate run : searched.result().candidates()) {
      Set<Integer> nodes = step(graph, Set.of(FlowGraph.START), new EdgeLabel.Entry());
      for (EdgeLabel label : labels(source, run.usable())) {
        nodes = step(graph, nodes, label);
        assertThat(nodes).as("%s in %s", label, text).isNotEmpty();
      }
      assertThat(!run.clean() || nodes.contains(FlowGraph.STOP)).as(text).isTrue();
    }
  }

  /** The nodes after an edge with this label and any edges without a label. */
  private static Set<Integer> step(FlowGraph graph, Set<Integer> from, EdgeLabel label) {
    Set<Integer> nodes = new HashSet<>(ends(graph, from, Optional.of(label)));
    while (nodes.addAll(ends(graph, nodes, Optional.empty()))) {}
    return nodes;
  }

  private static List<Integer> ends(FlowGraph graph, Set<Integer> from, Optional<EdgeLabel> label) {
    return graph.edges().stream()
        .filter(edge -> from.contains(edge.from()) && edge.label().equals(label))
        .map(FlowGraph.Edge::to)
        .toList();
  }

  private static List<EdgeLabel> labels(DecisionModel source, Trace trace) {
    List<EdgeLabel> labels = new ArrayList<>();
    int at = 0;
    while (at < trace.size()) {
      int word = trace.word(at++);
      int id = TraceWord.payload(word) >> 1;
      boolean value = (word & 1) == 1;
      if (TraceWord.kind(word) == TraceWord.SWITCH) {
        SwitchInfo info = source.switches().get(TraceWord.payload(word));
        long operand = Integer.toUnsignedLong(trace.word(at)) | (long) trace.word(at + 1) << 32;
        at += 2;
        if (info.function().equals("unit")) {
          labels.add(new EdgeLabel.Case(info.id(), info.select(operand)));
        }
      } else if (TraceWord.kind(word) == TraceWord.END) {
        addOutcome(source.decisions().get(id), value, labels);
      } else if (TraceWord.kind(word) == TraceWord.CONDITION) {
        Decision decision = source.decisions().get(source.conditions().get(id).decision());
        if (decision.conditions().size() == 1) {
          addOutcome(
              decision, EvaluationTree.of(decision).start().next(value).row().outcome(), labels);
        }
      }
    }
    return labels;
  }

  private static void addOutcome(Decision decision, boolean outcome, List<EdgeLabel> labels) {
    if (decision.function().equals("unit") && decision.kind().controlling()) {
      labels.add(new EdgeLabel.Outcome(decision.id(), outcome));
    }
  }
}
