package org.farkas.search.examples;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.RunEnd;
import org.farkas.search.Effort;
import org.farkas.search.StartingPoint;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.confirm.RunComparison;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/**
 * Turns one example into small tests and starting points. An example that stays large while it
 * keeps all its goals is split: each half of the goals gets a copy. Not thread-safe.
 */
@NullMarked
final class ExampleReducer {
  /** A reviewer reads so many bytes at a glance. */
  private static final int SMALL_BYTES = 64;

  /** A larger example is shrunk even after its time has ended. */
  private static final int LARGE_BYTES = 256;

  /** An example that stays larger is dropped: nobody would review its test. */
  private static final int MAX_BYTES = 2 << 10;

  /** Before an example is split, it is divided into at most so many parts. */
  private static final int COARSE_PARTS = 32;

  /** A larger example runs faster natively than in the machine. */
  private static final int NATIVE_BYTES = 512;

  /** The work that shrinking may take after the time has ended. */
  private static final long OVERRUN_NANOS = 600_000_000;

  private static final long TRACE_WORD_NANOS = 30;
  private static final long TRIAL_NANOS = 100_000;
  private static final long OBJECT_NANOS = 4_000;
  private static final long MAX_INSTRUCTIONS = 5_000_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final ExampleGoals goals;
  private final Consumer<InputVector> kept;
  private final Machine machine;
  private final TraceReader reader;

  /** The last words of the native runs that have failed. */
  private final Set<Integer> failures = new HashSet<>();

  /** The goals of dropped examples; large ones are not shrunk for them again. */
  private final Set<ExampleGoals.Goal> givenUp = new HashSet<>();

  private Budget budget;
  private long overrunNanos;

  /**
   * Creates a reducer.
   *
   * @param kept gets each starting point
   */
  ExampleReducer(
      UnitTask task, Confirmer confirmer, ExampleGoals goals, Consumer<InputVector> kept) {
    this.task = task;
    this.confirmer = confirmer;
    this.goals = goals;
    this.kept = kept;
    this.machine = task.machine();
    this.reader = new TraceReader(task.source());
    this.budget = task.budget();
  }

  /** Runs an example; returns whether it met a goal that was wanted. */
  boolean tryOut(InputVector example, Budget time) {
    budget = time;
    overrunNanos = 0;
    if (!isValid(example)) {
      return false;
    }
    NativeRun first = confirmer.probe(example);
    Trace trace = first.trace();
    boolean failsAnew =
        !ends(first) && trace.size() > 0 && failures.add(trace.word(trace.size() - 1));
    if (!failsAnew && wanted(example, trace).isEmpty()) {
      return false;
    }
    Machine.Course run = course(example);
    if (run.end() instanceof PathEnd.Undefined fault
        && fault.guessedSubject().isEmpty()
        && run.stubsWriteOutputs()
        && !confirmer.faults().knowsFinding(fault.kind().label(), fault.where())) {
      report(example, fault);
    }
    List<ExampleGoals.Goal> wanted = wanted(example, run.trace());
    if (!wanted.isEmpty()) {
      reduce(example, wanted, RunComparison.isClean(run.end()), Integer.MAX_VALUE);
    }
    return !wanted.isEmpty();
  }

  private List<ExampleGoals.Goal> wanted(InputVector example, Trace trace) {
    boolean large = !givenUp.isEmpty() && new ByteShrinker(example).sizeBytes() > MAX_BYTES;
    return goals.wanted(met(trace)).stream()
        .filter(each -> !large || !givenUp.contains(each))
        .toList();
  }

  private void report(InputVector example, PathEnd.Undefined fault) {
    ByteShrinker shrinker = new ByteShrinker(example);
    shrinker.shrink(
        each ->
            isValid(each)
                && course(each).end() instanceof PathEnd.Undefined again
                && again.kind() == fault.kind()
                && again.where().equals(fault.where()),
        _ -> hasTime(shrinker));
    confirmer.confirmFault(shrinker.best());
  }

  /**
   * Keeps shrunk copies of an example for the goals.
   *
   * @param splitBelowBytes splitting again is in vain unless the copy becomes smaller than this
   */
  private void reduce(
      InputVector example, List<ExampleGoals.Goal> wanted, boolean clean, int splitBelowBytes) {
    ByteShrinker shrinker = new ByteShrinker(example);
    Trial trial = new Trial(shrinker, wanted, clean, true);
    shrinker.shrink(
        trial,
        part ->
            hasTime(shrinker)
                && (part >= shrinker.sizeBytes() / COARSE_PARTS
                    || shrinker.sizeBytes() <= 2 * SMALL_BYTES));
    if (clean && !RunComparison.isClean(course(shrinker.best()).end())) {
      // Native runs do not show every fault that a cut can cause.
      ByteShrinker careful = new ByteShrinker(example);
      careful.shrink(new Trial(careful, wanted, true, false), _ -> hasTime(careful));
      keep(careful, wanted);
      return;
    }
    int size = shrinker.sizeBytes();
    if (size > SMALL_BYTES && size < splitBelowBytes && wanted.size() > 1) {
      for (List<ExampleGoals.Goal> half :
          List.of(
              wanted.subList(wanted.size() / 2, wanted.size()),
              wanted.subList(0, wanted.size() / 2))) {
        List<ExampleGoals.Goal> left = goals.wanted(half);
        if (!left.isEmpty() && hasTime(shrinker)) {
          reduce(shrinker.best(), left, trial.clean, size - size / 16);
        }
      }
    }
    List<ExampleGoals.Goal> left = goals.wanted(wanted);
    if (!left.isEmpty()) {
      if (size > SMALL_BYTES && size <= 2 * MAX_BYTES) {
        shrinker.shrink(new Trial(shrinker, left, trial.clean, false), _ -> hasTime(shrinker));
      }
      keep(shrinker, left);
    }
  }

  private void keep(ByteShrinker shrinker, List<ExampleGoals.Goal> wanted) {
    if (shrinker.sizeBytes() > MAX_BYTES) {
      givenUp.addAll(wanted);
      DebugLog.log("an example is dropped: it still has %d bytes", shrinker.sizeBytes());
      return;
    }
    InputVector inputs = shrinker.best();
    Observations seen = reader.read(course(inputs).trace());
    if (goals.wanted(goals.metBy(seen)).stream().anyMatch(ExampleGoals.Covers.class::isInstance)) {
      confirmer.confirm(inputs);
    }
    goals.note(seen);
    confirmer.add(new StartingPoint(inputs, seen));
    kept.accept(inputs);
    DebugLog.log(
        "an example is kept with %d bytes; %d targets are left",
        shrinker.sizeBytes(), task.ledger().undecided().size());
  }

  /** Accepts inputs that meet the goals, and that fault only as long as no clean ones did. */
  private final class Trial implements Predicate<InputVector> {
    private final ByteShrinker shrinker;
    private final List<ExampleGoals.Goal> wanted;
    private final boolean natively;
    private boolean clean;

    Trial(ByteShrinker shrinker, List<ExampleGoals.Goal> wanted, boolean clean, boolean natively) {
      this.shrinker = shrinker;
      this.wanted = wanted;
      this.clean = clean;
      this.natively = natively;
    }

    @Override
    public boolean test(InputVector inputs) {
      if (!isValid(inputs)) {
        return false;
      }
      if (natively && shrinker.sizeBytes() > NATIVE_BYTES) {
        NativeRun run = confirmer.probe(inputs);
        spend(run.trace().size() * TRACE_WORD_NANOS);
        overrunNanos += budget.over() ? Effort.NATIVE_RUN_NANOS : 0;
        return (ends(run) || !clean) && met(run.trace()).containsAll(wanted);
      }
      Machine.Course run = course(inputs);
      boolean ends = RunComparison.isClean(run.end());
      boolean holds = (ends || !clean) && met(run.trace()).containsAll(wanted);
      clean |= holds && ends;
      return holds;
    }
  }

  private boolean hasTime(ByteShrinker shrinker) {
    return !budget.exhausted()
        || (!budget.cancelled()
            && overrunNanos < OVERRUN_NANOS
            && shrinker.sizeBytes() > LARGE_BYTES);
  }

  private boolean isValid(InputVector inputs) {
    return ContractWalk.keeps(inputs, task.options()) && confirmer.meant(inputs);
  }

  private static boolean ends(NativeRun run) {
    return run.end().kind() == RunEnd.Kind.RETURNED || run.end().kind() == RunEnd.Kind.EXITED;
  }

  private Set<ExampleGoals.Goal> met(Trace trace) {
    return goals.metBy(reader.read(trace));
  }

  private Machine.Course course(InputVector inputs) {
    Machine.Course run = machine.course(inputs, MAX_INSTRUCTIONS);
    spend(
        TRIAL_NANOS
            + inputs.objectCount() * OBJECT_NANOS
            + run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return run;
  }

  private void spend(long nanos) {
    overrunNanos += budget.over() ? nanos : 0;
    budget.spend(nanos);
  }
}
