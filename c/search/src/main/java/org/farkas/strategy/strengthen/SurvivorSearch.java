package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.farkas.base.Budget;
import org.farkas.base.reduce.Reducer;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.strategy.strengthen.Judge.Baseline;
import org.farkas.strategy.strengthen.Variations.Variation;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for inputs that kill the mutants which a suite reaches and does not kill. It varies the
 * suite's tests, and keeps the variations that take a new path as further starting points.
 */
@NullMarked
final class SurvivorSearch {
  private static final int MAX_POOL = 400;
  private static final int MAX_PARENTS = 24;

  /** Each variation is also tried on so many other survivors. */
  private static final int BYSTANDERS = 5;

  /** After inputs for a new test are found, a mutant gets so many more tries to fit an old one. */
  private static final int TRIES_TO_FIT = 25;

  private static final int MAX_MOVED_CELLS = 8;
  private static final int MAX_BISECTIONS = 34;
  private static final int TRIES_PER_QUERY = 30;
  private static final int SHORT_INSTRUCTIONS = 500;
  private static final int SHORT_PARENTS = 6;

  /**
   * Inputs that were run.
   *
   * @param root the test of the suite from which they descend; empty for those of other searches
   */
  record Sample(Entry entry, Baseline run, Optional<InputVector> root) {}

  private static final class Survivor {
    final int mutant;
    final List<Sample> parents = new ArrayList<>();
    final Set<List<Object>> solved = new HashSet<>();
    int tries;
    int limit;

    /** Whether some inputs are known to kill it. */
    boolean found;

    Survivor(int mutant, int limit) {
      this.mutant = mutant;
      this.limit = limit;
    }
  }

  private final Judge judge;
  private final UsedInputs used;
  private final Suite suite;
  private final Killers killers;
  private final Budget budget;
  private final int maxTries;
  private final SplittableRandom random;
  private final NavigableMap<Integer, Survivor> survivors = new TreeMap<>();
  private final Set<List<Object>> paths = new HashSet<>();
  private final Map<Entry, Variations> variations = new HashMap<>();
  private final Map<Baseline, List<InputCell>> cells = new HashMap<>();

  SurvivorSearch(
      Judge judge, UsedInputs used, Suite suite, Killers killers, Budget budget, Limits limits) {
    this.judge = judge;
    this.used = used;
    this.suite = suite;
    this.killers = killers;
    this.budget = budget;
    this.maxTries = limits.triesPerMutant();
    this.random = new SplittableRandom(limits.seed());
  }

  /** How long the search goes on within its budget. */
  record Limits(int triesPerMutant, long seed) {}

  /** Searches, starting from the suite's tests and from other inputs. */
  void run(Map<InputVector, Entry> others, SolvedInputs solver) {
    for (Suite.Test test : suite.tests()) {
      if (test.baseline.returns()) {
        remember(new Sample(test.entry, test.baseline, Optional.of(test.baseline.inputs)));
      }
    }
    Budget filling = budget.slice(budget.remainingMillis() / 5);
    List.copyOf(suite.tests()).forEach(test -> fillPointers(test, filling));
    Budget quickly = budget.slice(budget.remainingMillis() / 3);
    List.copyOf(survivors.values()).forEach(each -> solveShortRuns(each, solver, quickly));
    Budget moving = budget.slice(budget.remainingMillis() / 5);
    List.copyOf(suite.tests()).forEach(test -> moveToLimits(test, moving));
    // The search for coverage has often found boundaries already.
    Budget seeding = budget.slice(budget.remainingMillis() / 4);
    others.forEach(
        (inputs, entry) -> {
          if (survivors.values().stream().anyMatch(this::isSought) && !seeding.exhausted()) {
            sample(entry, inputs, Optional.empty())
                .ifPresent(each -> judge(each, Integer.MAX_VALUE));
          }
        });
    varyAll(budget.slice(budget.remainingMillis() / 3), maxTries / 8);
    Budget solving = budget.slice(budget.remainingMillis() * 3 / 4);
    for (int round = 0; round < Math.min(MAX_PARENTS, maxTries / TRIES_PER_QUERY); round++) {
      for (Survivor survivor : List.copyOf(survivors.values())) {
        for (SolvedInputs.Way way : SolvedInputs.Way.values()) {
          solve(survivor, round, way, solver, solving);
        }
      }
    }
    varyAll(budget, maxTries);
  }

  /** On a short path, one query costs less than the variations that find the same inputs. */
  private void solveShortRuns(Survivor survivor, SolvedInputs solver, Budget part) {
    int parents =
        (int)
            survivor.parents.stream()
                .limit(SHORT_PARENTS)
                .takeWhile(each -> each.run().result().instructions() <= SHORT_INSTRUCTIONS)
                .count();
    for (SolvedInputs.Way way : SolvedInputs.Way.values()) {
      for (int parent = 0; parent < parents && isSought(survivor); parent++) {
        solve(survivor, parent, way, solver, part);
      }
    }
    if (survivor.found) {
      survivor.limit = 0;
    }
  }

  private boolean isSought(Survivor survivor) {
    return suite.isAlive(survivor.mutant) && survivor.tries < survivor.limit;
  }

  private boolean reachesSought(Baseline run) {
    return suite.survivorsIn(run).stream()
        .mapToObj(survivors::get)
        .anyMatch(each -> each != null && isSought(each));
  }

  /** A test whose pointers are NULL cannot tell whether the code copies or clears them. */
  private void fillPointers(Suite.Test test, Budget part) {
    Baseline start = test.baseline;
    if (part.exhausted() || !start.returns() || suite.survivorsIn(start).isEmpty()) {
      return;
    }
    Baseline filled = start;
    for (InputPointer pointer : used.nullPointers(start)) {
      if (!part.exhausted()) {
        filled =
            Optional.of(pointer.filled(filled.original.planned()))
                .filter(test.entry::allows)
                .flatMap(judge::baseline)
                .filter(run -> run.returns() && run.reached().equals(start.reached()))
                .orElse(filled);
      }
    }
    if (!filled.equals(start)) {
      judge(new Sample(test.entry, filled, Optional.of(start.inputs)), Integer.MAX_VALUE);
    }
  }

  /**
   * Moves each number of a test to the last constant of the program at which its path stays the
   * same. That kills most mutants of comparisons in a few runs, and without a new test.
   */
  private void moveToLimits(Suite.Test test, Budget part) {
    if (test.fixed || part.exhausted() || !reachesSought(test.baseline)) {
      return;
    }
    InputVector planned = test.baseline.original.planned();
    for (InputCell cell :
        used.cells(test.baseline.original).stream().limit(MAX_MOVED_CELLS).toList()) {
      for (int sign = -1; sign <= 1; sign += 2) {
        Baseline start = test.baseline;
        if (part.exhausted() || !reachesSought(start)) {
          return;
        }
        if (!cell.floating()
            && !cell.truth()
            && cell.enumerators().isEmpty()
            && cell.isAlike(planned, start.inputs)
            && !used.choices(start.inputs).steers(cell)) {
          atLimit(test.entry, start, cell, sign)
              .ifPresent(
                  run ->
                      judge(
                          new Sample(test.entry, run, Optional.of(start.inputs)),
                          Integer.MAX_VALUE));
        }
      }
    }
  }

  /** Empty if the number is at its limit already, or has none. */
  private Optional<Baseline> atLimit(Entry entry, Baseline start, InputCell cell, int sign) {
    long[] values = variations(entry).limitsBeyond(cell, cell.integer(start.inputs), sign);
    LongFunction<Optional<Baseline>> run =
        index ->
            Optional.of(cell.with(start.inputs, cell.encode(values[(int) index])))
                .filter(entry::allows)
                .flatMap(judge::baseline)
                .filter(each -> each.returns() && each.reached().equals(start.reached()));
    if (values.length < 2 || run.apply(values.length - 1L).isPresent() || run.apply(0).isEmpty()) {
      return Optional.empty();
    }
    return run.apply(Reducer.least(0, values.length - 1L, index -> run.apply(index).isEmpty()) - 1);
  }

  private Variations variations(Entry entry) {
    return variations.computeIfAbsent(entry, _ -> new Variations(used, entry.task, random));
  }

  private void varyAll(Budget part, int tries) {
    while (!part.exhausted()) {
      survivors.values().removeIf(each -> !suite.isAlive(each.mutant));
      Optional<Survivor> next =
          survivors.values().stream()
              .filter(each -> each.tries < Math.min(tries, each.limit))
              .min(Comparator.comparingInt(each -> each.tries));
      if (next.isEmpty()) {
        return;
      }
      vary(next.get());
    }
  }

  private void solve(
      Survivor survivor, int parent, SolvedInputs.Way way, SolvedInputs solver, Budget part) {
    if (parent < survivor.parents.size()
        && !survivor.found
        && suite.isAlive(survivor.mutant)
        && !part.exhausted()
        && survivor.solved.add(List.of(survivor.parents.get(parent).run(), way))) {
      Sample from = survivor.parents.get(parent);
      solver
          .near(from.run().inputs, from.entry(), survivor.mutant, way, part)
          .flatMap(inputs -> sample(from.entry(), inputs, from.root()))
          .ifPresent(sample -> judge(sample, survivor));
    }
  }

  private void vary(Survivor survivor) {
    survivor.tries++;
    Sample parent = any(survivor.parents);
    Entry entry = parent.entry();
    Variation variation =
        variations(entry)
            .of(
                parent.run().original,
                cells.computeIfAbsent(parent.run(), run -> used.cells(run.original)),
                any(survivor.parents).run().inputs);
    Optional<Sample> child = sample(entry, variation.inputs(), parent.root());
    if (child.isPresent()) {
      judge(child.get(), survivor);
      judge(child.get(), BYSTANDERS);
      variation.only().ifPresent(cell -> findBoundary(parent, child.get(), cell, survivor));
    }
  }

  /** If one number changes the path, tries the two neighbouring values between which it does. */
  private void findBoundary(Sample parent, Sample child, InputCell cell, Survivor survivor) {
    InputVector start = parent.run().original.planned();
    if (cell.floating()
        || !cell.enumerators().isEmpty()
        || !suite.isAlive(survivor.mutant)
        || parent.run().reached().equals(child.run().reached())) {
      return;
    }
    long same = cell.integer(start);
    long other = cell.integer(child.run().inputs);
    if (!paths.add(List.of(parent.run(), cell.object(), cell.cell().bitOffset(), same < other))) {
      return;
    }
    Optional<Sample> inside = Optional.empty();
    Optional<Sample> outside = Optional.empty();
    for (int i = 0; i < MAX_BISECTIONS && Math.abs(same - other) > 1; i++) {
      long middle = (same >> 1) + (other >> 1) + (same & other & 1);
      InputVector inputs = cell.with(child.run().inputs, cell.encode(middle));
      Optional<Sample> run = sample(parent.entry(), inputs, parent.root());
      if (run.filter(each -> each.run().reached().equals(parent.run().reached())).isPresent()) {
        same = middle;
        inside = run;
      } else {
        other = middle;
        outside = run;
      }
    }
    inside.ifPresent(each -> judge(each, 3 * BYSTANDERS));
    outside.ifPresent(each -> judge(each, 3 * BYSTANDERS));
  }

  private Optional<Sample> sample(Entry entry, InputVector inputs, Optional<InputVector> root) {
    Optional<Sample> sample =
        Optional.of(inputs)
            .filter(entry::allows)
            .flatMap(judge::baseline)
            .filter(Baseline::returns)
            .map(run -> new Sample(entry, run, root));
    if (sample.isPresent() && paths.size() < MAX_POOL && !paths.contains(path(sample.get()))) {
      remember(sample.get());
    }
    return sample;
  }

  private static List<Object> path(Sample sample) {
    long length = sample.run().result().instructions();
    return List.of(sample.run().reached(), Long.numberOfLeadingZeros(length * length));
  }

  private void remember(Sample sample) {
    paths.add(path(sample));
    suite.survivorsIn(sample.run()).stream()
        .mapToObj(mutant -> survivors.computeIfAbsent(mutant, _ -> new Survivor(mutant, maxTries)))
        .forEach(survivor -> addParent(survivor, sample));
  }

  /** The first parents are tests of the suite, and stay. */
  private void addParent(Survivor survivor, Sample sample) {
    if (survivor.parents.size() < MAX_PARENTS) {
      survivor.parents.add(sample);
    } else {
      survivor.parents.set(random.nextInt(MAX_PARENTS / 3, MAX_PARENTS), sample);
    }
  }

  private void judge(Sample sample, int most) {
    List<Survivor> reached = new ArrayList<>();
    suite.survivorsIn(sample.run()).stream()
        .mapToObj(survivors::get)
        .filter(each -> each != null && each.tries < each.limit)
        .forEach(reached::add);
    Collections.shuffle(reached, random);
    reached.stream()
        .limit(most)
        .takeWhile(_ -> !budget.exhausted())
        .forEach(each -> judge(sample, each));
  }

  private void judge(Sample sample, Survivor survivor) {
    if (!suite.isAlive(survivor.mutant)) {
      return;
    }
    switch (judge.fate(sample.run(), survivor.mutant)) {
      case KILLED -> {
        killers.offer(sample, survivor.mutant);
        survivor.found = true;
        survivor.limit = Math.min(survivor.limit, survivor.tries + TRIES_TO_FIT);
        survivor.tries += TRIES_TO_FIT / 4;
      }
      case UNDEFINED -> {
        killers.offerUndefined(sample, survivor.mutant);
        survivor.tries++;
      }
      case DISTURBED, GARBLED -> addParent(survivor, sample);
      case UNNOTICED -> {}
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
