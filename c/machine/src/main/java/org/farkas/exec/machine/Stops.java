package org.farkas.exec.machine;

import java.util.Map;
import java.util.Objects;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.FunctionGraph;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Terminator;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.Played;
import org.farkas.testcase.Stop;
import org.jspecify.annotations.NullMarked;

/** Ends concrete runs where the {@link Stop} of their inputs says. */
@NullMarked
final class Stops {
  private Stops() {}

  static Stop of(State state) {
    return state.inputState().concrete().map(InputVector::stop).orElse(Stop.NONE);
  }

  /** Counts this stub call and ends the run, if it is the one that stops it. */
  static void atStubCall(Execution x, String stub) {
    int last = of(x.state).stubCall();
    if (last > 0 && calls(x.state) + 1 == last) {
      x.state.inputState().countCall(stub);
      throw Interruption.end(end(x.program, x.state));
    }
  }

  /** Whether a state that repeats changes no memory and calls no stub in one round. */
  static boolean isIdle(State state, int round, Interpreter interpreter) {
    State before = state.copy();
    for (int i = 0; i < round; i++) {
      interpreter.run(state, 1);
      if (calls(state) != calls(before) || !state.memory().sameAs(before.memory())) {
        return false;
      }
    }
    return true;
  }

  static PathEnd end(ProgramImage program, State state) {
    boolean mayReturn = state.stack().stream().allMatch(point -> mayReturn(program, point));
    return new PathEnd.Cut(
        mayReturn ? PathEnd.Limit.STOPPED : PathEnd.Limit.STOPPED_IN_ENDLESS_LOOP,
        "the test stops it",
        state.where());
  }

  private static boolean mayReturn(ProgramImage program, CodePoint point) {
    Function function = Objects.requireNonNull(program.module().functions().get(point.function()));
    return DepthFirstOrder.from(FunctionGraph.of(function), point.block()).postorder().stream()
        .anyMatch(block -> function.blocks().get(block).terminator() instanceof Terminator.Return);
  }

  private static int calls(State state) {
    return state.inputState().callCounts().entrySet().stream()
        .filter(
            it ->
                Effect.named(it.getKey()).isEmpty()
                    && !Played.isWeak(it.getKey(), state.program().source()))
        .mapToInt(Map.Entry::getValue)
        .sum();
  }
}
