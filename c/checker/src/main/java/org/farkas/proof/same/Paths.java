package org.farkas.proof.same;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.LiveRegisters;
import org.farkas.cfg.Loops;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.proof.invariant.Successors;
import org.farkas.proof.value.Unrepresented;
import org.jspecify.annotations.NullMarked;

/** Follows all paths of one version at once, into the callees that may have changed. */
@NullMarked
final class Paths {
  /** The register that holds the result in the state after a return. */
  static final int RESULT = -1;

  private static final int MAX_TERMS = 400_000;
  static final int MAX_RECURSION = 6;
  private static final int MAX_FIXED_ITERATIONS = 1_100;

  private record Code(Function function, Loops loops, List<Integer> order, LiveRegisters live) {}

  /** Its state has the values of the target's phis. A return goes to {@link #RESULT}. */
  private record Edge(int to, State state) {}

  private final Run run;
  private final TermContext terms;
  private final Method method;
  private final Steps steps;
  private final Map<String, Code> codes = new HashMap<>();
  private final List<String> stack = new ArrayList<>();

  /** The escaping locals of the running callees that count as those of the function. */
  private final List<Word.Area> movedLocals = new ArrayList<>();

  private int loops;

  /** The number of loops around the walk of which one iteration stands for all. */
  private int openLoops;

  Paths(Run run) {
    this.run = run;
    this.terms = run.terms;
    this.method = run.task.method();
    Addresses addresses = new Addresses(run);
    this.steps = new Steps(run, addresses, new Storage(run, addresses));
  }

  /** Calls a function with any arguments, and returns the state after it. */
  State of(Function function, List<Long> structures) {
    Symbols symbols = run.symbols;
    State state = new State(terms.bool(true), Map.of(), Map.of());
    state.cells.put(State.WORLD, symbols.named(State.WORLD, Long.SIZE));
    state.cells.put(State.MEMORY, symbols.named(State.MEMORY, Term.ARRAY));
    List<Word> arguments = new ArrayList<>();
    for (Value.Register each : function.parameters()) {
      String name = "argument " + each.index();
      Function.ParameterAttribute passing = function.parameterAttributes().get(each.index());
      Term bits = symbols.named(name, run.width(each.type()));
      long bytes =
          each.index() < structures.size() && each.type() instanceof Type.Pointer
              ? structures.get(each.index())
              : 0;
      if (passing.kind() != Function.ParameterAttribute.Kind.PLAIN) {
        arguments.add(steps.addresses().local(state, name, passing.sizeBytes(), true));
        if (passing.kind() == Function.ParameterAttribute.Kind.BY_VALUE) {
          Type block = steps.storage().block(passing.sizeBytes());
          steps
              .storage()
              .store(state, arguments.getLast(), block, symbols.named(name, run.width(block)));
        }
      } else {
        arguments.add(
            bytes > 0
                ? steps.addresses().pointer(new Word.Area(Word.Kind.POINTEE, name, bits, bytes))
                : run.word(bits));
      }
    }
    Word result = enter(state, function, arguments);
    if (!arguments.isEmpty()
        && function.parameterAttributes().getFirst().kind()
            == Function.ParameterAttribute.Kind.STRUCT_RETURN) {
      result =
          steps
              .storage()
              .load(
                  state,
                  arguments.getFirst(),
                  steps.storage().block(function.parameterAttributes().getFirst().sizeBytes()));
    }
    state.registers.put(RESULT, result.with(run.released(result)));
    return state;
  }

  private Word enter(State caller, Function function, List<Word> arguments) {
    Code code =
        codes.computeIfAbsent(
            function.name(),
            _ -> {
              DirectedGraph graph = FunctionGraph.of(function);
              return new Code(
                  function,
                  Loops.of(graph, 0),
                  DepthFirstOrder.from(graph, 0).reversePostorder(),
                  LiveRegisters.of(function));
            });
    if (!code.loops().loops().stream().allMatch(Loops.Loop::reducible)) {
      throw new Unrepresented("a loop with several entry points");
    }
    Word none =
        run.word(
            terms.constant(
                function.result() instanceof Type.Void ? 1 : run.width(function.result()), 0));
    State entry = new State(caller.guard, caller.cells, Map.of());
    for (int i = 0; i < arguments.size(); i++) {
      Function.ParameterAttribute passing = function.parameterAttributes().get(i);
      Word argument = arguments.get(i);
      if (passing.kind() == Function.ParameterAttribute.Kind.BY_VALUE) {
        Type block = steps.storage().block(passing.sizeBytes());
        argument =
            steps
                .addresses()
                .local(entry, stack + " copy " + i, passing.sizeBytes(), stack.isEmpty());
        steps
            .storage()
            .store(
                entry,
                argument,
                block,
                steps.storage().load(entry, arguments.get(i), block).bits());
      }
      entry.registers.put(i, argument);
    }
    stack.add(function.name());
    int ofCallers = movedLocals.size();
    State end;
    try {
      end =
          taken(blocks(code, Set.copyOf(code.order()), 0, entry), RESULT)
              .orElse(caller.under(terms.bool(false)));
    } finally {
      stack.removeLast();
    }
    List<Word.Area> own = movedLocals.subList(ofCallers, movedLocals.size());
    if (!own.isEmpty()) {
      run.afterLocal = terms.or(run.afterLocal, end.guard);
      run.ended.addAll(own);
      own.clear();
    }
    Word result = end.registers.getOrDefault(RESULT, none);
    if (result
        .in(Word.Kind.PRIVATE)
        .filter(it -> !caller.cells.containsKey(it.name()))
        .isPresent()) {
      throw new Unrepresented("the address of a local variable as a result");
    }
    caller.guard = end.guard;
    caller.cells.replaceAll((name, _) -> end.cell(name));
    return result;
  }

  /** Removes the edges to a block, and joins their states. */
  private Optional<State> taken(List<Edge> edges, int block) {
    Optional<State> joined =
        edges.stream().filter(it -> it.to() == block).map(Edge::state).reduce(run::merged);
    edges.removeIf(it -> it.to() == block);
    return joined;
  }

  /**
   * Visits a function or one iteration. Returns the edges that leave it, or go back to its start.
   */
  private List<Edge> blocks(Code code, Set<Integer> nodes, int first, State start) {
    List<Edge> edges = new ArrayList<>(visit(code, first, start));
    for (int block : code.order()) {
      if (block != first && nodes.contains(block)) {
        taken(edges, block)
            .ifPresent(
                state ->
                    edges.addAll(
                        code.loops().loops().stream()
                            .filter(it -> it.headers().first() == block)
                            .findFirst()
                            .map(it -> loop(code, it, state))
                            .orElseGet(() -> visit(code, block, state))));
      }
    }
    return edges;
  }

  private List<Edge> loop(Code code, Loops.Loop loop, State entry) {
    int header = loop.headers().first();
    List<Edge> out = new ArrayList<>();
    State state = entry;
    int left = method.bound() > 0 ? method.bound() + 1 : method.isAhead(run.old, loops + 1) ? 1 : 0;
    for (int i = 0; left > 0 && i < MAX_FIXED_ITERATIONS; i++) {
      int exits = out.size();
      out.addAll(blocks(code, loop.nodes(), header, state));
      Optional<State> next = taken(out, header);
      if (next.isEmpty()) {
        return out;
      }
      state = next.get();
      left -= out.size() > exits || method.bound() == 0 ? 1 : 0;
    }
    if (method.bound() > 0) {
      run.cut(state);
    } else {
      int number = ++loops;
      AnyIteration any =
          new AnyIteration(run, stack + " " + header, code.function().blocks().get(header), state);
      openLoops++;
      try {
        out.addAll(blocks(code, loop.nodes(), header, any.start()));
      } finally {
        openLoops--;
      }
      run.loops.put(number, any.end(taken(out, header)));
    }
    return out;
  }

  private List<Edge> visit(Code code, int number, State state) {
    Block block = code.function().blocks().get(number);
    try {
      if (terms.size() > MAX_TERMS || run.task.late().getAsBoolean()) {
        throw new Unrepresented("so much code");
      }
      for (Instruction each : block.instructions()) {
        Word result =
            switch (each) {
              case Instruction.Call it -> call(state, it);
              case Instruction.Allocate it -> allocate(state, it, number);
              default -> steps.execute(state, each);
            };
        if (state.guard.isFalse()) {
          return List.of();
        }
        each.defines().ifPresent(it -> state.registers.put(it.index(), result));
      }
      return leave(code, block, state);
    } catch (Unrepresented e) {
      run.unknown.merge(String.valueOf(e.getMessage()), state.guard, terms::or);
      return List.of();
    }
  }

  private Word allocate(State state, Instruction.Allocate local, int block) {
    Term count = steps.number(state, local.count());
    if (!count.isConstant() || count.value() < 0 || count.value() > 1 << 20) {
      throw new Unrepresented("an array of variable length");
    }
    boolean moved = run.task.movesLocals() && stack.size() > 1 && block == 0 && openLoops == 0;
    Word address =
        steps
            .addresses()
            .local(
                state,
                local.result().name() + "." + stack + local.result().index(),
                count.value() * local.elementBytes(),
                moved || (stack.size() == 1 && block == 0));
    address.in(Word.Kind.SHARED).filter(_ -> moved).ifPresent(movedLocals::add);
    return address;
  }

  private List<Edge> leave(Code code, Block block, State state) {
    Map<Integer, Term> ways = Map.of();
    switch (block.terminator()) {
      case Terminator.Return it -> {
        return List.of(
            new Edge(
                RESULT,
                new State(
                    state.guard,
                    state.cells,
                    it.value()
                        .map(value -> Map.of(RESULT, steps.value(state, value)))
                        .orElse(Map.of()))));
      }
      case Terminator.Unreachable _ -> run.require(state, terms.bool(false));
      default -> ways = Successors.of(block.terminator(), terms, it -> steps.number(state, it));
    }
    List<Edge> edges = new ArrayList<>();
    ways.forEach(
        (to, condition) -> {
          State next = state.under(terms.and(state.guard, condition));
          if (!next.guard.isFalse()) {
            for (Block.Phi phi : code.function().blocks().get(to).phis()) {
              next.registers.put(
                  phi.result().index(),
                  steps.value(state, Objects.requireNonNull(phi.incoming().get(block.index()))));
            }
            BitSet live = code.live().atStart(to);
            next.registers.keySet().removeIf(it -> !live.get(it));
            edges.add(new Edge(to, next));
          }
        });
    return edges;
  }

  private Word call(State state, Instruction.Call call) {
    String name = steps.addresses().functionAt(steps.value(state, call.callee())).orElse("");
    Optional<Function> body =
        run.version
            .body(name)
            .filter(
                it ->
                    !it.variadic()
                        && it.parameters().stream()
                            .map(Value::type)
                            .toList()
                            .equals(CallGraph.passed(call))
                        && call.result().map(Value::type).orElse(Type.VOID).equals(it.result()));
    List<Word> arguments = call.arguments().stream().map(it -> steps.used(state, it)).toList();
    run.recurses |= stack.contains(name);
    if (name.equals(run.task.function()) && method.bound() == 0 && body.isPresent()) {
      return recursive(state, body.get(), call, arguments);
    }
    boolean changed = run.task.affected().contains(name);
    if (!changed
        && (!method.inlines()
            || stack.contains(name)
            || body.filter(it -> !it.holdsUnsupported()).isEmpty())) {
      run.hasOpaqueCallees |= body.isPresent();
      return new UnfollowedCalls(run, steps).call(state, name, call);
    }
    if (Collections.frequency(stack, name) > Math.min(method.bound(), MAX_RECURSION)) {
      run.cut(state);
      return run.word(state.guard);
    }
    return enter(
        state,
        body.orElseThrow(() -> new Unrepresented("a call of the changed " + name)),
        arguments);
  }

  /** By induction, it does what the old version does. The old code may say more about that. */
  private Word recursive(
      State state, Function function, Instruction.Call call, List<Word> arguments) {
    boolean unfolds =
        run.old
            && method.oldAhead()
            && stack.size() == 1
            && run.task.effects().of(function.name()).kind() != Effects.Kind.ACTS;
    State before = state.under(state.guard);
    Word result = new UnfollowedCalls(run, steps).call(state, function.name(), call);
    if (unfolds) {
      int earlierLoops = loops;
      State inner = before.under(before.guard);
      Word unfolded = enter(inner, function, arguments);
      if (loops == earlierLoops && run.unknown.isEmpty() && run.beyondBound.isFalse()) {
        run.require(before, terms.eq(inner.guard, state.guard));
        run.require(
            state, terms.or(unfolded.unset(), terms.eq(run.released(unfolded), result.bits())));
      }
    }
    return result;
  }
}
