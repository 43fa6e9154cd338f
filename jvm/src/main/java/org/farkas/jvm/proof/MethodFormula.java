package org.farkas.jvm.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.TypeHierarchy;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * The queries that a certificate rests on. No call takes an edge if neither {@link #brokenFact} nor
 * the edge's {@link #taken} is satisfiable.
 *
 * <p>Loops are cut at their headers, where the variables that they write get any values that the
 * certificate's loop facts allow. Each instruction may throw instead of running.
 */
@NullMarked
public final class MethodFormula {
  private final TermContext terms = Simplifications.newContext();
  private final MethodCode code;
  private final ControlGraph graph;
  private final List<LoopFact> facts;
  private final ObjectLayout layout;
  private final Map<AbstractInsnNode, State> waiting = new HashMap<>();

  /** By loop header that has been passed, its facts as a term about a state. */
  private final Map<AbstractInsnNode, Function<State, Term>> invariants = new HashMap<>();

  private final Map<Integer, Term> edges = new HashMap<>();
  private Term brokenFact = terms.bool(false);

  private MethodFormula(
      MethodFacts method, ControlGraph graph, TypeHierarchy types, List<LoopFact> facts) {
    this.code = method.code();
    this.graph = graph;
    this.facts = facts;
    this.layout = new ObjectLayout(terms, types, code.node());
    waiting.put(code.node().instructions.getFirst(), entry(method));
    for (AbstractInsnNode node : graph.order()) {
      State state = waiting.remove(node);
      if (state == null) {
        throw new IllegalStateException("an instruction comes before all its predecessors");
      }
      if (graph.isHeader(node)) {
        cut(node, state);
      }
      graph.handlers(node).forEach(handler -> mayThrow(state, handler));
      step(node, state);
    }
  }

  /** Empty if the method has a loop with several entries. */
  public static Optional<MethodFormula> of(
      MethodFacts method, TypeHierarchy types, List<LoopFact> facts) {
    return ControlGraph.of(method.code().node())
        .map(graph -> new MethodFormula(method, graph, types, facts));
  }

  /** That an iteration ends with a loop fact false. */
  public Term brokenFact() {
    return brokenFact;
  }

  /** That one of a goal's paths is taken. */
  public Term covered(Goal goal) {
    Term any = terms.bool(false);
    for (List<List<Integer>> path : goal.paths()) {
      any = terms.or(any, path.stream().map(this::taken).reduce(terms.bool(true), terms::and));
    }
    return any;
  }

  /** That one of these edges is taken. */
  public Term taken(List<Integer> numbers) {
    return terms.any(
        numbers.stream().map(it -> edges.getOrDefault(it, terms.bool(false))).toList());
  }

  private State entry(MethodFacts method) {
    State state = new State(terms, code.node().maxLocals);
    int local = 0;
    if ((code.node().access & Opcodes.ACC_STATIC) == 0) {
      Type owner = Type.getObjectType(method.owner().replace('.', '/'));
      state.locals.set(local++, layout.anyObject(owner, state));
    }
    for (Type type : Type.getArgumentTypes(method.descriptor())) {
      state.locals.set(local, layout.any(type, state));
      local += type.getSize();
    }
    return state;
  }

  private void cut(AbstractInsnNode header, State state) {
    List<Slot> atEntry = List.copyOf(state.locals);
    Set<Integer> written = graph.writtenIn(header);
    written.forEach(local -> state.locals.set(local, anyLike(atEntry.get(local), state)));
    state.stack.replaceAll(each -> anyLike(each, state));
    int position = position(header);
    List<LoopFact> own =
        facts.stream()
            .filter(fact -> fact.header() == position && written.contains(fact.local()))
            .filter(fact -> atEntry.get(fact.local()).isInteger())
            .toList();
    Function<State, Term> invariant =
        now -> terms.all(own.stream().map(fact -> holds(fact, atEntry, now)).toList());
    state.assume(invariant.apply(state));
    invariants.put(header, invariant);
  }

  private static int position(AbstractInsnNode node) {
    int count = 0;
    for (AbstractInsnNode each = node.getPrevious(); each != null; each = each.getPrevious()) {
      count += each.getOpcode() < 0 ? 0 : 1;
    }
    return count;
  }

  private Term holds(LoopFact fact, List<Slot> atEntry, State state) {
    Slot first = atEntry.get(fact.local());
    Slot now = state.locals.get(fact.local());
    if (!now.hasTypeOf(first)) {
      return terms.bool(false);
    }
    Slot lower = fact.atLeast() ? first : now;
    Slot upper = fact.atLeast() ? now : first;
    return terms.not(terms.make(Operator.SLT, upper.integer(), lower.integer()));
  }

  private Slot anyLike(Slot slot, State state) {
    if (slot.isInteger()) {
      return Slot.of(layout.variable(slot.integer().widthBits()));
    }
    return slot.isReference() ? layout.any(ObjectLayout.OBJECT, state) : slot;
  }

  private void mayThrow(State state, AbstractInsnNode handler) {
    Term raises = layout.variable(1);
    State caught = state.where(raises);
    caught.stack.clear();
    caught.push(layout.anyObject(ObjectLayout.OBJECT, caught), 1);
    go(handler, caught);
    state.assume(terms.not(raises));
  }

  private void step(AbstractInsnNode node, State state) {
    Instructions instructions = new Instructions(layout, terms, state);
    List<AbstractInsnNode> next = ControlGraph.successors(node);
    switch (node) {
      case JumpInsnNode jump when next.size() == 2 -> {
        Term jumps = instructions.jumps(jump);
        branch(node, 0, state.where(terms.not(jumps)));
        branch(node, 1, state.where(jumps));
      }
      case TableSwitchInsnNode table ->
          select(
              node,
              IntStream.rangeClosed(table.min, table.max).boxed().toList(),
              table.labels,
              state);
      case LookupSwitchInsnNode lookup -> select(node, lookup.keys, lookup.labels, state);
      default -> {
        if (!next.isEmpty()) {
          if (node.getOpcode() >= 0) {
            instructions.execute(node);
          }
          go(next.getFirst(), state);
        }
      }
    }
  }

  private void select(
      AbstractInsnNode node, List<Integer> keys, List<LabelNode> labels, State state) {
    Term value = state.popInt();
    List<AbstractInsnNode> next = ControlGraph.successors(node);
    List<Term> selected = new ArrayList<>(next.stream().map(_ -> terms.bool(false)).toList());
    Term unlisted = terms.bool(true);
    for (int i = 0; i < keys.size(); i++) {
      Term matches = terms.eq(value, layout.integer(keys.get(i)));
      int position = next.indexOf(labels.get(i));
      selected.set(position, terms.or(selected.get(position), matches));
      unlisted = terms.and(unlisted, terms.not(matches));
    }
    selected.set(0, terms.or(selected.getFirst(), unlisted));
    for (int position = 0; position < next.size(); position++) {
      branch(node, position, state.where(selected.get(position)));
    }
  }

  private void branch(AbstractInsnNode node, int position, State state) {
    edges.put(code.edge(node, position), state.reached());
    go(ControlGraph.successors(node).get(position), state);
  }

  private void go(AbstractInsnNode node, State state) {
    Function<State, Term> invariant = invariants.get(node);
    if (invariant == null) {
      waiting.merge(node, state, State::join);
    } else {
      brokenFact =
          terms.or(brokenFact, terms.and(state.reached(), terms.not(invariant.apply(state))));
    }
  }
}
