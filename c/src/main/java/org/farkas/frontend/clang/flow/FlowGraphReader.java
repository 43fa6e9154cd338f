package org.farkas.frontend.clang.flow;

import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.cfg.edges.FlowGraph;
import org.farkas.cfg.edges.FlowGraphs;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.model.EdgeLabel;
import org.jspecify.annotations.NullMarked;

/** Collects the control-flow graphs of a file's functions, and labels their branches. */
@NullMarked
public final class FlowGraphReader {
  private final String text;
  private final OriginalText original;
  private final NoReturnFunctions noReturn = new NoReturnFunctions();
  private final List<Body> bodies = new ArrayList<>();

  /**
   * The graph of a function.
   *
   * @param name in the source model
   * @param spelling as calls write it
   */
  private record Body(String name, String spelling, GraphDraft draft) {}

  /** Creates a reader for a preprocessed text. */
  public FlowGraphReader(String text, OriginalText original) {
    this.original = original;
    this.text = text;
  }

  /** Adds a function definition under its name in the source model. */
  public void add(String name, AstNode definition) {
    for (AstNode child : definition.children()) {
      if (child.kind() == CXCursor_CompoundStmt) {
        bodies.add(
            new Body(name, definition.spelling(), BodyFlow.of(child, text, original, noReturn)));
      }
    }
  }

  /** The graphs, labelled with the decisions and switches of a finder that has finished. */
  public FlowGraphs graphs(DecisionFinder finder) {
    Map<GraphDraft.Extent, Integer> decisions = new HashMap<>();
    Map<GraphDraft.Extent, Integer> switches = new HashMap<>();
    for (Site site : finder.sites()) {
      GraphDraft.Extent extent = new GraphDraft.Extent(site.start(), site.end());
      if (site instanceof Site.Switch marked) {
        switches.put(extent, marked.id());
      } else if (site instanceof Site.Condition marked) {
        int decision = finder.conditions().get(marked.id()).decision();
        if (finder.decisions().get(decision).kind().controlling()) {
          decisions.put(extent, decision);
        }
      }
    }
    Function<GraphDraft.Side, Optional<EdgeLabel>> labels =
        side ->
            switch (side) {
              case GraphDraft.Outcome each ->
                  Optional.ofNullable(decisions.get(each.firstCondition()))
                      .map(id -> new EdgeLabel.Outcome(id, each.outcome()));
              case GraphDraft.Case each ->
                  Optional.ofNullable(switches.get(each.operand()))
                      .map(id -> new EdgeLabel.Case(id, each.index()));
            };
    Set<String> terminating = terminating();
    Map<String, FlowGraph> graphs = new HashMap<>();
    bodies.forEach(body -> graphs.put(body.name(), body.draft().graph(labels, terminating)));
    return new FlowGraphs(graphs);
  }

  /** The functions of the file that may end the run, directly or through their callees. */
  private Set<String> terminating() {
    Set<String> found = new HashSet<>();
    int before;
    do {
      before = found.size();
      for (Body body : bodies) {
        if (!found.contains(body.spelling()) && body.draft().mayTerminate(found)) {
          found.add(body.spelling());
          found.add(GraphDraft.ANY_FUNCTION);
        }
      }
    } while (found.size() > before);
    return found;
  }
}
