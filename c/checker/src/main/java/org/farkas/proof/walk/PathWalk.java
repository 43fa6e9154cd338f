package org.farkas.proof.walk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.SourceSpan;
import org.farkas.exec.library.OpaqueCalls;
import org.farkas.ir.Block;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Terminator;
import org.farkas.proof.query.Refutations;
import org.farkas.proof.value.Data;
import org.farkas.proof.value.Datum;
import org.farkas.proof.value.Datum.Lead;
import org.farkas.proof.value.Datum.Pointer;
import org.farkas.proof.value.PathState;
import org.farkas.proof.value.Place;
import org.farkas.proof.value.Unrepresented;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows the paths of a unit one by one, and drops those that the solver refutes. Instructions
 * mean what they mean in {@link Walk}, but states are not merged, so sizes and pointers stay
 * constants. Containers and exceptions of C++ need that.
 */
@NullMarked
final class PathWalk {
  private static final int MOST_FORKS = 256;
  private static final int MOST_FRAMES = 200;
  private static final long QUERY_MILLIS = 2_000;

  private final Walk walk;
  private final Data data;
  private final Module module;
  private final Formula formula;
  private final Calls calls;
  private final Refutations refutations;
  private final Predicate<List<CodePoint>> matters;
  private final Deque<Position> pending = new ArrayDeque<>();

  /** A call that waits for its callee. Its state is shared by all paths through the callee. */
  private record Caller(Position position, Instruction.Call call) {}

  /** A path before one instruction. */
  private record Position(
      Walk.Code code, int block, int index, PathState state, @Nullable Caller caller, int forks) {
    CodePoint point() {
      return new CodePoint(code.function().name(), block, index);
    }

    Position next(PathState after, int allForks) {
      return new Position(code, block, index + 1, after, caller, allForks);
    }
  }

  PathWalk(
      Walk walk,
      Data data,
      Module module,
      Formula formula,
      Calls calls,
      Refutations refutations,
      Predicate<List<CodePoint>> matters) {
    this.walk = walk;
    this.data = data;
    this.module = module;
    this.formula = formula;
    this.calls = calls;
    this.refutations = refutations;
    this.matters = matters;
  }

  void run(Function function, PathState start) {
    pending.push(new Position(walk.code(function), 0, 0, start, null, 0));
    while (!pending.isEmpty()) {
      Position path = pending.pop();
      formula.callers.clear();
      for (Caller each = path.caller(); each != null; each = each.position().caller()) {
        formula.callers.addFirst(each.position().point());
      }
      List<Position> next = List.of(path);
      while (next.size() == 1) {
        next = step(next.getFirst());
      }
      fork(next);
    }
    formula.callers.clear();
  }

  /** Keeps the sides that may be taken and may lead to a target. */
  private void fork(List<Position> sides) {
    boolean forced = true;
    for (int i = 0; i < sides.size(); i++) {
      Position side = sides.get(i);
      if (!matters.test(formula.stack(side.point()))) {
        forced = false;
      } else if ((forced && i == sides.size() - 1)
          || !refutations.refuted(side.state().guard, "path", QUERY_MILLIS)) {
        forced = false;
        pending.push(side);
      }
    }
  }

  private List<Position> step(Position path) {
    Block block = path.code().function().blocks().get(path.block());
    boolean inside = path.index() < block.instructions().size();
    SourceSpan where =
        inside ? block.instructions().get(path.index()).where() : block.terminator().where();
    try {
      if (path.state().guard.isFalse()) {
        return List.of();
      }
      if (path.forks() > MOST_FORKS || formula.callers.size() > MOST_FRAMES) {
        throw new Unrepresented("a path with too many decisions or nested calls");
      }
      return inside ? execute(path, block.instructions().get(path.index())) : leave(path, block);
    } catch (Unrepresented e) {
      formula.leave(path.point(), path.state().guard, String.valueOf(e.getMessage()), where);
      return List.of();
    }
  }

  private List<Position> execute(Position path, Instruction instruction) {
    PathState state = path.state();
    if (instruction instanceof Instruction.Call call) {
      Optional<Function> callee = callee(state, call);
      if (callee.isPresent()) {
        return List.of(enter(path, call, callee.get()));
      }
    }
    walk.execute(state, instruction, path.point());
    int result = instruction.defines().map(each -> each.index()).orElse(-1);
    if (result < 0
        || !(state.registers[result] instanceof Pointer pointer)
        || pointer.leads().size() < 2) {
      return List.of(path.next(state, path.forks()));
    }
    List<Position> sides = new ArrayList<>();
    for (Lead lead : pointer.leads()) {
      PathState side = state.copy(data.terms().and(state.guard, lead.when()));
      side.registers[result] = data.lead(lead.place(), lead.offset());
      sides.add(path.next(side, path.forks() + 1));
    }
    return sides;
  }

  /** The function to step into. {@link Walk} takes the calls that need more than a body. */
  private Optional<Function> callee(PathState state, Instruction.Call call) {
    List<Lead> leads = data.pointer(walk.value(state, call.callee())).leads();
    if (leads.size() != 1 || leads.getFirst().place().kind() != Place.Kind.FUNCTION) {
      return Optional.empty();
    }
    return Optional.ofNullable(module.functions().get(leads.getFirst().place().name()))
        .filter(each -> !each.declaration() && !each.variadic())
        .filter(each -> each.parameters().size() == call.arguments().size())
        .filter(each -> !calls.foreign().overrides(each.name()))
        .filter(each -> !OpaqueCalls.dependsOnEnvironment(each.name()));
  }

  private Position enter(Position path, Instruction.Call call, Function callee) {
    PathState state = path.state();
    List<Datum> arguments = walk.arguments(state, call, path.point());
    calls.called(state, callee.name(), call);
    PathState entry = new PathState(state.guard, state.memory, callee.registerCount());
    for (int i = 0; i < arguments.size(); i++) {
      entry.registers[i] = arguments.get(i);
    }
    Position after = path.next(state, path.forks());
    formula.callers.addLast(after.point());
    return new Position(walk.code(callee), 0, 0, entry, new Caller(after, call), path.forks());
  }

  private List<Position> leave(Position path, Block block) {
    List<Walk.Edge> edges = walk.leave(path.state(), path.block(), block.terminator());
    if (block.terminator() instanceof Terminator.Return) {
      Caller caller = path.caller();
      return caller == null
          ? List.of()
          : List.of(resume(caller, edges.getFirst().state(), path.forks()));
    }
    int forks = path.forks() + (edges.size() > 1 ? 1 : 0);
    return edges.stream()
        .map(
            edge ->
                new Position(
                    path.code(),
                    edge.to(),
                    0,
                    walk.enter(path.code(), edge.to(), List.of(edge)),
                    path.caller(),
                    forks))
        .toList();
  }

  private Position resume(Caller caller, PathState end, int forks) {
    Position waiting = caller.position();
    PathState before = waiting.state();
    PathState state = new PathState(end.guard, end.memory, before.registers.length);
    System.arraycopy(before.registers, 0, state.registers, 0, before.registers.length);
    state.conditions.putAll(before.conditions);
    state.passed = before.passed;
    caller.call().defines().ifPresent(result -> state.registers[result.index()] = end.registers[0]);
    formula.callers.removeLast();
    return new Position(
        waiting.code(), waiting.block(), waiting.index(), state, waiting.caller(), forks);
  }
}
