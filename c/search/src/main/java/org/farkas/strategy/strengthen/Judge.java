package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.plan.Check;
import org.farkas.plan.TestPlan;
import org.farkas.plan.TestPlanner;
import org.farkas.search.Effort;
import org.farkas.search.confirm.MachineOutcome;
import org.farkas.search.confirm.RunComparison;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Predicts, by runs in the machine, whether a test fails on a mutant. Not thread-safe. */
@NullMarked
final class Judge {
  /** Longer tests are left as they are. */
  static final long MAX_INSTRUCTIONS = 300_000;

  /** A mutant that runs so much longer than the original is taken for endless. */
  private static final long ENDLESS_FACTOR = 4;

  private static final long ENDLESS_INSTRUCTIONS = 4_000;

  /** What it counts to set up a run and to read its results: once, and for each input byte. */
  private static final long RUN_NANOS = 60_000;

  private static final long BYTE_NANOS = 40;
  private static final int MAX_RECENT = 128;

  /** Of all undefined behaviour, only these kinds surely end a test. */
  private static final Set<UndefinedKind> CRASHES =
      Set.of(UndefinedKind.NULL_DEREFERENCE, UndefinedKind.DIVISION_BY_ZERO);

  private static final Set<UndefinedKind> STRAY_POINTERS =
      Set.of(UndefinedKind.OUT_OF_BOUNDS, UndefinedKind.POINTER_ARITHMETIC);

  /** What a test does with a mutant. */
  enum Fate {
    KILLED,
    /** The mutant uses a value that it has not set, so the test most likely fails. */
    GARBLED,
    /** The mutant uses memory outside its objects, on which the test may fail. */
    UNDEFINED,
    /** The mutant takes another path, but no check fails. */
    DISTURBED,
    UNNOTICED
  }

  /** A fault-free run of some inputs on the unchanged program. */
  static final class Baseline {
    final InputVector inputs;
    final MutantRuns.Original original;

    private final Map<Integer, Fate> fates = new HashMap<>();
    private @Nullable TestPlan plan;

    private Baseline(InputVector inputs, MutantRuns.Original original) {
      this.inputs = inputs;
      this.original = original;
    }

    BitSet reached() {
      return original.run().reached();
    }

    ConcreteRun result() {
      return original.run().result();
    }

    boolean returns() {
      return result().end() instanceof PathEnd.Returned;
    }

    List<ObservedCall> calls() {
      return original.run().calls();
    }
  }

  private final MutantRuns runs;
  private final TestPlanner planner;

  /** Searches and tidying come back to the same inputs. */
  private final SequencedMap<List<ObjectValue>, Baseline> recent = new LinkedHashMap<>();

  private Budget budget;

  /** Creates a judge for a machine that runs the program with all mutants. */
  Judge(Machine machine, TestPlanner planner, Budget budget) {
    this.runs = new MutantRuns(machine);
    this.planner = planner;
    this.budget = budget;
  }

  /** Counts later runs against another budget. */
  void spendFrom(Budget other) {
    budget = other;
  }

  /** Empty if the run faults, is long, or rests on values that the machine does not know. */
  Optional<Baseline> baseline(InputVector inputs) {
    Baseline known = recent.get(inputs.values());
    Optional<Baseline> run =
        known != null && known.inputs.equals(inputs) ? Optional.of(known) : run(inputs);
    run.ifPresent(each -> recent.putLast(inputs.values(), each));
    if (recent.size() > MAX_RECENT) {
      recent.pollFirstEntry();
    }
    return run;
  }

  private Optional<Baseline> run(InputVector inputs) {
    MutantRuns.Original original = runs.original(inputs, MAX_INSTRUCTIONS);
    ConcreteRun result = original.run().result();
    spend(inputs, result);
    return RunComparison.isClean(result.end()) && result.completed().isEmpty()
        ? Optional.of(new Baseline(inputs, original))
        : Optional.empty();
  }

  /** Whether two runs without a mutant give a test the same to assert. */
  boolean assertSame(Baseline one, Baseline other) {
    List<Check> checks =
        planner.plan(one.inputs, withoutCursors(one)).checks().stream()
            .filter(it -> !(it instanceof Check.State))
            .toList();
    return !new TestPlan(one.inputs, checks, planner).failsIn(withoutCursors(other));
  }

  /** Tests of C++ do not compare a number that a stub gets by reference, such as an index. */
  private static MachineOutcome withoutCursors(Baseline test) {
    MutantRuns.Run run = test.original.run();
    List<ObservedCall> calls = new ArrayList<>();
    for (ObservedCall call : run.calls()) {
      Map<Integer, ObservedCall.Contents> pointees = new HashMap<>(call.pointees());
      pointees.values().removeIf(it -> it.value().sizeBytes() <= Long.BYTES);
      calls.add(new ObservedCall(call.function(), call.values(), pointees, false));
    }
    return new MachineOutcome(
        new MutantRuns.Run(run.result(), run.reached(), calls, run.printed(), run.end()));
  }

  boolean kills(Baseline test, int mutant) {
    return fate(test, mutant) == Fate.KILLED;
  }

  Fate fate(Baseline test, int mutant) {
    return test.reached().get(mutant)
        ? test.fates.computeIfAbsent(mutant, _ -> runMutant(test, mutant))
        : Fate.UNNOTICED;
  }

  private Fate runMutant(Baseline test, int mutant) {
    ConcreteRun before = test.result();
    long limit = ENDLESS_INSTRUCTIONS + ENDLESS_FACTOR * before.instructions();
    MutantRuns.Run mutated = runs.mutated(test.inputs, test.original.run(), mutant, limit);
    ConcreteRun after = mutated.result();
    spend(test.inputs, after);
    boolean killed =
        switch (after.end()) {
          case PathEnd.Undefined undefined -> CRASHES.contains(undefined.kind());
          case PathEnd.Unsupported _, PathEnd.Bound _, PathEnd.Approximate _ -> false;
          case PathEnd.Cut _ -> true;
          case PathEnd.Returned _, PathEnd.Exited _, PathEnd.Aborted _ ->
              planOf(test).failsIn(new MachineOutcome(mutated));
        };
    if (killed) {
      return Fate.KILLED;
    }
    boolean garbled =
        after.end() instanceof PathEnd.Undefined undefined
            ? undefined.kind() == UndefinedKind.INDETERMINATE_VALUE
            : RunComparison.isClean(after.end())
                && (unknownBytes(after) > unknownBytes(before)
                    || unknownBytes(mutated.calls()) > unknownBytes(test.calls()));
    if (garbled) {
      return Fate.GARBLED;
    }
    if (after.end() instanceof PathEnd.Bound
        || (after.end() instanceof PathEnd.Undefined undefined
            && STRAY_POINTERS.contains(undefined.kind()))) {
      return Fate.UNDEFINED;
    }
    // A mutant skips the switches within its own expression, so only new ones count.
    BitSet changed = (BitSet) mutated.reached().clone();
    changed.andNot(test.reached());
    return changed.isEmpty() && RunComparison.isClean(after.end())
        ? Fate.UNNOTICED
        : Fate.DISTURBED;
  }

  private TestPlan planOf(Baseline test) {
    if (test.plan == null) {
      test.plan = planner.plan(test.inputs, new MachineOutcome(test.original.run()));
    }
    return test.plan;
  }

  private static int unknownBytes(ConcreteRun run) {
    return run.returned().map(result -> result.unknownBytes().cardinality()).orElse(0);
  }

  private static int unknownBytes(List<ObservedCall> calls) {
    return calls.stream()
        .flatMap(call -> call.values().values().stream())
        .mapToInt(argument -> argument.unknown().cardinality())
        .sum();
  }

  private void spend(InputVector inputs, ConcreteRun run) {
    long bytes = inputs.values().stream().mapToLong(each -> each.sizeBytes()).sum();
    budget.spend(
        RUN_NANOS + bytes * BYTE_NANOS + run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
  }
}
