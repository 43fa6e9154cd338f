package org.farkas.proof.invariant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.DirectedGraph;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.Region;
import org.farkas.criteria.Target;
import org.farkas.exec.library.LibraryModels;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.library.OpaqueCalls;
import org.farkas.exec.library.UnsupportedFunctions;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Block;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.proof.value.Unrepresented;

/**
 * All ways from the unit's entry or a loop's header up to the next headers, calls inlined, with the
 * conditions under which they break the invariant, satisfy labels, or can't be followed.
 */
final class Stretch {
  /** When a fact of the invariant does not hold where it should. */
  final List<Term> broken = new ArrayList<>();

  final Map<Target, Term> satisfied = new LinkedHashMap<>();
  final Map<Start, Term> headers = new LinkedHashMap<>();
  final List<Left> left = new ArrayList<>();

  private final InvariantCheck.Program program;
  private final TermContext terms;
  private final FlatState state;

  /** The beginning of a block of an activation. */
  record Start(Activation activation, int block) {
    CodePoint point() {
      return new CodePoint(activation.function().name(), block, 0);
    }
  }

  /**
   * @param stack empty if control may go on anywhere
   */
  record Left(Term when, List<CodePoint> stack, String why) {}

  /** Some ways on which an activation returns. */
  record Returned(Term when, Optional<Term> value) {}

  Stretch(InvariantCheck.Program program, FlatState state) {
    this.program = program;
    this.terms = program.data().terms();
    this.state = state;
  }

  /** Goes all ways from a start, under the state's guard; gives those on which the root returns. */
  List<Returned> walk(Start start) {
    Activation at = start.activation();
    List<Returned> returns = run(at, start.point());
    for (; at.caller().isPresent(); at = at.caller().get()) {
      comeBack(at, returns);
      returns = run(at.caller().get(), at.behind().orElseThrow());
    }
    return returns;
  }

  private List<Returned> run(Activation at, CodePoint from) {
    List<Returned> returns = new ArrayList<>();
    Map<Integer, Term> guards = new HashMap<>(Map.of(from.block(), state.guard));
    for (int index : inOrder(at.function(), from.block())) {
      state.guard = guards.getOrDefault(index, terms.bool(false));
      Block block = at.function().blocks().get(index);
      int end = block.instructions().size();
      for (int i = index == from.block() ? from.instruction() : 0;
          i <= end && !state.guard.isFalse();
          i++) {
        CodePoint here = new CodePoint(from.function(), index, i);
        if (i > 0 || !program.calls().isLoopHeader(at.function(), index)) {
          check(state.guard, program.invariant().at(at, here, state, Map.of()));
        }
        try {
          if (i == end) {
            leave(at, block, guards).ifPresent(returns::add);
          } else if (block.instructions().get(i) instanceof Instruction.Call call) {
            call(at, new CodePoint(from.function(), index, i + 1), call);
          } else {
            state.execute(at, block.instructions().get(i));
          }
        } catch (Unrepresented e) {
          stop(at.stack(here), e.getMessage());
        }
      }
    }
    return returns;
  }

  private void stop(List<CodePoint> stack, String why) {
    left.add(new Left(state.guard, stack, why));
    state.guard = terms.bool(false);
  }

  private void check(Term guard, Term fact) {
    if (!fact.isTrue()) {
      broken.add(terms.and(guard, terms.not(fact)));
    }
  }

  /** The blocks that can be reached without passing a header, each behind all that lead to it. */
  private List<Integer> inOrder(Function function, int first) {
    List<List<Integer>> successors =
        function.blocks().stream()
            .map(
                block ->
                    block.terminator().successors().stream()
                        .filter(next -> !program.calls().isLoopHeader(function, next))
                        .toList())
            .toList();
    return DepthFirstOrder.from(DirectedGraph.of(successors), first).reversePostorder();
  }

  private Optional<Returned> leave(Activation at, Block block, Map<Integer, Term> guards) {
    Map<Integer, Term> ways = Map.of();
    switch (block.terminator()) {
      case Terminator.Return t -> {
        return Optional.of(
            new Returned(
                state.guard,
                t.value()
                    .filter(each -> Type.isScalar(each.type()))
                    .map(each -> state.registers.value(at, each))));
      }
      case Terminator.Unreachable _ -> {}
      default ->
          ways = Successors.of(block.terminator(), terms, it -> state.registers.value(at, it));
    }
    ways.forEach(
        (to, condition) ->
            jump(block, new Start(at, to), terms.and(state.guard, condition), guards));
    return Optional.empty();
  }

  private void jump(Block from, Start to, Term guard, Map<Integer, Term> guards) {
    if (guard.isFalse()) {
      return;
    }
    Activation at = to.activation();
    Map<Value.Register, Term> phis = new LinkedHashMap<>();
    for (Block.Phi phi : at.function().blocks().get(to.block()).phis()) {
      if (Type.isScalar(phi.result().type())) {
        phis.put(phi.result(), state.registers.value(at, phi.incoming().get(from.index())));
      }
    }
    if (program.calls().isLoopHeader(at.function(), to.block())) {
      check(guard, program.invariant().at(at, to.point(), state, phis));
      headers.merge(to, guard, terms::or);
    } else {
      phis.forEach((phi, value) -> state.registers.assign(at, phi, guard, value));
      guards.merge(to.block(), guard, terms::or);
    }
  }

  private void call(Activation at, CodePoint behind, Instruction.Call call) {
    String name = call.calleeName();
    Optional<MarkCall> mark = MarkCall.of(call);
    if (LibraryModels.mayChangeErrno(name)
        && program.module().globals().containsKey(OpaqueCalls.ERROR_NUMBER)) {
      state.memory.forget(state.guard, new Region.Variable(OpaqueCalls.ERROR_NUMBER));
    }
    if (mark.isPresent()) {
      state
          .pass(at, mark.get(), call, program.labels())
          .forEach(
              (target, when) -> satisfied.merge(target, terms.and(state.guard, when), terms::or));
    } else if (name.contains("setjmp") || UnsupportedFunctions.contains(name)) {
      stop(List.of(), "a call of " + LibraryNames.spelled(name));
    } else if (program.foreign().overrides(name)) {
      state.opaque(at, call);
    } else if (program.calls().callee(call).isPresent()) {
      withBody(at, behind, call, program.calls().callee(call).get());
    } else if (!name.isEmpty()) {
      state.external(at, name, call);
    } else if (program.calls().mayLeadToBody(call)) {
      throw new Unrepresented("a call through a pointer");
    } else {
      state.opaque(at, call);
    }
  }

  private void withBody(Activation at, CodePoint behind, Instruction.Call call, Function callee) {
    Optional<Activation> inner =
        OpaqueCalls.dependsOnEnvironment(callee.name())
            ? Optional.empty()
            : program.calls().enter(at, behind, call);
    if (inner.isPresent()) {
      for (Value.Register parameter : callee.parameters()) {
        state.copy(
            inner.get(),
            parameter,
            at,
            call.arguments().get(parameter.index()),
            inner.get().copiedBytes(parameter.index()));
      }
      comeBack(inner.get(), run(inner.get(), CodePoint.entryOf(callee.name())));
    } else if (program.calls().silent(callee)) {
      state.opaque(at, call);
    } else {
      throw new Unrepresented("a call of " + LibraryNames.spelled(callee.name()));
    }
  }

  private void comeBack(Activation from, List<Returned> returns) {
    Activation caller = from.caller().orElseThrow();
    Instruction.Call call = from.call().orElseThrow();
    for (Returned each : returns) {
      state.guard = each.when();
      each.value()
          .ifPresentOrElse(
              value -> state.give(caller, call, value), () -> state.giveAnything(caller, call));
    }
    state.guard = terms.any(returns.stream().map(Returned::when).toList());
  }
}
