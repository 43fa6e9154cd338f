package org.farkas.criteria.names;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.SourceSpan;
import org.farkas.model.ControlFlow;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.EdgeLabel;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the decisions within macros that do not steer their function, such as the test of a log
 * level. They are often the last branch of a run, but never the cause of its result.
 */
@NullMarked
final class MacroAsides {
  private static final Pattern FIRST_WORD = Pattern.compile("(?!(?:if|while|for|return)\\b)\\w+");

  private final DecisionModel source;
  private final Map<String, Set<SourceSpan>> byFunction = new HashMap<>();

  MacroAsides(DecisionModel source) {
    this.source = source;
  }

  /** All decisions of one use of a macro have the same place. */
  boolean contains(Decision decision) {
    return byFunction
        .computeIfAbsent(
            decision.function(), name -> source.controlFlow(name).map(this::find).orElse(Set.of()))
        .contains(decision.where());
  }

  private Set<SourceSpan> find(ControlFlow graph) {
    Map<Integer, List<ControlFlow.Edge>> leaving =
        graph.edges().stream().collect(Collectors.groupingBy(ControlFlow.Edge::from));
    Set<SourceSpan> asides = new HashSet<>();
    for (ControlFlow.Edge edge : graph.edges()) {
      if (edge.label().orElse(null) instanceof EdgeLabel.Outcome(int id, boolean outcome)
          && outcome) {
        Decision decision = source.decisions().get(id);
        // The graph has the text as it is written, and the decision has it as it is expanded.
        Matcher written = FIRST_WORD.matcher(graph.nodes().get(edge.from()).text());
        if (written.lookingAt()
            && !decision.text().contains(written.group())
            && nextLines(graph, leaving, edge.from()).size() <= 1) {
          asides.add(decision.where());
        }
      }
    }
    return asides;
  }

  /** The nodes on other lines to which control passes from a node; one if its branches join. */
  private static Set<Integer> nextLines(
      ControlFlow graph, Map<Integer, List<ControlFlow.Edge>> leaving, int start) {
    int line = graph.nodes().get(start).line();
    Set<Integer> seen = new HashSet<>(Set.of(start));
    Set<Integer> next = new HashSet<>();
    Deque<Integer> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      for (ControlFlow.Edge edge : leaving.getOrDefault(open.pop(), List.of())) {
        int there = graph.nodes().get(edge.to()).line();
        if (edge.to() == ControlFlow.STOP || (there != line && there != 0)) {
          next.add(edge.to());
        } else if (seen.add(edge.to())) {
          open.push(edge.to());
        }
      }
    }
    return next;
  }
}
