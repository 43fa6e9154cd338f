package org.farkas.strategy.simplify;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.Label;
import org.farkas.criteria.Purposes;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.model.RunEnd;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Finding;
import org.farkas.search.OpenLabels;
import org.farkas.search.Precondition;
import org.farkas.search.ReplayMismatch;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.farkas.search.UnknownBytes;
import org.farkas.search.confirm.BoundaryMutants;
import org.farkas.search.confirm.Faults;
import org.farkas.search.confirm.NativeCheck;
import org.farkas.search.confirm.NativeShrinker;
import org.farkas.search.confirm.RunComparison;
import org.farkas.search.shrink.EntryShrinker;
import org.farkas.search.shrink.FewerEffects;
import org.farkas.search.shrink.PlainValues;
import org.farkas.search.shrink.UnusedInputs;
import org.farkas.search.shrink.VectorShrinker;
import org.farkas.source.language.Language;
import org.farkas.source.marks.Postcondition;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.Played;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceReader;

/**
 * Simplifies the tests of a suite. A simpler test ends the same way, and shows the same rows of
 * decisions and the same labels of switches. An example keeps only its {@linkplain Purposes
 * purpose} among these, and gets no further failure of a stub. The machine judges while values are
 * tried; what comes out is confirmed by a native run, else the test stays as it was.
 */
public final class SuiteSimplifier {
  /** However much budget is left: nobody waits long for looks. */
  private static final long MAX_MILLIS = 1_500;

  private static final long MAX_INSTRUCTIONS = 1_000_000;

  /** All tests share so many tries; so the work, not the clock, is what ends it. */
  private static final int MAX_TRIALS = 12_000;

  private static final int MAX_TRIALS_PER_TEST = 800;

  /**
   * Raw inputs of C++ are hard to read, and often need the whole budget to find. So the tests of a
   * function share this counted work, whatever is left of the budget.
   */
  private static final long RESERVE_MILLIS = 600;

  private static final long MAX_RESERVE_MILLIS_PER_TEST = 40;
  private static final long RUN_NANOS = 100_000;

  /** Larger inputs are only thinned. */
  private static final int MAX_INPUT_BYTES = 16 << 10;

  /**
   * An input with more nonzero bytes is dense. It is thinned even after the budget has ended,
   * because writing and compiling it would take longer.
   */
  private static final int DENSE_BYTES = 1 << 10;

  /** Thinning one input ends after so many trials, or when they have traced so many words. */
  private static final int MAX_THINNING_TRIALS = 200;

  private static final int MAX_THINNING_WORDS = 100_000;

  private final UnitTask task;
  private final Budget budget;
  private final Machine machine;
  private final TraceReader reader;
  private final PlainValues plain;
  private final BoundaryMutants mutants;
  private final List<ReplayMismatch> mismatches;
  private final int trialsPerTest;
  private final boolean preparesObjects;

  /** The ids of the decisions and switches that the ledger is about. */
  private final Set<Integer> decisions = new HashSet<>();

  private final Set<Integer> switches = new HashSet<>();
  private final long reserveMillis;

  /** What is left of the current test's share of the reserve. */
  private Budget reserve;

  /** The current test's share of the budget. Its first steps gain most, so all tests get some. */
  private Budget share;

  private int waiting;

  /** A simpler test does not run much longer. */
  private long maxInstructions = MAX_INSTRUCTIONS;

  private long tracedWords;

  private final StubFailures failures;
  private final Examples examples;

  /** Whether each test gets rows for the stubs that fail in it. */
  private boolean statesFailures;

  private SuiteSimplifier(
      UnitTask task, StrategyResult found, int tests, Budget budget, boolean reserved) {
    this.task = task;
    this.budget = budget.slice(MAX_MILLIS);
    this.machine = task.machine();
    this.failures = new StubFailures(task.module(), task.source());
    this.examples = new Examples(task.source(), this::relevant);
    this.reader = new TraceReader(task.source());
    this.mutants = new BoundaryMutants(task.with(this.budget));
    this.plain = new PlainValues(task.options());
    this.preparesObjects = task.function().hasEarlierCalls();
    task.ledger().pairs().forEach(pair -> decisions.add(pair.decision()));
    for (Target target : task.ledger().targets()) {
      OpenLabels.decision(task.source(), target.label()).ifPresent(decisions::add);
      if (target.label() instanceof Label.SwitchCase each) {
        switches.add(each.switchId());
      }
    }
    this.mismatches = new ArrayList<>(found.mismatches());
    this.trialsPerTest = Math.min(MAX_TRIALS_PER_TEST, MAX_TRIALS / Math.max(1, tests));
    this.reserveMillis =
        reserved && task.source().language().has(Language.Trait.GENERATED_ENTRIES)
            ? Math.clamp(RESERVE_MILLIS / Math.max(1, tests), 1, MAX_RESERVE_MILLIS_PER_TEST)
            : 0;
    this.reserve = budget.ofWork(0);
    this.share = budget;
    this.waiting = tests;
  }

  /** What a simpler test keeps. */
  public enum Keeps {
    /** All its rows and labels, so whatever a ledger says of it stays true. */
    PATH,
    /** Those that no other kept test shows. A ledger must credit it again. */
    PURPOSE
  }

  /**
   * What was found, with simpler inputs and the same paths.
   *
   * @param kept numbers of the tests that the suite will hold; others stay as they are
   * @param budget when it ends, the remaining tests of C stay as they are
   */
  public static StrategyResult simplified(
      UnitTask task, StrategyResult found, Set<Integer> kept, Budget budget) {
    return simplified(task, found, kept, budget, true, Keeps.PATH);
  }

  /**
   * The same.
   *
   * @param reserved whether tests of C++ get some counted work after the end of the budget
   */
  public static StrategyResult simplified(
      UnitTask task,
      StrategyResult found,
      Set<Integer> kept,
      Budget budget,
      boolean reserved,
      Keeps keeps) {
    SuiteSimplifier simplifier =
        new SuiteSimplifier(task, found, kept.size() + found.findings().size(), budget, reserved);
    if (keeps == Keeps.PURPOSE) {
      simplifier.statesFailures = true;
      found.candidates().stream()
          .filter(it -> kept.contains(it.number()))
          .forEach(simplifier.examples::offer);
    }
    // The rank of a finding depends on its inputs.
    List<Finding> findings = found.findings().stream().map(simplifier::finding).toList();
    List<Candidate> candidates =
        found.candidates().stream()
            .map(each -> kept.contains(each.number()) ? simplifier.simpler(each) : each)
            .toList();
    return found.with(candidates, findings, simplifier.mismatches);
  }

  private void beginTest() {
    reserve = budget.ofWork(reserveMillis);
    share = budget.slice(1 + 2 * budget.remainingMillis() / Math.max(2, waiting--));
    maxInstructions = MAX_INSTRUCTIONS;
  }

  private Candidate simpler(Candidate before) {
    Candidate after = candidate(before);
    examples.changed(after);
    return after;
  }

  private Candidate candidate(Candidate before) {
    beginTest();
    boolean endless = before.run().end().kind() == RunEnd.Kind.TIMEOUT; // nothing to compare with
    boolean example = statesFailures && before.clean();
    int failing = failures.count(before.inputs(), before.run().stubCalls());
    if (endless
        || (!before.clean() && before.run().undefinedOperations() > 0)
        || (isOver(before.inputs()) && !(example && failing > 0))) {
      return before;
    }
    if (before.nativeOnly()) {
      return nativeShrinker().test(before);
    }
    ConcreteRun old = machine.runConcretely(before.inputs(), MAX_INSTRUCTIONS);
    maxInstructions = Math.min(MAX_INSTRUCTIONS, 2 * old.instructions() + 20_000);
    Essence first =
        new Essence(
            old.end(),
            examples.toShow(before),
            task.ledger().items().stream()
                .filter(each -> task.ledger().prefers(each, before.number()))
                .toList(),
            old.unfaithful().isEmpty(),
            example ? failing : Integer.MAX_VALUE);
    InputVector start =
        example && failing > 0
            ? new SucceedingStubs(task, machine)
                .stated(before.inputs(), it -> holds(it, first.withFailures(Integer.MAX_VALUE)))
            : before.inputs();
    Essence essence =
        start == before.inputs()
            ? first
            : first.withFailures(
                failures.count(start, machine.course(start, MAX_INSTRUCTIONS).stubCalls()));
    InputVector shrunk = entryShrinker(essence).withoutPointlessCalls(shrink(start, essence));
    if (shrunk == before.inputs()) {
      return before;
    }
    NativeRun trial = task.runner().run(shrunk, task.testTimeoutMillis());
    boolean worse = trial.undefinedOperations() > before.run().undefinedOperations();
    InputVector simpler =
        worse
            ? shrinkNatively(
                before.inputs(),
                essence,
                it -> it.undefinedOperations() <= before.run().undefinedOperations())
            : shrunk;
    ConcreteRun run = machine.runConcretely(simpler, MAX_INSTRUCTIONS);
    NativeRun confirmed = worse ? task.runner().run(simpler, task.testTimeoutMillis()) : trial;
    return confirmedTrace(simpler, run, confirmed, essence)
        .map(
            usable ->
                new Candidate(
                        before.number(),
                        simpler,
                        confirmed,
                        UnknownBytes.of(run),
                        usable,
                        before.fault())
                    .withFaithfulStubs(run.unfaithful().isEmpty()))
        .orElse(before);
  }

  private NativeShrinker nativeShrinker() {
    return new NativeShrinker(task.with(budget.exhausted() ? reserve : share), this::relevant);
  }

  private EntryShrinker entryShrinker(Essence essence) {
    return new EntryShrinker(task.source(), plain, each -> hasTime() && holds(each, essence));
  }

  private boolean hasTime() {
    return !share.exhausted() || !reserve.exhausted();
  }

  /** Calls that prepare an object may go if they only show decisions without targets. */
  private Observations relevant(Trace trace) {
    Observations all = reader.read(trace);
    if (!preparesObjects) {
      return all;
    }
    Observations some =
        new Observations(new LinkedHashSet<>(all.rows()), new LinkedHashSet<>(all.selections()));
    some.rows().removeIf(row -> !decisions.contains(row.decision()));
    some.selections().removeIf(selection -> !switches.contains(selection.switchId()));
    return some;
  }

  private Finding finding(Finding before) {
    beginTest();
    if (isOver(before.inputs())) {
      return before;
    }
    ConcreteRun old = machine.runConcretely(before.inputs(), MAX_INSTRUCTIONS);
    if (NativeCheck.stopsEarly(old.end(), before.inputs())) {
      return before.kind().equals(Faults.REPORTED) ? before : nativeShrinker().finding(before);
    }
    Essence essence =
        new Essence(old.end(), _ -> true, List.of(), old.unfaithful().isEmpty(), Integer.MAX_VALUE);
    InputVector simpler =
        before.kind().equals(Faults.REPORTED)
            ? shrinkNatively(
                before.inputs(), essence, it -> it.failedCheck().equals(before.run().failedCheck()))
            : shrink(before.inputs(), essence);
    if (simpler == before.inputs()) {
      return before;
    }
    ConcreteRun run = machine.runConcretely(simpler, MAX_INSTRUCTIONS);
    NativeRun confirmed = task.runner().run(simpler, task.testTimeoutMillis());
    if (confirmedTrace(simpler, run, confirmed, essence).isEmpty()) {
      return before;
    }
    String message =
        run.end() instanceof PathEnd.Undefined fault ? fault.message() : before.message();
    boolean ofCheck = before.kind().equals(Postcondition.VIOLATED);
    return new Finding(
        before.kind(), before.where(), ofCheck ? before.message() : message, simpler, confirmed);
  }

  private InputVector shrink(InputVector found, Essence essence) {
    InputVector given =
        FewerEffects.of(
            found,
            task.source(),
            it ->
                !budget.cancelled()
                    && ContractWalk.keeps(it, task.options())
                    && holds(it, essence));
    Predicate<InputVector> holds = candidate -> hasTime() && holds(candidate, essence);
    InputVector inputs =
        entryShrinker(essence)
            .withFewerCalls(
                UnusedInputs.isBulky(given) || !hasTime() ? withoutUnused(given, essence) : given);
    long bytes = inputs.values().stream().mapToLong(value -> value.sizeBytes()).sum();
    InputVector simpler =
        bytes > MAX_INPUT_BYTES || !holds.test(inputs) ? inputs : shrinker(inputs, holds).shrink();
    boolean thin = isDense(simpler) || (bytes > MAX_INPUT_BYTES && !budget.exhausted());
    return thin ? thinned(simpler, essence) : simpler;
  }

  /** Only a native run shows the undefined behaviour that UBSan sees and the machine allows. */
  private InputVector shrinkNatively(
      InputVector start, Essence essence, Predicate<NativeRun> wanted) {
    Predicate<InputVector> holds =
        inputs -> {
          if (!hasTime() || !holds(inputs, essence)) {
            return false;
          }
          budget.spend(Effort.NATIVE_RUN_NANOS);
          reserve.spend(Effort.NATIVE_RUN_NANOS);
          return wanted.test(task.runner().run(inputs, task.testTimeoutMillis()));
        };
    return shrinker(start, holds).shrink();
  }

  private VectorShrinker shrinker(InputVector inputs, Predicate<InputVector> holds) {
    VectorShrinker shrinker = new VectorShrinker(inputs, plain, holds, trialsPerTest);
    return task.source().language().has(Language.Trait.GENERATED_ENTRIES)
        ? shrinker
        : shrinker.withValidArguments(
            each -> machine.runConcretely(each, MAX_INSTRUCTIONS).completed().orElse(each));
  }

  private InputVector withoutUnused(InputVector inputs, Essence essence) {
    MutantRuns.Original run = new MutantRuns(machine).original(inputs, MAX_INSTRUCTIONS);
    InputVector cleared = UnusedInputs.cleared(inputs, run.readFirst(), plain);
    return Stream.of(UnusedInputs.shortened(cleared, run.accessed()), cleared)
        .filter(it -> !it.equals(inputs) && !budget.cancelled() && holds(it, essence))
        .findFirst()
        .orElse(inputs);
  }

  private InputVector thinned(InputVector inputs, Essence essence) {
    long limit = tracedWords + MAX_THINNING_WORDS;
    Predicate<InputVector> holds =
        candidate -> !budget.cancelled() && tracedWords < limit && holds(candidate, essence);
    return holds.test(inputs)
        ? new VectorShrinker(inputs, plain, holds, MAX_THINNING_TRIALS).thin()
        : inputs;
  }

  private boolean isOver(InputVector inputs) {
    return !hasTime()
        && !isDense(inputs)
        && !Played.isIn(inputs, task.source())
        && (task.function().cpp().isPresent()
            ? !UnusedInputs.isBulky(inputs)
            : UnusedInputs.values(inputs) == 0 && !UnusedInputs.hasSpareStructures(inputs));
  }

  private static boolean isDense(InputVector inputs) {
    return IntStream.range(0, inputs.objectCount())
            .filter(id -> !(inputs.object(id).origin() instanceof InputObject.InitialVariable))
            .mapToObj(inputs.values()::get)
            .mapToLong(SuiteSimplifier::nonzeroBytes)
            .sum()
        > DENSE_BYTES;
  }

  private static long nonzeroBytes(ObjectValue value) {
    long count = 0;
    for (int i = 0; i < value.sizeBytes(); i++) {
      count += value.byteAt(i) != 0 ? 1 : 0;
    }
    return count;
  }

  private boolean holds(InputVector inputs, Essence essence) {
    if (!Precondition.meant(task, machine, inputs)
        || !DeclaredArrays.kept(task.function(), inputs)) {
      return false;
    }
    Machine.Course run = machine.course(inputs, maxInstructions);
    tracedWords += run.trace().size();
    reserve.spend(RUN_NANOS + run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return run.vouchedWords() >= run.trace().size()
        && run.stubsWriteOutputs()
        && (run.faithful() || !essence.faithful())
        && essence.isIn(run.end(), relevant(run.trace()))
        && failures.count(inputs, run.stubCalls()) <= essence.failures()
        && (essence.mutants().isEmpty() || kills(inputs, essence.mutants()));
  }

  private boolean kills(InputVector inputs, List<Target> boundaries) {
    MutantRuns.Original run = mutants.run(inputs);
    return boundaries.stream().allMatch(each -> mutants.killed(each, inputs, run));
  }

  /** The trace to be credited, if the real program does what the machine says. */
  private Optional<Trace> confirmedTrace(
      InputVector inputs, ConcreteRun run, NativeRun confirmed, Essence essence) {
    Trace predicted = run.trace();
    Trace common = predicted.prefix(predicted.commonPrefix(confirmed.trace()));
    boolean whole = common.size() == predicted.size();
    if (RunComparison.isClean(run.end())) {
      boolean same =
          whole
              && (confirmed.trace().size() == predicted.size() || inputs.stop().timer())
              && RunComparison.agree(run.end(), confirmed.end());
      if (!same) {
        mismatches.add(
            new ReplayMismatch(inputs, "the native run of a simplified test takes another path"));
        return Optional.empty();
      }
    }
    return essence.isIn(run.end(), relevant(common)) ? Optional.of(common) : Optional.empty();
  }
}
