package org.farkas.strategy.calls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.farkas.base.DebugLog;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.RunEnd;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.BranchFlipper;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.shrink.CallShrinker;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.calls.PreparedInputs;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * Searches the call sequences of a prepared entry. A sequence whose run does something new, in any
 * of its calls, is changed further. When that stalls, a solver continues from the states that the
 * sequences reach. Sequences run natively first. The promising ones also run in the machine, which
 * sees undefined behaviour. Not thread-safe.
 */
@NullMarked
public final class CallSearch {
  private static final long MAX_INSTRUCTIONS = 100_000;

  /** The cost of laying out one input object for a run. */
  private static final long OBJECT_NANOS = 2_000;

  private static final int RUNS_BETWEEN_FLIPS = 60;
  private static final long NATIVE_MILLIS = 50;
  private static final int MAX_ALIKE_FAILURES = 4;
  private static final int MAX_GOALS = 10;
  private static final int SUSPECT_WEIGHT = 3;
  private static final int MAX_PLANS = 3;
  private static final int MAX_FAILING_ALLOCATIONS = 4;

  private final UnitTask task;
  private final Preparation preparation;
  private final Confirmer confirmer;
  private final Predicate<SourceSpan> inUnit;
  private final Ledger ledger;
  private final Machine machine;
  private final CallMutations mutations;
  private final BranchFlipper flipper;
  private final SplittableRandom random;
  private final List<InputVector> corpus = new ArrayList<>();
  private final Set<Long> features = new HashSet<>();
  private final Set<SourceSpan> faults = new HashSet<>();
  private final Set<Long> nativeFeatures = new HashSet<>();

  /** By the last word of their traces, how many native runs have failed. */
  private final Map<Integer, Integer> failures = new HashMap<>();

  private boolean callsStubs;

  /**
   * Whether a run has not ended. A failed assertion often spins, so the machine then goes first.
   */
  private boolean spins;

  private int runs;
  private int lastGain;
  private int lastFeature;

  /**
   * Prepares a search.
   *
   * @param inUnit the places at which a fault is one of the unit, and no misuse of another function
   */
  public CallSearch(
      UnitTask task, Preparation preparation, Confirmer confirmer, Predicate<SourceSpan> inUnit) {
    this.task = task;
    this.preparation = preparation;
    this.confirmer = confirmer;
    this.inUnit = inUnit;
    this.ledger = task.ledger();
    this.machine = task.machine();
    this.mutations = new CallMutations(task, preparation);
    this.flipper = new BranchFlipper(task, confirmer, new SolverStatistics());
    this.random = new SplittableRandom(task.seed() + 1);
  }

  /**
   * Searches until the budget ends or it stalls.
   *
   * @param known tests and findings of the direct call or of shorter entries
   * @param suspects places of faults that it looks for even if all targets are covered
   * @param patience for each open target, the number of runs without progress after which it has
   *     stalled
   */
  public void run(List<InputVector> known, Set<SourceSpan> suspects, int patience) {
    known.stream().filter(each -> !each.kind().isPrepared()).forEach(mutations::learnFrom);
    int between = Math.min(RUNS_BETWEEN_FLIPS, patience);
    for (int i = 0;
        !task.budget().exhausted() && (i < known.size() || !hasStalled(suspects, patience));
        i++) {
      tryOut(i < known.size() ? mutations.adopted(parent(), known.get(i)) : next(known));
      if (i % between == between - 1
          && runs - lastGain >= between / 2
          && flipper.hasTests()
          && flipper.flipNext()) {
        lastGain = runs;
        keep(confirmer.candidates().getLast().inputs());
      }
    }
    DebugLog.log(
        "%d sequences with up to %d steps ran: %d did something new; %d targets are left",
        runs, preparation.entry().steps(), corpus.size(), ledger.undecided().size());
  }

  /** More goals earn more runs, and so does a corpus that still grows. */
  private boolean hasStalled(Set<SourceSpan> suspects, int patience) {
    long goals =
        ledger.undecided().size()
            + SUSPECT_WEIGHT * suspects.stream().filter(each -> !faults.contains(each)).count();
    long limit = patience * Math.min(goals, MAX_GOALS);
    return runs - lastGain >= (runs - lastFeature < limit / 4 ? 3 * limit : limit);
  }

  private InputVector next(List<InputVector> known) {
    InputVector inputs = parent();
    if (!known.isEmpty() && random.nextInt(8) == 0) {
      inputs = mutations.adopted(inputs, known.get(random.nextInt(known.size())));
    }
    do {
      inputs = mutations.mutated(inputs);
    } while (random.nextBoolean());
    return inputs;
  }

  /** Later sequences have come further, and are taken more often. */
  private InputVector parent() {
    if (corpus.isEmpty() || random.nextInt(20) == 0) {
      return mutations.fresh();
    }
    int one = random.nextInt(corpus.size());
    return corpus.get(Math.max(one, random.nextInt(corpus.size())));
  }

  private void tryOut(InputVector given) {
    runs++;
    if (!corpus.isEmpty() && !spins && !isPromising(given)) {
      return;
    }
    InputVector inputs = given;
    Machine.Course run = course(inputs);
    callsStubs |= corpus.isEmpty() && !machine.calls(inputs, MAX_INSTRUCTIONS).isEmpty();
    for (int i = 0; i < MAX_PLANS && !returns(run) && callsStubs; i++) {
      InputVector planned = machine.withCalls(inputs, MAX_INSTRUCTIONS);
      if (planned.objectCount() == inputs.objectCount()) {
        break;
      }
      inputs = mutations.withObjectsFromStubs(planned, inputs.objectCount());
      run = course(inputs);
    }
    spins |= run.end() instanceof PathEnd.Cut cut && cut.limit() == PathEnd.Limit.REPEATED_STATE;
    if (!returns(run)) {
      report(inputs, run);
    } else if ((addFeatures(run.trace(), features)
            || corpus.isEmpty()
            || ledger.preview(run.trace()).addsSomething())
        && isAllowed(inputs)) {
      lastFeature = runs;
      keep(callsStubs ? machine.withCalls(inputs, MAX_INSTRUCTIONS) : inputs);
      if (confirm(inputs, run)) {
        failAllocations(inputs);
      }
    }
  }

  /** Whether a native run does something new, or fails in a new way. */
  private boolean isPromising(InputVector inputs) {
    task.budget().spend(Effort.NATIVE_RUN_NANOS);
    NativeRun run = task.runner().run(inputs, NATIVE_MILLIS);
    spins = run.end().kind() == RunEnd.Kind.TIMEOUT;
    callsStubs |= run.stubCalls().values().stream().anyMatch(count -> count > 0);
    Trace trace = run.trace();
    if (run.end().kind() != RunEnd.Kind.RETURNED) {
      return trace.size() > 0
          && failures.merge(trace.word(trace.size() - 1), 1, Integer::sum) <= MAX_ALIKE_FAILURES;
    }
    return addFeatures(trace, nativeFeatures) || !ledger.preview(trace).newlyCovered().isEmpty();
  }

  private void keep(InputVector inputs) {
    if (inputs.failingAllocations().isEmpty()) {
      corpus.add(inputs);
      flipper.add(inputs);
    }
  }

  private boolean confirm(InputVector inputs, Machine.Course run) {
    Ledger.Credit credit = ledger.preview(run.trace());
    boolean gained =
        credit.addsSomething()
            && confirmer.confirm(
                shortened(
                    inputs,
                    other -> returns(other) && adds(ledger.preview(other.trace()), credit)));
    lastGain = gained ? runs : lastGain;
    return gained;
  }

  private static boolean adds(Ledger.Credit credit, Ledger.Credit wanted) {
    return credit.newlyCovered().containsAll(wanted.newlyCovered())
        && (!wanted.newlyCovered().isEmpty() || credit.addsSomething());
  }

  /** The last allocations of a run are those of the unit. */
  private void failAllocations(InputVector inputs) {
    int count =
        machine.observe(inputs, MAX_INSTRUCTIONS).end().map(end -> end.allocations()).orElse(0);
    for (int i = Math.max(0, count - MAX_FAILING_ALLOCATIONS); i < count; i++) {
      InputVector failing = inputs.withFailingAllocations(List.of(i));
      Machine.Course run = course(failing);
      if (returns(run)) {
        confirm(failing, run);
      } else {
        report(failing, run);
      }
    }
  }

  private void report(InputVector inputs, Machine.Course run) {
    if (run.end() instanceof PathEnd.Undefined fault
        && run.stubsWriteOutputs()
        && fault.guessedSubject().isEmpty()
        && inUnit.test(fault.where())
        && !faults.contains(fault.where())
        && isAllowed(inputs)
        && faults.add(fault.where())) {
      confirmer.confirmFault(
          shortened(
              inputs,
              other ->
                  other.end() instanceof PathEnd.Undefined again
                      && again.kind() == fault.kind()
                      && again.where().equals(fault.where())));
    }
  }

  /** The inputs without the operations and repetitions that a run can do without. */
  private InputVector shortened(InputVector given, Predicate<Machine.Course> good) {
    InputVector inputs =
        CallShrinker.shortened(
            PreparedInputs.operations(given, preparation), each -> good.test(course(each)));
    InputVector plain = mutations.withoutUnused(inputs);
    return isAllowed(plain) ? plain : inputs;
  }

  /** A feature is a word of the trace with the magnitude of its number of occurrences. */
  private static boolean addFeatures(Trace trace, Set<Long> features) {
    Map<Integer, Integer> counts = new HashMap<>();
    for (int i = 0; i < trace.size(); i++) {
      counts.merge(trace.word(i), 1, Integer::sum);
    }
    int before = features.size();
    counts.forEach(
        (word, count) ->
            features.add(((long) word << Byte.SIZE) + Integer.numberOfLeadingZeros(count)));
    return features.size() > before;
  }

  /** An automatic entry has no options of the user's to obey. */
  private boolean isAllowed(InputVector inputs) {
    return preparation.entry().automatic() || ContractWalk.keeps(inputs, task.options());
  }

  private static boolean returns(Machine.Course run) {
    return run.end() instanceof PathEnd.Returned && run.stubsWriteOutputs();
  }

  private Machine.Course course(InputVector inputs) {
    Machine.Course run = machine.course(inputs, MAX_INSTRUCTIONS);
    task.budget()
        .spend(
            inputs.objectCount() * OBJECT_NANOS
                + run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return run;
  }
}
