package org.farkas.jvm.relaxed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.Loops;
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
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * For each edge of a method, a condition that is satisfiable if any call takes the edge.
 *
 * <p>One iteration stands for all iterations of a loop: at its start, the variables that the loop
 * writes are unknown. Any instruction may throw to any of its handlers. The paths that meet at an
 * instruction exclude each other, so merging their values loses none of them.
 */
@NullMarked
final class OverApproximation {
  private static final int MAX_INSTRUCTIONS = 10_000;
  private static final long STEP_NANOS = 6_000;

  private final MethodCode code;
  private final InsnList instructions;
  private final DirectedGraph normalFlow;
  private final TermContext terms = Simplifications.newContext();
  private final SymbolicInterpreter integers = new SymbolicInterpreter(terms);
  private final References references;
  private final ObjectInterpreter interpreter;
  private final Map<Integer, List<SymbolicState>> arrivals = new HashMap<>();
  private final Map<Integer, Term> taken = new HashMap<>();
  private final List<Parameter> parameters = new ArrayList<>();
  private final Map<Integer, Reference> stringParameters = new TreeMap<>();

  /** By the index of each loop header that has been passed, the guesses about its loop. */
  private final Map<Integer, List<Guess>> guesses = new TreeMap<>();

  /**
   * A loop fact that may hold.
   *
   * @param assumed a variable; if it is true, the model assumes the fact at the loop's header
   * @param entry the value of the fact's variable before the loop
   * @param violations the conditions under which an iteration ends with the fact false
   */
  record Guess(LoopFact fact, Term assumed, Term entry, List<Term> violations) {}

  private OverApproximation(MethodCode code, TypeHierarchy types) {
    this.code = code;
    this.instructions = code.node().instructions;
    this.normalFlow = code.graph();
    this.references = new References(terms, integers, types);
    this.interpreter = new ObjectInterpreter(references);
  }

  /** Empty for a huge method, a loop with several entries, or if the budget ends first. */
  static Optional<OverApproximation> of(MethodFacts method, TypeHierarchy types, Budget budget) {
    return Optional.of(method.code())
        .filter(code -> code.node().instructions.size() <= MAX_INSTRUCTIONS)
        .map(code -> new OverApproximation(code, types))
        .filter(model -> model.build(method.owner().replace('.', '/'), budget));
  }

  TermContext terms() {
    return terms;
  }

  /** The condition for taking one of a goal's paths. The edges of a path lie in one iteration. */
  Term covered(Goal goal) {
    return terms.any(
        goal.paths().stream()
            .map(path -> terms.all(path.stream().map(this::taken).toList()))
            .toList());
  }

  /** The condition for taking one of these edges. */
  Term taken(List<Integer> edges) {
    return terms.any(edges.stream().map(each -> taken.getOrDefault(each, no())).toList());
  }

  List<Guess> guesses() {
    return guesses.values().stream().flatMap(List::stream).toList();
  }

  List<Parameter> parameters() {
    return parameters;
  }

  /** By their index among all parameters. */
  Map<Integer, Reference> stringParameters() {
    return stringParameters;
  }

  private boolean build(String owner, Budget budget) {
    List<List<Integer>> successors = new ArrayList<>();
    for (int at = 0; at < instructions.size(); at++) {
      successors.add(new ArrayList<>(normalFlow.successors(at)));
      successors.getLast().addAll(handlers(at));
    }
    DirectedGraph graph = DirectedGraph.of(successors);
    Loops loops = Loops.of(graph, 0);
    if (!loops.loops().stream().allMatch(Loops.Loop::reducible)) {
      return false;
    }
    move(0, new SymbolicState(entryFrame(owner), List.of(), Set.of()));
    for (int at : DepthFirstOrder.from(graph, 0).reversePostorder()) {
      budget.spend(STEP_NANOS);
      if (budget.exhausted()) {
        return false;
      }
      List<SymbolicState> states = arrivals.remove(at);
      if (states != null) {
        SymbolicState state = SymbolicState.merge(states, terms);
        Optional<Loops.Loop> loop = loops.innermost(at).filter(it -> it.headers().contains(at));
        step(at, loop.isPresent() ? anyIteration(loop.get(), state) : state);
      }
    }
    return true;
  }

  private Frame<Symbol> entryFrame(String owner) {
    Frame<Symbol> frame = integers.entryFrame(code.node(), parameters);
    int slot = 0;
    if ((code.node().access & Opcodes.ACC_STATIC) == 0) {
      frame.setLocal(slot++, Symbol.of(references.nonNull(owner)));
    }
    Type[] types = Type.getArgumentTypes(code.node().desc);
    for (int i = 0; i < types.length; slot += types[i].getSize(), i++) {
      if (types[i].getSort() >= Type.ARRAY) {
        frame.setLocal(slot, interpreter.unknown(types[i]));
        if (types[i].getInternalName().equals(Strings.STRING)) {
          stringParameters.put(i, frame.getLocal(slot).reference());
        }
      }
    }
    return frame;
  }

  /**
   * The handlers to which the model may throw before an instruction. Between a label or a store and
   * the next one, the variables stay the same, so throwing at the start stands for all of them.
   */
  private List<Integer> handlers(int at) {
    AbstractInsnNode instruction = instructions.get(at);
    if (!(instruction instanceof LabelNode)
        && (at == 0 || SymbolicInterpreter.writtenSlot(instruction.getPrevious()) < 0)) {
      return List.of();
    }
    return code.node().tryCatchBlocks.stream()
        .filter(it -> instructions.indexOf(it.start) <= at && at < instructions.indexOf(it.end))
        .map(it -> instructions.indexOf(it.handler))
        .distinct()
        .toList();
  }

  private SymbolicState anyIteration(Loops.Loop loop, SymbolicState entry) {
    int header = loop.headers().first();
    int position =
        (int) IntStream.range(0, header).filter(i -> instructions.get(i).getOpcode() >= 0).count();
    Frame<Symbol> frame = new Frame<>(entry.frame());
    for (int i = 0; i < frame.getStackSize(); i++) {
      frame.setStack(i, forgotten(frame.getStack(i)));
    }
    List<Guess> own = new ArrayList<>();
    Term assumptions = terms.bool(true);
    for (int slot : writtenSlots(loop)) {
      Term before = frame.getLocal(slot).term();
      frame.setLocal(slot, forgotten(frame.getLocal(slot)));
      for (boolean atLeast : before == null ? List.<Boolean>of() : List.of(true, false)) {
        Guess guess =
            new Guess(
                new LoopFact(position, slot, atLeast),
                integers.fresh(1),
                Objects.requireNonNull(before),
                new ArrayList<>());
        own.add(guess);
        assumptions =
            terms.and(assumptions, terms.or(terms.not(guess.assumed()), holds(guess, frame)));
      }
    }
    guesses.put(header, own);
    return entry.with(frame).assuming(assumptions);
  }

  private List<Integer> writtenSlots(Loops.Loop loop) {
    return loop.nodes().stream()
        .map(at -> SymbolicInterpreter.writtenSlot(instructions.get(at)))
        .filter(slot -> slot >= 0)
        .distinct()
        .toList();
  }

  private Symbol forgotten(Symbol value) {
    return value.type().getType() == null ? value : interpreter.unknown(value.type().getType());
  }

  private Term holds(Guess guess, Frame<Symbol> frame) {
    Term value = frame.getLocal(guess.fact().local()).term();
    if (value == null || value.widthBits() != guess.entry().widthBits()) {
      return no();
    }
    return guess.fact().atLeast()
        ? terms.make(Operator.SLE, guess.entry(), value)
        : terms.make(Operator.SLE, value, guess.entry());
  }

  private void step(int at, SymbolicState arrived) {
    SymbolicState state = arrived;
    for (int handler : handlers(at)) {
      Frame<Symbol> caught = new Frame<>(state.frame());
      caught.clearStack();
      caught.push(Symbol.of(references.nonNull(References.OBJECT)));
      Term thrown = integers.fresh(1);
      move(handler, state.with(caught).assuming(thrown));
      state = state.assuming(terms.not(thrown));
    }
    AbstractInsnNode instruction = instructions.get(at);
    List<Integer> successors = normalFlow.successors(at);
    if (successors.isEmpty()) {
      return;
    }
    Frame<Symbol> before = state.frame();
    if (instruction.getOpcode() >= 0) {
      state = state.with(interpreter.execute(instruction, before));
    }
    if (!code.isBranch(instruction)) {
      move(successors.getFirst(), state.assuming(interpreter.succeeds(instruction, before)));
      return;
    }
    List<Term> conditions = interpreter.conditions(instruction, before, successors.size());
    for (int position = 0; position < successors.size(); position++) {
      SymbolicState next = state.assuming(conditions.get(position));
      taken.put(code.edge(instruction, position), terms.all(next.path()));
      move(successors.get(position), next);
    }
  }

  private void move(int to, SymbolicState state) {
    List<Guess> ofLoop = guesses.get(to);
    if (ofLoop == null) {
      arrivals.computeIfAbsent(to, _ -> new ArrayList<>()).add(state);
      return;
    }
    Term repeats = terms.all(state.path());
    ofLoop.forEach(
        each -> each.violations().add(terms.and(repeats, terms.not(holds(each, state.frame())))));
  }

  private Term no() {
    return terms.bool(false);
  }
}
