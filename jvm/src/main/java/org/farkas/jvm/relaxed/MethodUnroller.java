package org.farkas.jvm.relaxed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.base.Budget;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.IterationOrder;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.relaxed.RelaxedMethod.Decision;
import org.farkas.jvm.relaxed.RelaxedMethod.Occurrence;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Builds a {@link RelaxedMethod} by executing all paths symbolically and merging them where they
 * join. Loops are left open: after the exact iterations, the variables that a loop writes become
 * fresh, and one more iteration stands for all later ones. Exception handlers are not entered.
 */
@NullMarked
final class MethodUnroller {
  private static final int EXACT_ITERATIONS = 2;

  /** The branches that come later have no model. */
  private static final int MAX_STEPS = 5_000;

  private static final long STEP_NANOS = 4_000;
  private static final Set<Integer> DIVISIONS =
      Set.of(Opcodes.IDIV, Opcodes.LDIV, Opcodes.IREM, Opcodes.LREM);

  private final MethodCode code;
  private final DirectedGraph graph;
  private final IterationOrder order;
  private final TermContext terms = Simplifications.newContext();
  private final SymbolicInterpreter interpreter = new SymbolicInterpreter(terms);
  private final List<Parameter> parameters = new ArrayList<>();
  private final List<Decision> decisions = new ArrayList<>();
  private final Map<Integer, List<Occurrence>> occurrences = new HashMap<>();
  private final NavigableMap<Place, List<SymbolicState>> pending =
      new TreeMap<>((first, second) -> Arrays.compare(rank(first), rank(second)));

  /** An instruction, and the iteration of each loop around it, outermost first. */
  private record Place(int instruction, List<Integer> iterations) {}

  MethodUnroller(MethodCode code) {
    this.code = code;
    this.graph = code.graph();
    this.order = IterationOrder.of(graph);
  }

  RelaxedMethod unroll(Budget budget) {
    Place start = new Place(0, Arrays.stream(order.loopsAround(0)).mapToObj(_ -> 0).toList());
    pending.put(
        start,
        List.of(
            new SymbolicState(
                interpreter.entryFrame(code.node(), parameters),
                List.of(),
                Set.of(SymbolicState.ENTRY))));
    for (int steps = 0; steps < MAX_STEPS && !pending.isEmpty(); steps++) {
      budget.spend(STEP_NANOS);
      Map.Entry<Place, List<SymbolicState>> next = pending.pollFirstEntry();
      SymbolicState state = SymbolicState.merge(next.getValue(), terms);
      step(next.getKey(), opened(next.getKey(), state));
    }
    return new RelaxedMethod(parameters, decisions, occurrences);
  }

  /** Places are executed in the order of these ranks, so all paths to one arrive before. */
  private int[] rank(Place place) {
    int[] loops = order.loopsAround(place.instruction());
    int[] rank = new int[2 * loops.length + 1];
    for (int i = 0; i < loops.length; i++) {
      rank[2 * i] = order.rankOfLoop(loops[i]);
      rank[2 * i + 1] = place.iterations().get(i);
    }
    rank[rank.length - 1] = order.rankOfBlock(place.instruction());
    return rank;
  }

  /** At the start of a loop's last iteration, frees the integer variables that the loop writes. */
  private SymbolicState opened(Place place, SymbolicState state) {
    int[] loops = order.loopsAround(place.instruction());
    if (loops.length == 0
        || place.iterations().getLast() < EXACT_ITERATIONS
        || !order.isHeader(loops[loops.length - 1], place.instruction())) {
      return state;
    }
    Frame<Symbol> frame = new Frame<>(state.frame());
    order.loop(loops[loops.length - 1]).nodes().stream()
        .map(index -> SymbolicInterpreter.writtenSlot(code.node().instructions.get(index)))
        .filter(slot -> slot >= 0 && frame.getLocal(slot).term() != null)
        .distinct()
        .forEach(
            slot ->
                frame.setLocal(slot, interpreter.unknown(frame.getLocal(slot).type().getType())));
    return state.with(frame);
  }

  private void step(Place place, SymbolicState state) {
    AbstractInsnNode instruction = code.node().instructions.get(place.instruction());
    List<Integer> successors = graph.successors(place.instruction());
    int opcode = instruction.getOpcode();
    if (successors.isEmpty() || opcode == Opcodes.JSR || opcode == Opcodes.RET) {
      return;
    }
    Frame<Symbol> before = state.frame();
    SymbolicState next = opcode < 0 ? state : state.with(executed(instruction, before));
    if (code.isBranch(instruction)) {
      branch(
          place,
          next,
          new BranchConditions(terms, interpreter).of(instruction, before, successors.size()));
    } else if (DIVISIONS.contains(opcode)) {
      Term divisor = before.getStack(before.getStackSize() - 1).integer();
      Term zero = terms.constant(divisor.widthBits(), 0);
      move(place, successors.getFirst(), next.assuming(terms.not(terms.eq(divisor, zero))));
    } else {
      move(place, successors.getFirst(), next);
    }
  }

  private Frame<Symbol> executed(AbstractInsnNode instruction, Frame<Symbol> before) {
    Frame<Symbol> frame = new Frame<>(before);
    try {
      frame.execute(instruction, interpreter);
    } catch (AnalyzerException e) {
      throw new IllegalStateException("the code was analysed when its class was read", e);
    }
    return frame;
  }

  /** A branch with more than two successors becomes a chain of decisions; the first comes last. */
  private void branch(Place place, SymbolicState state, List<Condition> conditions) {
    SymbolicState rest = state;
    for (int position = 1; position < conditions.size(); position++) {
      Term holds = conditions.get(position).holds();
      SymbolicState taken = rest.assuming(holds);
      SymbolicState passed = rest.assuming(terms.not(holds));
      if (!holds.isConstant()) {
        taken = taken.following(Decision.edge(decisions.size(), true));
        passed = passed.following(Decision.edge(decisions.size(), false));
        decisions.add(new Decision(rest.after(), terms.all(rest.path()), holds));
      }
      leave(place, position, taken, conditions.get(position));
      rest = passed;
    }
    leave(place, 0, rest, conditions.getFirst());
  }

  private void leave(Place place, int position, SymbolicState state, Condition condition) {
    if (state.path().stream().anyMatch(Term::isFalse)) {
      return;
    }
    int edge = code.edge(code.node().instructions.get(place.instruction()), position);
    occurrences
        .computeIfAbsent(edge, _ -> new ArrayList<>())
        .add(new Occurrence(state.after(), terms.all(state.path()), condition));
    move(place, graph.successors(place.instruction()).get(position), state);
  }

  private void move(Place from, int instruction, SymbolicState state) {
    int[] left = order.loopsAround(from.instruction());
    int[] entered = order.loopsAround(instruction);
    List<Integer> iterations = new ArrayList<>();
    for (int i = 0; i < entered.length; i++) {
      boolean stays = i < left.length && left[i] == entered[i];
      boolean repeats = stays && order.isHeader(entered[i], instruction);
      iterations.add((stays ? from.iterations().get(i) : 0) + (repeats ? 1 : 0));
    }
    if (iterations.stream().allMatch(each -> each <= EXACT_ITERATIONS)) {
      pending
          .computeIfAbsent(new Place(instruction, iterations), _ -> new ArrayList<>())
          .add(state);
    }
  }
}
