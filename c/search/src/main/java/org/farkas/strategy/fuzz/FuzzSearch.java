package org.farkas.strategy.fuzz;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Label;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.search.Candidate;
import org.farkas.search.OpenLabels;
import org.farkas.search.Precondition;
import org.farkas.search.StartingPoint;
import org.farkas.search.UnitTask;
import org.farkas.search.concolic.BranchFlipper;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.random.SeedVectors;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.source.language.Language;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.fuzz.Fuzzer;
import org.farkas.testcase.fuzz.ImageFormat;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the native fuzzer in batches. Before each, the tests that any search has confirmed join its
 * corpus; after each, its finds are confirmed if they cover an open target. When it stalls, a
 * solver continues its tests. It proves nothing.
 */
@NullMarked
public final class FuzzSearch implements Search {
  /** With so many open targets, it follows the solvers' first slices, and waits for no stall. */
  private static final int MANY_TARGETS = 80;

  /** With so many, solvers take seconds to prepare, and it goes ahead of them. */
  private static final int VERY_MANY_TARGETS = 400;

  /** With so many, it does not wait for a stall either if other functions share its build. */
  private static final int SEVERAL_TARGETS = 10;

  /** It also goes ahead with so many blocks of linked files, among whose paths solvers get lost. */
  private static final int MANY_LINKED_BLOCKS = 300;

  private static final long LEAD_MILLIS = 500;
  private static final long JOINS_AFTER_MILLIS = 200;
  private static final long BATCH_NANOS = 30_000_000;
  private static final long FIRST_SWEEP_NANOS = 1_500_000;
  private static final long SWEEP_NANOS_PER_TARGET = 400_000;
  private static final long BATCH_OVERHEAD_NANOS = 1_500_000;
  private static final long HANG_NANOS = 1_000_000_000;
  private static final long FLIP_AFTER_NANOS = 150_000_000;

  private static final int GUESSED_SEEDS = 48;

  /** It keeps a unit's search going for so long after its last gain, or as long as that took. */
  private static final long MIN_PATIENCE_NANOS = 300_000_000;

  /** It goes on for this many times as long while other searches still work. */
  private static final int ASSISTING_PATIENCE = 8;

  /** Confirming a run that does not end takes long, so only a few may be in vain. */
  private static final int MAX_FUTILE_LONG_RUNS = 4;

  private static final int MAX_LATE_STEPS = 12;
  private static final long MAX_INSTRUCTIONS = 1_000_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final Deque<ImageDecoder> finds = new ArrayDeque<>();
  private final List<InputVector> seeds = new ArrayList<>();
  private final BranchFlipper flipper;

  private final boolean linksMuchCode;
  private final Use use;
  private @Nullable Tools tools;
  private @Nullable Boolean essential;
  private boolean unavailable;

  private int sharedTests;
  private int sharedExamples;
  private int futileLongRuns;
  private int flips;
  private int lateSteps;
  private long batches;
  private long workNanos;
  private long workAtLastGain;

  private enum Use {
    ALONE,
    /** The functions of a large module share the cost of the build. */
    SHARED,
    /** It runs without solvers, in short batches, and ends at its first stall. */
    SWEEP
  }

  /** What is prepared in the first time slice; most units never need it. */
  private record Tools(Fuzzer fuzzer, FuzzedInputs inputs, Machine machine) {}

  public FuzzSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this(task, confirmer, statistics, Use.ALONE);
  }

  /** For a function of a large module, whose functions share the cost of the build. */
  public static FuzzSearch sharingItsBuild(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    return new FuzzSearch(task, confirmer, statistics, Use.SHARED);
  }

  /** For the first search of a function of a large module. */
  public static FuzzSearch sweeping(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    return new FuzzSearch(task, confirmer, statistics, Use.SWEEP);
  }

  private FuzzSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics, Use use) {
    this.use = use;
    this.task = task;
    this.confirmer = confirmer;
    this.flipper = new BranchFlipper(task, confirmer, statistics);
    this.linksMuchCode = linkedBlocks(task) >= MANY_LINKED_BLOCKS;
  }

  @Override
  public long joinsAfterMillis() {
    if (task.ledger().undecided().size() >= VERY_MANY_TARGETS
        || linksMuchCode
        || confirmer.needsNativeSearch()
        || (isLarge() && task.function().cpp().isPresent())) {
      return -LEAD_MILLIS;
    }
    boolean promising =
        task.ledger().undecided().size() >= SEVERAL_TARGETS
            || !confirmer.startingPoints().isEmpty();
    return isLarge() || (use == Use.SHARED && promising) ? 0 : JOINS_AFTER_MILLIS;
  }

  @Override
  public boolean goesFirst() {
    return use == Use.SWEEP;
  }

  /** Its preparation is one compilation, whatever the size of the unit's formulas. */
  @Override
  public boolean isCheap() {
    return true;
  }

  private boolean isLarge() {
    return task.ledger().undecided().size() >= MANY_TARGETS || linksMuchCode;
  }

  private static int linkedBlocks(UnitTask task) {
    return task.source().language().has(Language.Trait.LINKED_FILES)
        ? task.functions().stream()
            .filter(task.source().otherFunctions()::contains)
            .flatMap(name -> Optional.ofNullable(task.module().functions().get(name)).stream())
            .mapToInt(each -> each.blocks().size())
            .sum()
        : 0;
  }

  /**
   * A unit that the solvers finish before the fuzzer starts needs no second native build. In C++
   * they leave out long sequences of calls, and code without a model.
   */
  @Override
  public boolean onlyAssists() {
    if (confirmer.needsNativeSearch()) {
      return tools != null && isStale(ASSISTING_PATIENCE / 2); // no solver can follow these runs
    }
    if (essential == null) {
      essential =
          isLarge()
              || task.function().cpp().isPresent()
              || !confirmer.startingPoints().isEmpty()
              || SeedVectors.readsLines(task);
    }
    return tools == null ? !essential : isStale(1);
  }

  /** The build is hardly charged, or the fuzzer would wait long for its first batch. */
  @Override
  public double chargedInVain() {
    return batches == 0 ? 0.05 : isStale(3) ? 1 : isStale(1) ? 0.5 : 0.25;
  }

  private boolean isStale(int patience) {
    return workNanos - workAtLastGain > patience * Math.max(MIN_PATIENCE_NANOS, workAtLastGain);
  }

  @Override
  public boolean advance(Budget budget) {
    while (!unavailable && !task.ledger().undecided().isEmpty()) {
      if (budget.exhausted() && !isOwedTime()) {
        return true;
      }
      if (tools == null) {
        withFuzzer(this::start);
      } else if (!finds.isEmpty()) {
        // Later finds often cover what earlier ones do.
        confirm(tools, finds.removeLast());
      } else if (use == Use.SWEEP && workNanos - workAtLastGain > sweepPatienceNanos()) {
        break;
      } else if (use != Use.SWEEP
          && flipper.hasTests()
          && workNanos - workAtLastGain > FLIP_AFTER_NANOS * (flips + 1)) {
        flip();
      } else if (isStale(ASSISTING_PATIENCE)) {
        break;
      } else {
        Tools ready = tools;
        withFuzzer(() -> runBatch(ready, OpenLabels.of(task.ledger())));
      }
    }
    return false;
  }

  /**
   * In a sweep, and in C++, the start may take the whole budget. The first batch then still runs,
   * and the finds of the last one are confirmed.
   */
  private boolean isOwedTime() {
    return (use == Use.SWEEP || (tools != null && task.function().cpp().isPresent()))
        && task.budget().exhausted()
        && !task.budget().cancelled()
        && (batches == 0 || !finds.isEmpty())
        && lateSteps++ < MAX_LATE_STEPS;
  }

  /** Without memory for its process, the search ends, and the others go on. */
  private void withFuzzer(Runnable step) {
    try {
      step.run();
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() == Category.INTERNAL) {
        throw e;
      }
      DebugLog.failure("the fuzzer ends", e);
      unavailable = true;
    }
  }

  private long sweepPatienceNanos() {
    return Math.min(
        2 * MIN_PATIENCE_NANOS,
        2 * FIRST_SWEEP_NANOS
            + SWEEP_NANOS_PER_TARGET * task.ledger().undecided().size()
            + workAtLastGain);
  }

  /** The longer the fuzzer finds nothing, the more of its tests the solver gets. */
  private void flip() {
    flips++;
    if (flipper.flipNext()) {
      noteGain();
    }
  }

  private void noteGain() {
    workAtLastGain = workNanos;
    flips = 0;
  }

  private void start() {
    if (!(task.runner() instanceof Fuzzer.Provider provider)) {
      unavailable = true;
      return;
    }
    FuzzedInputs inputs = new FuzzedInputs(task);
    Machine machine = task.machine();
    Optional<Fuzzer> fuzzer = provider.fuzzer();
    unavailable = fuzzer.isEmpty();
    if (fuzzer.isPresent()) {
      tools = new Tools(fuzzer.get(), inputs, machine);
      long guesses = use == Use.SWEEP ? 4L + task.ledger().undecided().size() : GUESSED_SEEDS;
      Stream.generate(inputs::guess).limit(Math.min(guesses, GUESSED_SEEDS)).forEach(seeds::add);
    }
  }

  private void runBatch(Tools ready, SequencedSet<Label> goals) {
    shareTests(ready);
    seeds.forEach(ready.inputs()::addCallsOf);
    ImageFormat format = ready.inputs().format();
    if (format.base().values().stream()
        .anyMatch(it -> it.pointers().containsValue(new PointerTarget.Beyond()))) {
      unavailable = true; // the layout has no room for an object that it needs
      return;
    }
    if (batches == 1) { // an easy function is done by now
      seeds.addAll(task.known().corpus().nearest(format.base().layout()));
    }
    Fuzzer.Result result =
        ready
            .fuzzer()
            .run(
                new Fuzzer.Batch(
                    format,
                    task.precondition().map(Precondition::name),
                    seeds.stream().map(seed -> ImageEncoder.of(format, seed)).toList(),
                    goals,
                    new SplittableRandom(task.seed() + batches++).nextLong(),
                    use == Use.SWEEP
                        ? Math.clamp(workNanos / 2, FIRST_SWEEP_NANOS, BATCH_NANOS)
                        : BATCH_NANOS));
    seeds.clear();
    long nanos = BATCH_OVERHEAD_NANOS + (result.hung() ? HANG_NANOS : result.workNanos());
    task.budget().spend(nanos);
    workNanos += nanos;
    unavailable = format.fields().isEmpty() && result.finds().isEmpty();
    result.finds().forEach(find -> finds.add(new ImageDecoder(task.source(), format, find)));
    DebugLog.log(
        "the fuzzer ran %d inputs: %d joined its corpus, %d may cover a target",
        result.runs(), result.newEntries(), result.finds().size());
  }

  /** The new tests of all searches become seeds, with a plan for the stub calls that they make. */
  private void shareTests(Tools ready) {
    List<Candidate> tests = confirmer.candidates();
    for (Candidate test : tests.subList(sharedTests, tests.size())) {
      ready.inputs().addCallsOf(test.inputs());
      if (ready.inputs().lacksCalls(test.run().stubCalls())) {
        ready
            .inputs()
            .addCallsOf(
                ready.machine().withCalls(test.inputs(), test.run().stubCalls(), MAX_INSTRUCTIONS));
      }
      seeds.add(test.inputs());
    }
    sharedTests = tests.size();
    List<StartingPoint> examples = confirmer.startingPoints();
    examples.subList(sharedExamples, examples.size()).forEach(each -> seeds.add(each.inputs()));
    sharedExamples = examples.size();
  }

  private void confirm(Tools ready, ImageDecoder find) {
    boolean tooLong = find.ending() == Fuzzer.Ending.TOO_LONG;
    if (tooLong && (futileLongRuns >= MAX_FUTILE_LONG_RUNS || use == Use.SWEEP)) {
      return;
    }
    int reached = confirmer.reached();
    if (confirm(ready, find.compact())
        || (find.hasSpareRoom() && confirm(ready, find.whole()))
        || (!tooLong && confirmer.reached() > reached)) {
      noteGain();
    } else if (tooLong) {
      futileLongRuns++;
    }
  }

  private boolean confirm(Tools ready, InputVector test) {
    boolean gained =
        ContractWalk.keeps(test, task.options())
            && confirmer.mayCover(test)
            && !readsUnwrittenOutput(ready, test)
            && confirmer.confirm(test);
    if (gained) {
      flipper.add(test);
    }
    return gained;
  }

  /**
   * A stub call was planned on another path, where it may have had fewer outputs. Reading one that
   * is missing is no fault of the unit.
   */
  private boolean readsUnwrittenOutput(Tools ready, InputVector test) {
    return test.stubCalls().stream().anyMatch(ready.inputs()::mayWrite)
        && ready.machine().course(test, MAX_INSTRUCTIONS).end()
            instanceof PathEnd.Undefined undefined
        && undefined.kind() == UndefinedKind.INDETERMINATE_VALUE;
  }

  @Override
  public void close() {
    if (tools != null) {
      tools.fuzzer().close();
    }
  }
}
