package org.farkas.app.diff.runs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.diff.runs.Trials.Trial;
import org.farkas.app.project.ProjectModules;
import org.farkas.app.search.Strategies;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.report.DiffReport.Kind;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.search.entry.FirstGuess;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.random.SeedVectors;
import org.farkas.search.shrink.InputPointer;
import org.farkas.source.FunctionInfo;
import org.farkas.strategy.strengthen.NearbyInputs;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for scenarios on which two versions of a function differ: among the inputs that cover
 * either version, among random ones, and near those. For one thread.
 */
@NullMarked
public final class DifferenceSearch implements AutoCloseable {
  private static final int BATCH = 12;
  private static final int MAX_PARENTS = 200;

  /** Of the agreeing runs on two paths, the machine gets so many, and then one in so many. */
  private static final int SAMPLE = 8;

  /** Following a longer run symbolically can take all the time of a function. */
  private static final int MAX_SOLVED_MARKS = 2_000;

  /** A function in an open module. */
  public record Unit(ProjectModules.Open module, FunctionInfo function) {
    public UnitCode code() {
      return module.engine().unit(function.name(), module.options().of(function.name()).shapes());
    }
  }

  /**
   * What is known of the change.
   *
   * @param functions the affected ones, as the source models name them
   * @param edited whether a variable has another definition
   * @param unlinked whether a stub stands for code that matters for the comparison
   */
  public record Change(
      Set<String> functions, Predicate<String> edited, Predicate<String> unlinked) {}

  private final Side before;
  private final Side after;
  private final Trials trials;
  private final Change change;
  private final Budget whole;
  private final SplittableRandom random;
  private final Map<Kind, Trial> found = new EnumMap<>(Kind.class);
  private final Set<Scenario> tried = new HashSet<>();
  private final Set<List<Object>> paths = new HashSet<>();
  private final Map<List<?>, Integer> visits = new HashMap<>();
  private final List<Trial> parents = new ArrayList<>();
  private final Deque<Trial> unsolved = new ArrayDeque<>();
  private final Map<List<Object>, NearbyInputs> nearby = new HashMap<>();
  private final Map<List<Object>, SeedVectors> seeds = new HashMap<>();
  private int patience = 2;
  private long runs;

  /** Whether a run has not ended, which the machine notices sooner than a native run. */
  private boolean hasEndless;

  public DifferenceSearch(Unit old, Unit current, Change change, Budget whole) {
    try (Background<?> _ =
        Background.start(
            "old program",
            () -> {
              old.module().engine().prepare();
              return old;
            })) {
      current.module().engine().prepare();
    }
    SharedState state = new SharedState(old.code(), current.code(), change.edited());
    this.change = change;
    this.whole = whole;
    this.random = new SplittableRandom(current.module().options().general().work().seed());
    this.before =
        new Side(
            old.module(),
            old.function(),
            current.function(),
            current.module().engine().source(),
            state,
            whole);
    this.after =
        new Side(
            current.module(), current.function(), current.function(), before.source, state, whole);
    this.trials = new Trials(before, after, change, whole);
  }

  /** Whether it has a plain example. A fault that is gone may hide a regression, so it is none. */
  public boolean hasFound() {
    return found.entrySet().stream()
        .anyMatch(it -> it.getKey() != Kind.FIXED_FAULT && trials.doubts(it.getValue()) == 0);
  }

  /** The scenarios that both versions have run, and on which the old one is defined. */
  public long runs() {
    return runs;
  }

  /** Compares the scenarios of committed tests. */
  public void replay(List<Scenario> committed, Budget budget) {
    committed.stream()
        .takeWhile(_ -> !budget.exhausted() && !hasFound())
        .flatMap(it -> after.inputs(it).stream())
        .forEach(it -> offer(after, it));
  }

  /** Searches without a solver. */
  public void natively(Budget budget) {
    long millis = budget.remainingMillis() / 2;
    cover(Strategies.sweep(false), budget.slice(millis));
    Budget own = whole.slice(millis);
    for (int round = 0; round < (hasFound() ? 2 : BATCH) && !own.exhausted(); round++) {
      vary(own);
    }
  }

  /** Searches with the solvers too, until shortly after the first difference. */
  public void thoroughly(Budget budget) {
    long millis = budget.remainingMillis();
    solve(budget.slice(millis / 6));
    cover(Strategies.named(Strategies.DEFAULT), budget.slice(millis / (hasFound() ? 6 : 2)));
    if (!hasFound()) {
      cover(Strategies.review(Strategies.named(Strategies.DEFAULT), true), whole.slice(millis / 6));
    }

    // The searches for coverage may overrun their time.
    Budget rest = whole.slice(Math.max(millis / 3, budget.remainingMillis()));
    for (int idle = 0; idle < BATCH && !rest.exhausted() && !hasFound(); ) {
      int known = tried.size();
      Budget slice = rest.slice(millis / 6);
      do {
        vary(slice);
      } while (tried.size() > known && !slice.exhausted() && !hasFound());
      solve(rest.slice(hasFound() ? 0 : millis / 12));
      idle = tried.size() > known ? 0 : idle + 1;
    }
  }

  private void cover(Strategy strategy, Budget budget) {
    long millis = budget.remainingMillis() / 3;
    for (Side side : List.of(after, before)) {
      side.covering(
              strategy, change.functions(), whole.slice(side.equals(after) ? 2 * millis : millis))
          .forEach(it -> offer(side, it));
    }
  }

  /** With large inputs, one batch could take all the time. */
  private void vary(Budget budget) {
    varyParent(budget.slice(budget.remainingMillis() * 2 / 3));
    sample(budget.slice(budget.remainingMillis() / 3 + 1));
  }

  private void varyParent(Budget budget) {
    if (!parents.isEmpty()) {
      Trial parent = parents.get(random.nextInt(parents.size()));
      near(parent.origin(), parent.inputs())
          .varied(parent.inputs(), parents.get(random.nextInt(parents.size())).inputs())
          .limit(BATCH)
          .takeWhile(_ -> !budget.exhausted())
          .forEach(it -> offerRandom(parent.origin(), it));
    }
  }

  private void sample(Budget budget) {
    Side side = random.nextBoolean() ? before : after;
    List<UnitTask> tasks = List.copyOf(side.tasks.values());
    UnitTask task =
        tasks.get(side.hidesData() || random.nextInt(4) == 0 ? random.nextInt(tasks.size()) : 0);
    ShapeGuess guess = random.nextBoolean() ? ShapeGuess.FIRST : ShapeGuess.ROOMY;
    SeedVectors vectors =
        seeds.computeIfAbsent(
            List.of(side, task.function().name(), guess),
            _ -> SeedVectors.of(task, FirstGuess.enlarged(task, guess), random.nextLong()));
    Stream.generate(vectors::next)
        .limit(BATCH)
        .takeWhile(_ -> !budget.exhausted())
        .forEach(it -> offerRandom(side, it));
  }

  private NearbyInputs near(Side side, InputVector inputs) {
    return nearby.computeIfAbsent(
        List.of(side, inputs.layout().function()), _ -> new NearbyInputs(side.taskOf(inputs)));
  }

  private void solve(Budget budget) {
    while (!unsolved.isEmpty() && !budget.exhausted()) {
      Trial each = unsolved.remove();
      InputVector old = each.was().inputs();
      near(after, each.now().inputs())
          .solved(each.now().inputs(), before.taskOf(old), old, budget)
          .forEach(it -> offer(after, it));
    }
  }

  private void offer(Side origin, InputVector inputs) {
    fresh(origin, inputs)
        .flatMap(it -> trials.run(origin, inputs, it, false))
        .ifPresent(this::keep);
  }

  /**
   * The machine is slow, so it gets a random input only if the native runs differ. It also gets a
   * sample of each pair of paths, because it alone sees the arguments of stubs.
   */
  private void offerRandom(Side origin, InputVector inputs) {
    fresh(origin, inputs)
        .filter(it -> !agreesOnKnownPaths(it))
        .flatMap(it -> trials.run(origin, inputs, it, false))
        .ifPresent(this::keep);
  }

  private boolean agreesOnKnownPaths(Scenario scenario) {
    boolean skips =
        !hasEndless
            && trials
                .agreeing(scenario)
                .map(
                    it ->
                        visits.merge(
                            it.stream().map(DifferenceSearch::words).toList(), 1, Integer::sum))
                .filter(count -> count > SAMPLE && count % SAMPLE != 0)
                .isPresent();
    runs += skips ? 1 : 0;
    return skips;
  }

  private Optional<Scenario> fresh(Side origin, InputVector inputs) {
    return origin
        .scenario(inputs)
        .filter(it -> after.needsSetUp() || trials.setUp(it).isEmpty())
        .filter(tried::add);
  }

  private void keep(Trial trial) {
    runs += trial.was().faults() ? 0 : 1;
    if (!trial.was().faults()
        && parents.size() < MAX_PARENTS
        && paths.add(List.of(words(trial.was().run()), words(trial.now().run())))) {
      parents.add(trial);
      if (Math.max(trial.was().run().trace().size(), trial.now().run().trace().size())
          <= MAX_SOLVED_MARKS) {
        unsolved.add(trial);
      }
    }
    boolean endless =
        trial.was().ending() == Behaviour.Ending.ENDLESS
            || trial.now().ending() == Behaviour.Ending.ENDLESS;
    hasEndless |= endless;
    for (Kind kind : trial.mismatches().keySet()) {
      Trial known = found.get(kind);
      if ((known == null || trials.doubts(trial) < trials.doubts(known))
          && (!endless || (found.isEmpty() && patience-- > 0))) {
        trials.smallest(trial, kind).ifPresent(it -> found.put(kind, it));
      }
    }
    if (trial.mismatches().containsKey(Kind.FIXED_FAULT) && !hasFound()) {
      offer(trial.origin(), withoutNullArguments(trial.inputs()));
    }
  }

  private static InputVector withoutNullArguments(InputVector inputs) {
    InputVector valid = inputs;
    for (InputPointer each : InputPointer.of(inputs).toList()) {
      Optional<PointerTarget> target = each.slot().firstValid();
      if (each.isNull(inputs)
          && target.isPresent()
          && inputs.object(each.object()).origin() instanceof InputObject.Parameter) {
        valid = each.with(valid, target.get());
      }
    }
    return valid;
  }

  /** Which marks a run has passed, and whether once, twice or more often. */
  private static Map<Integer, Integer> words(NativeRun run) {
    Trace trace = run.trace();
    Map<Integer, Integer> counts = new HashMap<>();
    IntStream.range(0, trace.size())
        .forEach(i -> counts.merge(trace.word(i), 1, (count, _) -> Math.min(count + 1, 3)));
    return counts;
  }

  /** The smallest example of each kind. */
  public List<Example> examples() {
    return found.entrySet().stream().map(it -> trials.example(it.getKey(), it.getValue())).toList();
  }

  @Override
  public void close() {
    before.close();
    after.close();
  }
}
