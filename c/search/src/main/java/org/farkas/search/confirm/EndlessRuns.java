package org.farkas.search.confirm;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.farkas.base.Bisection;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.Stop;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Chooses where a test stops a run that does not end, so that the test can be in a suite. */
@NullMarked
record EndlessRuns(Machine machine, Function<InputVector, NativeRun> runner) {
  /** A probe ends after so many stub calls beyond the planned ones. */
  private static final int PROBED_CALLS = 2_000;

  /** The most stub calls that are added to complete a round of the loop. */
  private static final int ROUND_CALLS = 64;

  /** Far less than a program runs before the timer of a test fires. */
  private static final long INSTRUCTIONS_BEFORE_IDLE = 500_000;

  /** A native run that is stopped soon, whichever way it spins. */
  NativeRun probe(InputVector inputs) {
    return runner.apply(inputs.with(new Stop(inputs.stubCalls().size() + PROBED_CALLS, true)));
  }

  /**
   * The inputs with a stop before which the run shows all that the probe has shown.
   *
   * @param gain how many of the wanted targets a trace covers
   */
  Optional<InputVector> stopped(InputVector inputs, NativeRun probe, ToIntFunction<Trace> gain) {
    int calls = probe.stubCalls().values().stream().mapToInt(Integer::intValue).sum();
    if (calls < inputs.stubCalls().size() + PROBED_CALLS) {
      // The timer fired: the run is idle, or it computes and may yet return.
      InputVector idle = inputs.with(Stop.WHEN_IDLE);
      return Optional.of(idle)
          .filter(
              _ ->
                  machine.course(idle, INSTRUCTIONS_BEFORE_IDLE).end() instanceof PathEnd.Cut cut
                      && cut.stopped());
    }
    int wanted = gain.applyAsInt(probe.trace());
    int enough =
        Bisection.least(
            calls,
            call ->
                gain.applyAsInt(runner.apply(inputs.with(Stop.inStubCall(call))).trace())
                    >= wanted);
    return Optional.of(inputs.with(Stop.inStubCall(startOfNextRound(inputs, enough))));
  }

  /**
   * The first call from this one on with which the loop begins, so that a test sees whole rounds.
   */
  private int startOfNextRound(InputVector inputs, int call) {
    List<String> stubs =
        machine
            .calls(inputs.with(Stop.inStubCall(call + ROUND_CALLS)), Confirmer.MAX_INSTRUCTIONS)
            .stream()
            .map(ObservedCall::function)
            .toList();
    List<String> later = stubs.subList(Math.min(call, stubs.size()), stubs.size());
    return stubs.stream()
        .filter(later::contains)
        .findFirst()
        .map(
            first ->
                stubs.get(call - 1).equals(first) && stubs.indexOf(first) < call - 1
                    ? call
                    : call + 1 + later.indexOf(first))
        .orElse(call);
  }
}
