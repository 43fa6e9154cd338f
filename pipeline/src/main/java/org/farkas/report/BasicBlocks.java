package org.farkas.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.model.ControlFlow;
import org.farkas.model.DecisionModel;
import org.farkas.model.EdgeLabel;
import org.farkas.model.SourceFunction;
import org.farkas.model.SwitchInfo;
import org.jspecify.annotations.NullMarked;

/** Condenses a control-flow graph into basic blocks. A branch is a block of its own. */
@NullMarked
final class BasicBlocks {
  private static final int MAX_STATEMENTS = 4;

  private final ControlFlow flow;
  private final List<List<ControlFlow.Edge>> leaving = new ArrayList<>();
  private final int[] entering;

  /** The first node of each block, and the reverse. */
  private final List<Integer> heads = new ArrayList<>(List.of(ControlFlow.START, ControlFlow.STOP));

  private final Map<Integer, Integer> numbers =
      new HashMap<>(Map.of(ControlFlow.START, 0, ControlFlow.STOP, 1));

  private BasicBlocks(ControlFlow flow) {
    this.flow = flow;
    this.entering = new int[flow.nodes().size()];
    flow.nodes().forEach(_ -> leaving.add(new ArrayList<>()));
    for (ControlFlow.Edge edge : flow.edges()) {
      leaving.get(edge.from()).add(edge);
      entering[edge.to()]++;
    }
  }

  /** The blocks that the entry reaches. */
  static Outline.Body of(DecisionModel model, SourceFunction function, ControlFlow flow) {
    BasicBlocks graph = new BasicBlocks(flow);
    List<Outline.Block> blocks = new ArrayList<>();
    List<Outline.Edge> edges = new ArrayList<>();
    for (int block = 0; block < graph.heads.size(); block++) {
      List<Integer> run = graph.run(graph.heads.get(block));
      blocks.add(graph.block(run));
      for (ControlFlow.Edge edge : graph.leaving.get(run.getLast())) {
        edges.add(edge(model, block, graph.blockAt(edge.to()), edge));
      }
    }
    SourceSpan where = function.where();
    return new Outline.Body(function.name(), where.file(), where.line(), blocks, edges);
  }

  /** The nodes that always run in sequence from this one. */
  private List<Integer> run(int head) {
    List<Integer> run = new ArrayList<>(List.of(head));
    while (run.getLast() > ControlFlow.STOP && leaving.get(run.getLast()).size() == 1) {
      int next = leaving.get(run.getLast()).getFirst().to();
      if (next == ControlFlow.STOP || entering[next] > 1 || leaving.get(next).size() > 1) {
        break;
      }
      run.add(next);
    }
    return run;
  }

  /** The block that shows what runs from this node on. Runs with nothing to show are skipped. */
  private int blockAt(int node) {
    Set<Integer> seen = new HashSet<>();
    int head = node;
    while (seen.add(head)) {
      List<Integer> run = run(head);
      List<ControlFlow.Edge> next = leaving.get(run.getLast());
      if (next.size() != 1 || !statements(run).isEmpty()) {
        break;
      }
      head = next.getFirst().to();
    }
    if (numbers.putIfAbsent(head, heads.size()) == null) {
      heads.add(head);
    }
    return Objects.requireNonNull(numbers.get(head));
  }

  /** Instructions count once per line; those that compute a branch's condition belong to it. */
  private List<ControlFlow.Node> statements(List<Integer> run) {
    List<ControlFlow.Node> all = new ArrayList<>();
    for (int node : run) {
      ControlFlow.Node each = flow.nodes().get(node);
      if (!each.equals(ControlFlow.Node.UNNAMED)
          && !(each.text().isEmpty() && !all.isEmpty() && all.getLast().equals(each))) {
        all.add(each);
      }
    }
    List<ControlFlow.Edge> next = leaving.get(run.getLast());
    if (next.size() == 1 && leaving.get(next.getFirst().to()).size() > 1 && !all.isEmpty()) {
      int branchLine = flow.nodes().get(next.getFirst().to()).line();
      if (all.getLast().equals(new ControlFlow.Node(branchLine, ""))) {
        all.removeLast();
      }
    }
    return all;
  }

  private Outline.Block block(List<Integer> run) {
    List<ControlFlow.Node> all = statements(run);
    int omitted = Math.max(0, all.size() - MAX_STATEMENTS);
    if (omitted > 0) {
      all.subList(MAX_STATEMENTS - 1, all.size() - 1).clear();
    }
    return new Outline.Block(all, omitted);
  }

  private static Outline.Edge edge(DecisionModel model, int from, int to, ControlFlow.Edge edge) {
    return switch (edge.label().orElseGet(EdgeLabel.Entry::new)) {
      case EdgeLabel.Outcome each ->
          new Outline.Edge(
              from,
              to,
              "d" + each.decision() + "." + each.outcome(),
              Boolean.toString(each.outcome()));
      case EdgeLabel.Case each -> {
        SwitchInfo info = model.switches().get(each.switchId());
        SwitchInfo.CaseLabel label = info.cases().get(each.caseIndex());
        String text = label.text().replace("switch (" + info.text() + ") ", "");
        yield new Outline.Edge(
            from,
            to,
            "s" + each.switchId() + ".case" + each.caseIndex(),
            label.implicit() ? "default" : text);
      }
      case EdgeLabel.Entry _ ->
          new Outline.Edge(from, to, "", edge.exceptional() ? "exception" : "");
    };
  }
}
