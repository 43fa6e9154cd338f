package org.farkas.strategy.trees;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.Loops;
import org.farkas.criteria.Label;
import org.farkas.exec.machine.State;
import org.farkas.ir.CodePoint;
import org.farkas.model.Decision;
import org.farkas.search.UnitTask;
import org.farkas.search.reach.LabelPoints;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/**
 * The loops whose number of iterations the user has fixed. A path may leave such a loop by its
 * condition only after exactly that many iterations, and must leave it then. A {@code break} or
 * {@code return} may still leave it earlier.
 */
@NullMarked
final class FixedLoops {
  private static final Set<Decision.Kind> LOOPS =
      Set.of(Decision.Kind.WHILE, Decision.Kind.FOR, Decision.Kind.DO);

  private final Map<Integer, FixedLoop> byDecision = new HashMap<>();
  private final TraceReader reader;

  /**
   * A fixed loop.
   *
   * @param passes how often its condition is true
   * @param blocks of the loop, inner loops included
   */
  private record FixedLoop(int passes, String function, Set<Integer> blocks) {}

  /** A fixed loop that runs in the frame of this index. */
  private record Running(int decision, int frame) {}

  /** How often the condition of each running loop was true on a path. */
  static final class Progress {
    static final Progress NONE = new Progress(Map.of());

    private final Map<Running, Integer> passes;

    private Progress(Map<Running, Integer> passes) {
      this.passes = Map.copyOf(passes);
    }

    /** Equal for paths that are in the same iterations of the same loops. */
    Object key() {
      return passes;
    }
  }

  /**
   * Finds the loops in the file of the unit.
   *
   * @param counts by the line of a loop's condition, its number of iterations
   * @throws DiagnosticException if a line has no loop condition
   */
  FixedLoops(UnitTask task, LabelPoints points, Map<Integer, Integer> counts) {
    reader = new TraceReader(task.source());
    String file = task.function().where().file();
    for (Map.Entry<Integer, Integer> count : new TreeMap<>(counts).entrySet()) {
      List<Decision> loops =
          task.source().decisions().stream()
              .filter(each -> LOOPS.contains(each.kind()) && !each.constant())
              .filter(
                  each -> each.where().file().equals(file) && each.where().line() == count.getKey())
              .toList();
      if (loops.isEmpty()) {
        throw refused(
            count,
            "no loop condition starts on that line of " + file,
            "give the line of the condition of a for, while or do loop; it must not be constant");
      }
      for (Decision loop : loops) {
        int passes = loop.kind() == Decision.Kind.DO ? count.getValue() - 1 : count.getValue();
        if (passes < 0) {
          throw refused(count, "a do loop runs at least once", "give a count of 1 or more");
        }
        points.guide(new Label.DecisionOutcome(loop.id(), true)).stream()
            .findFirst()
            .ifPresent(
                mark ->
                    byDecision.put(
                        loop.id(), new FixedLoop(passes, mark.function(), loopAround(task, mark))));
      }
    }
  }

  private static DiagnosticException refused(
      Map.Entry<Integer, Integer> count, String problem, String advice) {
    return DiagnosticException.user(
        "bad-option",
        "--loop-count %d=%d: %s".formatted(count.getKey(), count.getValue(), problem),
        advice);
  }

  private static Set<Integer> loopAround(UnitTask task, CodePoint point) {
    DirectedGraph graph =
        FunctionGraph.of(Objects.requireNonNull(task.module().functions().get(point.function())));
    return Loops.of(graph, FunctionGraph.ENTRY)
        .innermost(point.block())
        .<Set<Integer>>map(Loops.Loop::nodes)
        .orElse(Set.of());
  }

  /** The progress after a decision was evaluated; empty if that breaks a fixed count. */
  Optional<Progress> after(Progress before, State state, Trace event) {
    if (byDecision.isEmpty()) {
      return Optional.of(before);
    }
    List<CodePoint> stack = state.stack();
    Map<Running, Integer> passes = new HashMap<>(before.passes);
    for (DecisionRow row : reader.read(event).rows()) {
      FixedLoop loop = byDecision.get(row.decision());
      if (loop != null) {
        Running running = new Running(row.decision(), stack.size() - 1);
        int done = passes.getOrDefault(running, 0);
        if (row.outcome() != (done < loop.passes())) {
          return Optional.empty();
        }
        passes.compute(running, (_, _) -> row.outcome() ? done + 1 : null);
      }
    }
    passes.keySet().removeIf(running -> !isInside(running, stack));
    return Optional.of(new Progress(passes));
  }

  private boolean isInside(Running running, List<CodePoint> stack) {
    FixedLoop loop = Objects.requireNonNull(byDecision.get(running.decision()));
    return running.frame() < stack.size()
        && stack.get(running.frame()).function().equals(loop.function())
        && loop.blocks().contains(stack.get(running.frame()).block());
  }
}
