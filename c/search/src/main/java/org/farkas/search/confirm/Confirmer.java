package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.DepthFirstOrder;
import org.farkas.cfg.FunctionGraph;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.ir.Function;
import org.farkas.ir.Terminator;
import org.farkas.model.RunEnd;
import org.farkas.model.RunFault;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.Precondition;
import org.farkas.search.ReplayMismatch;
import org.farkas.search.StartingPoint;
import org.farkas.search.UnitTask;
import org.farkas.search.UnknownBytes;
import org.farkas.search.shrink.OddAddresses;
import org.farkas.search.shrink.PunnedArrays;
import org.farkas.search.shrink.UnplannedObjects;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.Played;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.calls.SelectedCalls;
import org.farkas.testcase.cpp.CppObstacles;
import org.farkas.trace.Trace;

/**
 * The only way to coverage: runs a candidate on the real program and in the machine, and credits
 * what both agree on up to the first undefined behaviour.
 *
 * <p>Where the machine cannot finish a run, {@link NativeCheck} stands in for it.
 *
 * <p>A run that ends in undefined behaviour is kept in reserve: it is credited only at the end, for
 * targets that no clean run reached. Safe for use by several threads; one candidate runs at a time.
 */
public final class Confirmer {
  static final long MAX_INSTRUCTIONS = 20_000_000;

  /** The sanitizers check a longer run of C++ in a fraction of the time. */
  private static final long MAX_CPP_INSTRUCTIONS = 2_000_000;

  /**
   * A native run that takes longer is stopped and, if it may be kept, begun anew with all the time
   * of a test: most such runs never end, and they are many. That it was stopped says nothing about
   * the input, for the computer may have been busy.
   */
  private static final long FIRST_MILLIS = 100;

  private static final long PROBE_MILLIS = 250;

  private static final long INSTRUCTIONS_BEFORE_SPINNING = 100_000;

  /** So many runs that don't end the machine follows too, although they add nothing. */
  private static final int FOLLOWED_HANGS = 2;

  /** After so many runs that smaller numbers do not make short, no more are tried. */
  private static final int MOST_LONG_AGAIN = 6;

  private final UnitTask task;
  private final Machine machine;
  private final StubSummaries stubs;
  private final boolean crediting;
  private final boolean neverReturns;
  private final List<Candidate> candidates = new ArrayList<>();
  private final List<StartingPoint> startingPoints = new ArrayList<>();
  private final Reserve reserve;
  private final Faults faults;
  private final RoomierInputs rooms;
  private final EndlessRuns endless;
  private final CleanInputs repairs;
  private final NativeCheck nativeCheck;

  /** Whether a run had to be stopped. Then others probably spin too, and are stopped sooner. */
  private boolean spins;

  private boolean idles;

  private final Mismatches mismatches;

  /** A search often probes inputs and then confirms them. */
  private InputVector lastInputs;

  private NativeRun lastRun;
  private long nativeRuns;
  private long endlessRuns;
  private int idleHangs;
  private int longAgain;
  private long instructions;

  public Confirmer(UnitTask task, Machine machine) {
    this(task, machine, true);
  }

  private Confirmer(UnitTask task, Machine machine, boolean crediting) {
    this.task = task;
    this.machine = machine;
    this.stubs = task.code().stubs();
    this.crediting = crediting;
    this.faults = new Faults(task);
    this.mismatches = new Mismatches(task.ledger());
    this.reserve = new Reserve(task.ledger(), each -> runNatively(each, task.testTimeoutMillis()));
    this.rooms = new RoomierInputs(task, machine, faults);
    this.endless = new EndlessRuns(machine, each -> runNatively(each, task.testTimeoutMillis()));
    this.repairs = new CleanInputs(task, this::meant, each -> runNatively(each, FIRST_MILLIS));
    this.nativeCheck = new NativeCheck(task);
    this.neverReturns = neverReturns(task.module().functions().get(task.function().name()));
  }

  /** Whether the unit has no way to return: then its tests can't but run until they are stopped. */
  private static boolean neverReturns(Function unit) {
    return unit != null
        && !unit.declaration()
        && DepthFirstOrder.from(FunctionGraph.of(unit), 0).postorder().stream()
            .noneMatch(n -> unit.blocks().get(n).terminator() instanceof Terminator.Return);
  }

  private static boolean hangs(PathEnd end, RunEnd run) {
    // An endless loop outlasts any plan for its stubs.
    boolean outlastsPlan = end instanceof PathEnd.Unsupported read && read.readsUnwrittenOutput();
    return (end instanceof PathEnd.Cut || outlastsPlan) && run.kind() == RunEnd.Kind.TIMEOUT;
  }

  /** A confirmer with a machine of its own. */
  public static Confirmer of(UnitTask task) {
    return new Confirmer(task, task.machine());
  }

  /** One that looks for faults alone: for whoever makes the tests itself. */
  public static Confirmer ofFaults(UnitTask task) {
    return new Confirmer(task, task.machine(), false);
  }

  /**
   * Whether a native run reaches an open target or a row that an open pair may need. It credits
   * nothing, and costs far less than {@link #confirm} of a long run.
   */
  public synchronized boolean mayCover(InputVector inputs) {
    NativeRun run = spins ? endless.probe(inputs) : runNatively(inputs, FIRST_MILLIS);
    Ledger.Credit credit = task.ledger().preview(run.trace());
    return !credit.newlyCovered().isEmpty()
        || !credit.newRows().isEmpty()
            && task.ledger().openPairs().stream()
                .filter(pair -> !pair.listed())
                .anyMatch(
                    pair ->
                        credit.newRows().stream()
                            .anyMatch(row -> row.decision() == pair.decision()));
  }

  /** Runs inputs natively, and credits nothing. */
  public synchronized NativeRun probe(InputVector inputs) {
    return runNatively(inputs, Math.min(PROBE_MILLIS, task.testTimeoutMillis()));
  }

  /** Runs inputs only for their fault. They become no test, whatever they cover. */
  public synchronized void confirmFault(InputVector inputs) {
    if (meant(inputs)) {
      ConcreteRun concrete = runInMachine(inputs, INSTRUCTIONS_BEFORE_SPINNING);
      faults.record(
          concrete.end(), inputs, runNatively(inputs, FIRST_MILLIS), concrete.unfaithful());
    }
  }

  /** Runs a candidate; returns whether it covered a target that was open. */
  public synchronized boolean confirm(InputVector inputs) {
    return confirm(inputs, false);
  }

  /**
   * Runs a candidate.
   *
   * @param forFinding whether its undefined behaviour is of interest even if it covers nothing new
   */
  public synchronized boolean confirm(InputVector given, boolean forFinding) {
    InputVector inputs = PunnedArrays.withoutFunctions(given, task.source());

    // The provers beside an ordinary search do not know of played surroundings.
    if (!meant(inputs) || (!task.options().played().any() && Played.isIn(inputs, task.source()))) {
      return false;
    }
    Optional<InputVector> released =
        !neverReturns && !forFinding ? released(inputs) : Optional.empty();
    if (released.isPresent()) {
      return rerun(released.get(), false);
    }
    if (!inputs.stop().none()) {
      return rerun(inputs, false);
    }
    long millis = Math.min(FIRST_MILLIS, task.testTimeoutMillis());
    boolean probing = spins && !forFinding;
    NativeRun first = probing ? endless.probe(inputs) : runNatively(inputs, millis);
    NativeRun probe =
        crediting && !forFinding && !probing && first.end().equals(RunEnd.TIMEOUT)
            ? endless.probe(inputs)
            : first;
    if (probe.end().equals(RunEnd.STOPPED)) {
      if (probing && reserve.gain(probe.trace()) == 0) {
        endlessRuns += probe.stubCalls().isEmpty() ? 1 : 0;
        return false;
      }
      Optional<InputVector> test = endless.stopped(inputs, probe, reserve::gain);
      if (test.isPresent() && (probing || reserve.gain(probe.trace()) > 0)) {
        spins = true;
        idles |= test.get().stop().timer();
        return rerun(test.get(), false);
      }
      if (test.isEmpty() && spinsAfterKnownFault(inputs)) {
        return false;
      }
      first = probing ? runNatively(inputs, millis) : first;
    }
    boolean stopped =
        first.end().kind() == RunEnd.Kind.TIMEOUT && FIRST_MILLIS < task.testTimeoutMillis();
    boolean mayGoOn = stopped && !first.trace().truncated();
    if (!forFinding && (!promising(first.trace()) && !mayGoOn || stopped && knownToHang(first))) {
      endlessRuns += stopped ? 1 : 0;
      return false;
    }
    ConcreteRun concrete = runInMachine(inputs, instructionLimit());
    endlessRuns += stopped && concrete.end() instanceof PathEnd.Cut ? 1 : 0;
    if (stopped && !forFinding && !worthAllItsTime(first, concrete)) {
      return false;
    }
    boolean more = stopped && !showsAll(first, concrete) && !shownToHang(first, concrete);
    NativeRun run = more ? runNatively(inputs, task.testTimeoutMillis()) : first;
    if (stopped && !forFinding && !promising(run.trace())) {
      return false;
    }
    return credited(inputs, run, concrete, false);
  }

  /**
   * Whether a run that spins has faulted before, and adds nothing to the reserve. Waiting for it
   * again would take as long as hundreds of other runs.
   */
  private boolean spinsAfterKnownFault(InputVector inputs) {
    ConcreteRun concrete = runInMachine(inputs, INSTRUCTIONS_BEFORE_SPINNING);
    boolean faults = concrete.end() instanceof PathEnd.Undefined;
    spins |= faults;
    return faults && reserve.holdsAll(concrete.trace());
  }

  /**
   * Whether a run that was stopped early has shown all that can be credited of it: it has done what
   * the machine predicts up to where that goes wrong, or as much as is kept of a run.
   */
  private boolean showsAll(NativeRun stopped, ConcreteRun concrete) {
    return concrete.end() instanceof PathEnd.Cut
        ? stopped.trace().truncated() && !neverReturns
        : !RunComparison.isClean(concrete.end())
            && concrete.trace().commonPrefix(stopped.trace()) == concrete.trace().size();
  }

  /**
   * Whether a run that was stopped early would not end in all its time either: it has done what the
   * machine did until that came back to a state in which it was before.
   */
  private static boolean shownToHang(NativeRun stopped, ConcreteRun concrete) {
    return concrete.end() instanceof PathEnd.Cut cut
        && cut.limit() == PathEnd.Limit.REPEATED_STATE
        && concrete.trace().commonPrefix(stopped.trace()) == concrete.trace().size();
  }

  /**
   * Runs a test that the user has already. It is kept even if it covers nothing new, but for one
   * whose run goes wrong, or that is not meant.
   */
  public synchronized void keep(InputVector stored) {
    Candidate known = task.known().confirmed().get(stored);
    // One run that the machine cannot follow is repeated, so that the fuzzer goes first.
    if (known != null && crediting && (!known.nativeOnly() || nativeCheck.needed())) {
      credit(known.withNumber(candidates.size()));
      return;
    }
    List<StubCall> calls = stored.stubCalls().stream().filter(this::isStillCalled).toList();
    // Callers know their seeds by identity.
    InputVector inputs =
        (calls.equals(stored.stubCalls()) ? stored : stored.withStubCalls(calls)).with(stubs);
    if (ContractWalk.keeps(inputs, task.options()) && meant(inputs)) {
      ConcreteRun concrete = machine.runConcretely(inputs, instructionLimit());
      instructions += concrete.instructions();
      credited(inputs, runNatively(inputs, task.testTimeoutMillis()), concrete, true);
    }
  }

  /** A test that waits and returns is better than one that is stopped while it waits. */
  private Optional<InputVector> released(InputVector inputs) {
    Played played = task.options().played();
    return played.reads()
        ? machine.released(inputs, played).map(UnplannedObjects::removed)
        : Optional.empty();
  }

  /** A C program has no stub for a function that it only declares. */
  private boolean isStillCalled(StubCall call) {
    return StubNames.isPointerStub(call.function())
        || Effect.named(call.function()).isPresent()
        || task.function().cpp().isPresent()
        || task.code().module().functions().containsKey(call.function());
  }

  private long instructionLimit() {
    return task.function().cpp().isPresent() ? MAX_CPP_INSTRUCTIONS : MAX_INSTRUCTIONS;
  }

  /** Whether what both runs agree on covers a target that was open. */
  private boolean credited(InputVector inputs, NativeRun run, ConcreteRun predicted, boolean keep) {
    ConcreteRun concrete = nativeCheck.continued(inputs, run, predicted);
    boolean nativeOnly = !concrete.end().equals(predicted.end());
    if (nativeOnly && crediting && !(concrete.end() instanceof PathEnd.Returned)) {
      InputVector planned = machine.withOutputs(inputs, run.stubCalls(), MAX_INSTRUCTIONS);
      if (planned.stubCalls().size() > inputs.stubCalls().size()) {
        return rerun(planned, keep); // the unit may have read an output that no stub has written
      }
      Optional<InputVector> valid = withValidPointers(inputs, concrete.end()).filter(this::meant);
      if (valid.isPresent() && rerun(valid.get(), false)) {
        faults.record(concrete.end(), inputs, run, concrete.unfaithful());
        return true;
      }
    }
    return credited(inputs, run, concrete, nativeOnly, keep);
  }

  /** The inputs with a larger buffer, or an object for a null pointer, if their run needs that. */
  private static Optional<InputVector> withValidPointers(InputVector inputs, PathEnd end) {
    return end instanceof PathEnd.Bound bound
        ? RoomierInputs.grown(inputs, bound.assumption())
        : NullRepairs.repaired(inputs, end);
  }

  private boolean credited(
      InputVector inputs, NativeRun run, ConcreteRun concrete, boolean nativeOnly, boolean keep) {
    Ledger ledger = task.ledger();
    Trace usable =
        AliasedVariables.trusted(task.source(), inputs, mismatches.agreed(inputs, run, concrete));
    boolean clean =
        RunComparison.isClean(concrete.end()) && RunComparison.agree(concrete.end(), run.end())
            || neverReturns && hangs(concrete.end(), run.end());
    PathEnd end = PostconditionFaults.end(task.source(), concrete);
    boolean faithful = concrete.unfaithful().isEmpty();
    if (faithful || concrete.completed().isEmpty()) {
      faults.record(end, inputs, run, concrete.unfaithful());
    }
    Optional<RunFault> reported =
        clean
            ? faults.recordFailedCheck(inputs, run, faithful && concrete.completed().isEmpty())
            : Optional.empty();
    Ledger.Credit credit = ledger.preview(usable);
    if (!crediting || !credit.addsSomething() && !(keep && clean)) {
      return false;
    }
    if (concrete.completed().isPresent()) {
      InputVector whole = completed(concrete.completed().get());
      return keep ? rerun(whole, true) : confirm(whole);
    }
    Optional<RoomierInputs.Run> roomier =
        nativeOnly ? Optional.empty() : rooms.of(inputs, run, concrete.end());
    if (roomier.isPresent()) {
      InputVector larger = roomier.get().inputs();
      return credited(
          larger, runNatively(larger, task.testTimeoutMillis()), roomier.get().run(), keep);
    }
    boolean undefined = clean && !keep && run.undefinedOperations() > 0;
    Optional<InputVector> defined = undefined ? repairs.of(inputs, run) : Optional.empty();
    if (defined.isPresent() && rerun(defined.get(), false)) {
      return true;
    }
    UnknownBytes unknown = UnknownBytes.of(concrete);
    if (reported.isPresent() && task.source().testsAbnormalRuns()) {
      reserve.hold(new Candidate(-1, inputs, run, unknown, usable, reported), concrete, false);
      showProgress();
      return false;
    }
    if (!clean) {
      Optional<RunFault> fault = Optional.of(RunComparison.fault(end, run.end()));
      boolean spinsAfterFault = spins && concrete.end() instanceof PathEnd.Undefined;
      boolean stopped =
          run.end().kind() == RunEnd.Kind.TIMEOUT
              && !shownToHang(run, concrete)
              && !spinsAfterFault;
      boolean first = !reserve.holdsAll(usable);
      reserve.hold(new Candidate(-1, inputs, run, unknown, usable, fault), concrete, stopped);
      showProgress();
      if (first && confirmRepaired(inputs, concrete.end())) {
        return true;
      }
      return first
          && concrete.end() instanceof PathEnd.Cut cut
          && cut.limit() != PathEnd.Limit.REPEATED_STATE
          && confirmShorter(inputs, credit.newlyCovered());
    }
    InputVector needed =
        Played.isIn(inputs, task.source()) ? inputs : inputs.withoutUnmadeCalls(run.stubCalls());
    if (needed != inputs) {
      return rerun(needed, keep); // both runs speak of the objects that are gone
    }
    if (task.refused().contains(inputs)) {
      return false;
    }
    // A stopped function may yet return, and a test that sees it return checks more.
    boolean stopped =
        concrete.end() instanceof PathEnd.Cut cut && cut.limit() == PathEnd.Limit.STOPPED;
    boolean unwritable =
        !task.source().testsAbnormalRuns() && CppObstacles.of(inputs, run).isPresent();
    boolean lastResort =
        undefined
            || !faithful
            || SelectedCalls.of(task.source(), inputs)
                .filter(SelectedCalls::setsPrivateMembers)
                .isPresent();
    if (!keep && (stopped || unwritable || lastResort)) {
      reserve.hold(
          new Candidate(-1, inputs, run, unknown, usable, Optional.empty())
              .withNativeOnly(nativeOnly),
          concrete,
          false);
      showProgress();
      return false;
    }
    credit(
        new Candidate(candidates.size(), inputs, run, unknown, usable, Optional.empty())
            .withFaithfulStubs(faithful)
            .withNativeOnly(nativeOnly));
    return !credit.newlyCovered().isEmpty();
  }

  private boolean rerun(InputVector inputs, boolean keep) {
    ConcreteRun concrete = machine.runConcretely(inputs, MAX_INSTRUCTIONS);
    instructions += concrete.instructions();
    return credited(inputs, runNatively(inputs, task.testTimeoutMillis()), concrete, keep);
  }

  /** The inputs with all stub outputs planned; a loop may need one more call in each round. */
  private InputVector completed(InputVector inputs) {
    return runInMachine(inputs, MAX_INSTRUCTIONS).completed().map(this::completed).orElse(inputs);
  }

  private boolean confirmRepaired(InputVector inputs, PathEnd end) {
    if (end instanceof PathEnd.Undefined fault && fault.kind() == UndefinedKind.MISALIGNED_ACCESS) {
      return OddAddresses.of(inputs)
          .limit(3 * Long.BYTES)
          .filter(it -> RunComparison.isClean(runInMachine(it, INSTRUCTIONS_BEFORE_SPINNING).end()))
          .limit(1)
          .anyMatch(this::confirm);
    }
    return NullRepairs.of(inputs, end, each -> runInMachine(each, INSTRUCTIONS_BEFORE_SPINNING))
        .filter(repaired -> ContractWalk.keeps(repaired, task.options()))
        .filter(this::confirm)
        .isPresent();
  }

  private ConcreteRun runInMachine(InputVector inputs, long limit) {
    ConcreteRun concrete = machine.runConcretely(inputs, limit);
    instructions += concrete.instructions();
    task.budget().spend(concrete.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    return concrete;
  }

  /** Tries smaller numbers for what a run covers that is too long; whether that covers anything. */
  private boolean confirmShorter(InputVector inputs, List<Target> targets) {
    boolean covered = false;
    for (InputVector smaller : SmallerNumbers.of(inputs)) {
      if (longAgain >= MOST_LONG_AGAIN
          || task.budget().exhausted()
          || targets.stream().allMatch(task.ledger()::covered)) {
        break;
      }
      if (ContractWalk.keeps(smaller, task.options()) && meant(smaller)) {
        boolean ends = runNatively(smaller, FIRST_MILLIS).end().kind() != RunEnd.Kind.TIMEOUT;
        longAgain += ends ? 0 : 1;
        covered |= ends && confirm(smaller);
      }
    }
    return covered;
  }

  /** Whether the inputs keep to all that the user says of them. */
  public synchronized boolean meant(InputVector inputs) {
    return Precondition.meant(task, machine, inputs);
  }

  private NativeRun runNatively(InputVector inputs, long timeoutMillis) {
    if (inputs != lastInputs || lastRun.end().kind() == RunEnd.Kind.TIMEOUT) {
      nativeRuns++;
      task.budget().spend(Effort.NATIVE_RUN_NANOS);
      lastRun = task.runner().run(inputs, timeoutMillis);
      lastInputs = inputs;
    }
    return lastRun;
  }

  private boolean promising(Trace trace) {
    return !trace.equals(Trace.EMPTY) && task.ledger().preview(trace).addsSomething();
  }

  /**
   * Whether a run that was stopped early may be kept if it gets all its time. What is kept is a
   * part of the trace that the machine predicts. If the machine comes to no end either, the run is
   * kept in reserve at most, for targets that nothing there reaches.
   */
  private boolean worthAllItsTime(NativeRun stopped, ConcreteRun concrete) {
    if (!promising(stopped.trace())) {
      return promising(concrete.trace());
    }
    if (!(concrete.end() instanceof PathEnd.Cut) || neverReturns) {
      return true;
    }
    boolean idle =
        reserve.holdsAll(stopped.trace().truncated() ? stopped.trace() : concrete.trace());
    idleHangs += idle ? 1 : 0;
    return !idle;
  }

  /**
   * Whether a run that was stopped early is like others that the machine followed in vain. If it is
   * not, because the computer was busy, a better test is missed for targets that have one.
   */
  private boolean knownToHang(NativeRun stopped) {
    return idleHangs >= FOLLOWED_HANGS
        && stopped.trace().truncated()
        && reserve.holdsAll(stopped.trace());
  }

  /** How many native runs come to no end, as far as one can see. */
  public synchronized long endlessRuns() {
    return endlessRuns;
  }

  /**
   * Whether some inputs lead into a loop that changes nothing, as a failed assertion in firmware
   * does.
   */
  public synchronized boolean idles() {
    return idles;
  }

  /** Whether runs go on where the machine stops, so that only native searches can follow them. */
  public synchronized boolean needsNativeSearch() {
    return nativeCheck.needed();
  }

  /** Whether a run that ends in undefined behaviour reached the target before: it is reachable. */
  public synchronized boolean holdsInReserve(Target target) {
    return reserve.holds(target);
  }

  /** How many targets are covered, or will be by a run in reserve. */
  public synchronized int reached() {
    return task.ledger().coveredCount() + reserve.size();
  }

  /** Credits the runs in reserve for targets that nothing else reached. */
  public synchronized void creditReserve() {
    reserve.release(each -> credit(each.withNumber(candidates.size())));
  }

  /** Gives their reasons to the targets that only runs reached which cannot be tests. */
  public synchronized void explainOpenTargets() {
    faults.addressRuns().explainOpenTargets();
    reserve.explainOpenTargets();
  }

  private void credit(Candidate candidate) {
    candidates.add(candidate);
    task.ledger().credit(candidate.number(), candidate.usable());
    showProgress();
  }

  private void showProgress() {
    Ledger ledger = task.ledger();
    int covered = reached();
    int infeasible = ledger.infeasibleCount();
    int open = ledger.targets().size() - covered - infeasible;
    task.progress().changed(covered, infeasible, open, candidates.size());
  }

  /** What is wrong with the unit, or what callers must see to, as far as runs have shown. */
  public Faults faults() {
    return faults;
  }

  public synchronized List<Candidate> candidates() {
    return List.copyOf(candidates);
  }

  public synchronized void add(StartingPoint point) {
    startingPoints.add(point);
  }

  /** The examples from which searches should go on, in the order in which they were added. */
  public synchronized List<StartingPoint> startingPoints() {
    return List.copyOf(startingPoints);
  }

  public synchronized List<ReplayMismatch> mismatches() {
    return mismatches.all();
  }

  /** Targets that only disagreeing runs reached, with what disagreed. */
  public synchronized Map<Target, String> mismatchedTargets() {
    return mismatches.byTarget();
  }

  public synchronized long nativeRuns() {
    return nativeRuns;
  }

  public synchronized long instructions() {
    return instructions + rooms.instructions();
  }
}
