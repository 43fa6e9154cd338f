package org.farkas.frontend.clang.probes;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.frontend.clang.flow.EventGraph;
import org.jspecify.annotations.NullMarked;

/**
 * Follows the paths from the definitions of one variable to its uses, up to the next definition.
 */
@NullMarked
final class DefClearPaths {
  /** The code of a path starts as 1 and gets the bits of each outcome, until it reaches this. */
  static final int CODE_LIMIT = 1 << 18;

  private static final int MAX_PATHS_PER_PAIR = 64;
  private static final int MAX_STEPS = 20_000;

  private final FunctionEvents function;
  private final Variable variable;
  private final Predicate<Event> unknownWrite;

  /** The nodes from which a use can be reached before a definition. */
  private final BitSet live = new BitSet();

  /** A path from a definition; it counts only the outcomes of decisions. */
  record Path(int code, List<String> steps) {}

  /**
   * What a definition reaches.
   *
   * @param doubtful the uses that it may reach after a write that the program cannot notice
   */
  record Reach(Set<Event.Access> uses, Set<Event.Access> doubtful) {}

  /**
   * The paths from a definition.
   *
   * @param more the uses to which further paths lead
   */
  record Listing(Map<Event.Access, Set<Path>> paths, Set<Event.Access> more) {}

  private record Step(int node, Path path, List<EventGraph.Edge> taken) {}

  DefClearPaths(FunctionEvents function, Variable variable, Predicate<Event> unknownWrite) {
    this.function = function;
    this.variable = variable;
    this.unknownWrite = unknownWrite;
    int before;
    do {
      before = live.cardinality();
      for (int node = function.graph().successors().size() - 1; node >= 0; node--) {
        if (use(node).isPresent() || (!defines(node) && liveAfter(node))) {
          live.set(node);
        }
      }
    } while (live.cardinality() > before);
  }

  private List<EventGraph.Edge> edges(int node) {
    return function.graph().successors().get(node);
  }

  private boolean liveAfter(int node) {
    return edges(node).stream().anyMatch(edge -> live.get(edge.to()));
  }

  /** Whether a use can follow this outcome before a definition does. */
  boolean liveAfter(Branch branch, int outcome) {
    return function.graph().successors().stream()
        .flatMap(List::stream)
        .anyMatch(e -> e.branch() == branch.key() && e.outcome() == outcome && live.get(e.to()));
  }

  private Optional<Event.Access> use(int node) {
    return function.graph().events().get(node) instanceof Event.Access access
            && access.reads()
            && access.variable().contains(variable)
        ? Optional.of(access)
        : Optional.empty();
  }

  private boolean defines(int node) {
    Event event = function.graph().events().get(node);
    return event != null && defines(event);
  }

  /** Also true for a declaration without an initialiser, which ends the earlier definition. */
  boolean defines(Event event) {
    return switch (event) {
      case Event.Access access -> access.writes() && access.variable().contains(variable);
      case Event.Declaration declaration -> declaration.variable().contains(variable);
      case Event.PointerWrite _, Event.Call _ -> false;
    };
  }

  Reach reach(List<Integer> definition) {
    Set<Integer> nodes = after(definition);
    List<Integer> doubts =
        nodes.stream()
            .filter(
                node ->
                    Stream.ofNullable(function.graph().events().get(node)).anyMatch(unknownWrite))
            .toList();
    return new Reach(uses(nodes), uses(after(doubts)));
  }

  private Set<Event.Access> uses(Collection<Integer> nodes) {
    Set<Event.Access> uses = new LinkedHashSet<>();
    nodes.forEach(node -> use(node).ifPresent(uses::add));
    return uses;
  }

  private Set<Integer> after(List<Integer> starts) {
    Set<Integer> seen = new TreeSet<>();
    Deque<Integer> pending = new ArrayDeque<>(starts);
    while (!pending.isEmpty()) {
      for (EventGraph.Edge edge : edges(pending.poll())) {
        if (live.get(edge.to()) && seen.add(edge.to()) && !defines(edge.to())) {
          pending.add(edge.to());
        }
      }
    }
    return seen;
  }

  /** The shortest paths that take no outcome more than {@code iterations} times. */
  Listing list(List<Integer> definition, int iterations) {
    Map<Event.Access, Set<Path>> paths = new HashMap<>();
    Set<Event.Access> more = new HashSet<>();
    Set<List<Integer>> seen = new HashSet<>();
    Set<Integer> cut = new TreeSet<>();
    Deque<Step> pending = new ArrayDeque<>();
    definition.forEach(node -> pending.add(new Step(node, new Path(1, List.of()), List.of())));
    while (!pending.isEmpty()) {
      Step step = pending.poll();
      for (EventGraph.Edge edge : edges(step.node())) {
        Step next = along(step, edge);
        if (!live.get(edge.to()) || !seen.add(List.of(edge.to(), next.path().code()))) {
          continue;
        }
        if (next.path().code() >= CODE_LIMIT
            || Collections.frequency(next.taken(), edge) > iterations
            || seen.size() > MAX_STEPS) {
          cut.add(edge.to());
          continue;
        }
        use(edge.to()).ifPresent(use -> add(use, next.path(), paths, more));
        if (!defines(edge.to())) {
          pending.add(next);
        }
      }
    }
    more.addAll(uses(cut));
    more.addAll(uses(after(cut.stream().filter(node -> !defines(node)).toList())));
    return new Listing(paths, more);
  }

  private static void add(
      Event.Access use, Path path, Map<Event.Access, Set<Path>> paths, Set<Event.Access> more) {
    Set<Path> known = paths.computeIfAbsent(use, _ -> new LinkedHashSet<>());
    if (known.size() < MAX_PATHS_PER_PAIR) {
      known.add(path);
    } else {
      more.add(use);
    }
  }

  private Step along(Step step, EventGraph.Edge edge) {
    Branch branch = function.branches().get(edge.branch());
    if (branch == null) {
      return new Step(edge.to(), step.path(), step.taken());
    }
    Path path =
        new Path(
            (step.path().code() << branch.bits()) + edge.outcome(),
            with(step.path().steps(), branch.step(edge.outcome())));
    return new Step(edge.to(), path, with(step.taken(), edge));
  }

  private static <T> List<T> with(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
