package org.farkas.frontend.clang.flow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.base.DebugLog;
import org.farkas.cfg.edges.FlowGraph;
import org.farkas.cfg.edges.FlowGraphs;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.instrument.DecisionFinder;
import org.farkas.model.EdgeLabel;
import org.jspecify.annotations.NullMarked;

/** Collects the control-flow graphs of a file's functions, and labels their branches. */
@NullMarked
public final class FlowGraphReader {
  private final String text;
  private final OriginalText original;
  private final NoReturnFunctions noReturn = new NoReturnFunctions();
  private final List<Body> bodies = new ArrayList<>();
  private final Optional<CppFlow> cpp;
  private final List<String> notes = new ArrayList<>();

  /** The spellings of the functions without a graph. */
  private final Set<String> skipped = new HashSet<>();

  /**
   * The graph of a function.
   *
   * @param name in the source model
   * @param spelling as calls write it
   */
  private record Body(String name, String spelling, GraphDraft draft) {}

  /** Creates a reader for a preprocessed text of C. */
  public FlowGraphReader(String text, OriginalText original) {
    this(text, original, Optional.empty());
  }

  private FlowGraphReader(String text, OriginalText original, Optional<CppFlow> cpp) {
    this.original = original;
    this.text = text;
    this.cpp = cpp;
  }

  /** A reader for a C++ text. The caller must {@link #add} all these definitions. */
  public static FlowGraphReader ofCpp(
      String text, OriginalText original, List<AstNode> definitions) {
    return new FlowGraphReader(text, original, Optional.of(new CppFlow(definitions)));
  }

  /** Adds a function definition under its name in the source model. */
  public void add(String name, AstNode definition) {
    Optional<String> unmodelled = cpp.flatMap(_ -> CppFlow.unmodelled(definition, text));
    if (unmodelled.isPresent()) {
      skip(definition, "it uses " + unmodelled.get().replaceAll("\\s+", " "));
      return;
    }
    try {
      GraphDraft draft = BodyFlow.of(definition, text, original, noReturn, cpp);
      bodies.add(new Body(name, definition.spelling(), draft));
    } catch (RuntimeException e) {
      if (cpp.isEmpty()) {
        throw e;
      }
      DebugLog.failure("the control flow of " + name + " cannot be read", e);
      skip(definition, "Farkas failed to read it (a fault of Farkas, not of the source)");
    }
  }

  private void skip(AstNode definition, String reason) {
    skipped.add(definition.spelling());
    notes.add(
        ("%s: %s has no control-flow graph, because %s; all its branches count as unconstrained"
                + " edges")
            .formatted(original.whereNamed(definition), definition.spelling(), reason));
  }

  /** Tells the user of the functions that have no graph. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** The graphs, labelled with the decisions and switches of a finder that has finished. */
  public FlowGraphs graphs(DecisionFinder finder) {
    Function<GraphDraft.Side, Optional<EdgeLabel>> labels =
        side ->
            switch (side) {
              case GraphDraft.Outcome(AstNode.Extent first, boolean outcome) ->
                  finder
                      .decisionStartingWith(first.start(), first.end())
                      .filter(each -> each.kind().controlling())
                      .map(each -> new EdgeLabel.Outcome(each.id(), outcome));
              case GraphDraft.Case(AstNode.Extent operand, int index) ->
                  Optional.ofNullable(finder.switchesByOperand().get(operand.start()))
                      .map(each -> new EdgeLabel.Case(each.id(), index));
            };
    Set<String> terminating = terminating();
    Map<String, FlowGraph> graphs = new HashMap<>();
    bodies.forEach(
        body -> graphs.put(body.name(), body.draft().graph(labels, terminating, cpp.isPresent())));
    return new FlowGraphs(graphs);
  }

  /** The functions of the file that may end the run or throw, directly or through their callees. */
  private Set<String> terminating() {
    Set<String> found = new HashSet<>(skipped);
    found.add(GraphDraft.THROWING);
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
