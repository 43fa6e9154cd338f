package org.farkas.search.confirm;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.RunEnd;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Finding;
import org.farkas.search.UnitTask;
import org.farkas.search.shrink.HistoryShrinker;
import org.farkas.search.shrink.PlainValues;
import org.farkas.search.shrink.VectorShrinker;
import org.farkas.source.CallHistory;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Simplifies the tests and findings that the machine cannot run, by native runs. */
@NullMarked
public final class NativeShrinker {
  private static final int MOST_TRIALS = 120;
  private static final int MOST_CHECKED_TRIALS = 40;

  private final UnitTask task;
  private final NativeCheck check;
  private final Function<Trace, Observations> relevant;

  /**
   * Works within the task's budget.
   *
   * @param relevant what a simpler test must still show of a trace
   */
  public NativeShrinker(UnitTask task, Function<Trace, Observations> relevant) {
    this.task = task;
    this.check = new NativeCheck(task);
    this.relevant = relevant;
  }

  /** A simpler test that shows the same rows of decisions and labels of switches, or the same. */
  public Candidate test(Candidate before) {
    if (!before.clean()) {
      return before;
    }
    List<Set<?>> shown = shown(before.usable());
    Predicate<InputVector> alike =
        inputs -> {
          task.budget().spend(Effort.NATIVE_RUN_NANOS);
          NativeRun run = task.runner().run(inputs, task.testTimeoutMillis());
          return run.end().equals(RunEnd.RETURNED) && shown(run.trace()).equals(shown);
        };
    Predicate<InputVector> clean = each -> alike.test(each) && check.fault(each).isEmpty();
    // A shorter buffer often keeps the path, and only a sanitizer sees that it is too short.
    return confirmed(shrunk(before.inputs(), alike, MOST_TRIALS), before)
        .or(() -> confirmed(shrunk(before.inputs(), clean, MOST_CHECKED_TRIALS), before))
        .orElse(before);
  }

  /** A finding with simpler inputs, if a sanitizer reports it; else the same. */
  public Finding finding(Finding before) {
    Optional<PathEnd> fault = check.fault(before.inputs());
    if (fault.isEmpty()) {
      return before;
    }
    InputVector simpler =
        shrunk(before.inputs(), each -> check.fault(each).equals(fault), MOST_TRIALS);
    NativeRun run = task.runner().run(simpler, task.testTimeoutMillis());
    return new Finding(before.kind(), before.where(), before.message(), simpler, run);
  }

  private Optional<Candidate> confirmed(InputVector inputs, Candidate before) {
    return inputs.equals(before.inputs())
        ? Optional.of(before)
        : check
            .confirmed(inputs)
            .filter(each -> shown(each.usable()).equals(shown(before.usable())))
            .map(each -> each.withNumber(before.number()).withFaithfulStubs(before.faithful()));
  }

  private InputVector shrunk(InputVector inputs, Predicate<InputVector> holds, int trials) {
    Predicate<InputVector> allowed =
        each ->
            !task.budget().exhausted()
                && ContractWalk.keeps(each, task.options())
                && holds.test(each);
    InputVector shorter =
        HistoryShrinker.shortened(CallHistory.of(task.function()), inputs, allowed);
    return new VectorShrinker(shorter, new PlainValues(task.options()), allowed, trials).shrink();
  }

  private List<Set<?>> shown(Trace trace) {
    Observations seen = relevant.apply(trace);
    return List.of(Set.copyOf(seen.rows()), Set.copyOf(seen.selections()));
  }
}
