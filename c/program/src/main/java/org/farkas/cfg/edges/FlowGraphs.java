package org.farkas.cfg.edges;

import java.util.Map;
import java.util.Optional;
import org.farkas.model.ControlFlow;
import org.farkas.model.EdgeModel;
import org.jspecify.annotations.NullMarked;

/** The graphs of a file by the names of their functions. A graph is analysed only on request. */
@NullMarked
public record FlowGraphs(Map<String, FlowGraph> graphs) implements EdgeModel {
  public FlowGraphs {
    graphs = Map.copyOf(graphs);
  }

  @Override
  public Summary of(String function) {
    FlowGraph graph = graphs.get(function);
    return graph == null ? NONE.of(function) : UnconstrainedEdges.of(graph).summary();
  }

  @Override
  public Optional<ControlFlow> controlFlow(String function) {
    return Optional.ofNullable(graphs.get(function)).map(FlowGraph::controlFlow);
  }
}
