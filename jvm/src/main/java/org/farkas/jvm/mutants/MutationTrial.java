package org.farkas.jvm.mutants;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/**
 * Runs compiled tests on the mutants. Each run has freshly loaded classes, with the mutant active
 * from the start, so it shows what the test does alone on the changed code.
 */
@NullMarked
public final class MutationTrial {
  /** A mutant is endless if it needs this many times the fuel of the original, and a bit more. */
  private static final long SLOWDOWN = 100;

  private static final long MIN_FUEL = 1_000_000;
  private static final int BATCH = 20;

  /** Counted work. */
  private static final long NANOS_PER_RUN = 5_000_000, NANOS_PER_RESTART = 1_200_000_000;

  private final ChildJvm jvm;
  private final Budget budget;
  private final List<Passing> passing = new ArrayList<>();
  private final BitSet reached = new BitSet();

  /** A test that passes on the original code. */
  private record Passing(Messages.RunTest test, long ticks, BitSet infected) {}

  private MutationTrial(ChildJvm jvm, Budget budget) {
    this.jvm = jvm;
    this.budget = budget;
  }

  /**
   * What the tests do on each mutant, by its number. A kill names the method of its test.
   *
   * @param classes the compiled tests
   */
  public static Map<Integer, MutantRun> run(
      ClassMutants mutants,
      Launcher launcher,
      Map<String, byte[]> classes,
      List<Messages.RunTest> tests,
      Budget budget) {
    try (ChildJvm jvm = new ChildJvm(launcher, Environment.SEARCH, mutants.setup(classes))) {
      MutationTrial trial = new MutationTrial(jvm, budget);
      trial.runOriginal(tests, mutants.all().size());
      return trial.confirmed(trial.runMutants(mutants.all().size(), tests.size()));
    }
  }

  private void runOriginal(List<Messages.RunTest> tests, int mutants) {
    BitSet all = new BitSet();
    all.set(0, mutants);
    jvm.want(all);
    List<Messages.Result> results = onOriginal(tests);
    for (int i = 0; i < tests.size(); i++) {
      Messages.Result result = results.get(i);
      if (result.end() == Messages.End.RETURNED) {
        passing.add(new Passing(tests.get(i), result.ticks(), MutantRunner.infected(result)));
        result.comparisons().forEach(each -> reached.set(each.edge()));
      }
    }
    // A test that runs little other code is the most likely to be about a mutant.
    passing.sort(Comparator.comparingInt(each -> each.infected().cardinality()));
  }

  /** In each round, each open mutant meets the next test that infects it. */
  private Map<Integer, MutantRun> runMutants(int mutants, int tests) {
    Map<Integer, MutantRun> runs = new TreeMap<>();
    Map<Integer, Deque<Passing>> pending = new TreeMap<>();
    for (int mutant = 0; mutant < mutants; mutant++) {
      int id = mutant;
      runs.put(
          id,
          passing.size() < tests
              ? new MutantRun.NotRun(
                  new OpenReason.NativeMismatch(
                      "some tests fail on the build with all mutants, although none is active"))
              : reached.get(id) ? new MutantRun.Survived() : new MutantRun.NotReached());
      pending.put(
          id,
          passing.stream()
              .filter(each -> each.infected().get(id))
              .collect(Collectors.toCollection(ArrayDeque::new)));
    }
    pending.values().removeIf(Deque::isEmpty);
    while (!pending.isEmpty() && !budget.exhausted()) {
      for (List<Integer> part :
          pending.keySet().stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
        runNext(budget.exhausted() ? List.of() : part, pending, runs);
      }
      pending.values().removeIf(Deque::isEmpty);
    }
    OpenReason late = new OpenReason.OutOfBudget("the time ended before all tests had run on it");
    pending.keySet().forEach(each -> runs.put(each, new MutantRun.NotRun(late)));
    return runs;
  }

  /**
   * A test that no longer passes on the original code depends on state in the JDK: it kills
   * nothing.
   */
  private Map<Integer, MutantRun> confirmed(Map<Integer, MutantRun> runs) {
    List<Messages.RunTest> tests = passing.stream().map(Passing::test).toList();
    List<Messages.Result> results = onOriginal(tests);
    for (int i = 0; i < tests.size(); i++) {
      if (results.get(i).end() != Messages.End.RETURNED) {
        String name = tests.get(i).method();
        MutantRun kill = new MutantRun.Killed(Set.of(name));
        OpenReason reason =
            new OpenReason.NativeMismatch(name + " fails on it, but later also without it");
        runs.replaceAll((_, run) -> run.equals(kill) ? new MutantRun.NotRun(reason) : run);
      }
    }
    return runs;
  }

  private List<Messages.Result> onOriginal(List<Messages.RunTest> tests) {
    return jvm.runAll(
        tests.stream().map(each -> new Messages.Mutated(Messages.Mutated.ORIGINAL, each)).toList());
  }

  private void runNext(
      List<Integer> mutants, Map<Integer, Deque<Passing>> pending, Map<Integer, MutantRun> runs) {
    List<Passing> tests =
        mutants.stream().map(each -> Objects.requireNonNull(pending.get(each)).pop()).toList();
    List<Messages.Result> results =
        jvm.runAll(
            IntStream.range(0, tests.size())
                .mapToObj(i -> request(tests.get(i), mutants.get(i)))
                .toList());
    for (int i = 0; i < results.size(); i++) {
      Messages.Result result = results.get(i);
      boolean lost = result.ticks() == 0;
      budget.spend(lost ? NANOS_PER_RESTART : NANOS_PER_RUN);
      if (result.end() == Messages.End.THREW
          || (!lost && result.detail().equals(StopReasons.ENDLESS))) {
        runs.put(mutants.get(i), new MutantRun.Killed(Set.of(tests.get(i).test().method())));
        pending.remove(mutants.get(i));
      } else if (result.end() != Messages.End.RETURNED) {
        runs.put(
            mutants.get(i),
            new MutantRun.NotRun(
                new OpenReason.Unsupported(
                    "its test was stopped, because the changed code " + result.detail())));
        if (lost) {
          pending.remove(mutants.get(i));
        }
      }
    }
  }

  private static Messages.Mutated request(Passing passing, int mutant) {
    Messages.RunTest test = passing.test();
    return new Messages.Mutated(
        mutant,
        new Messages.RunTest(
            test.className(), test.method(), MIN_FUEL + SLOWDOWN * passing.ticks()));
  }
}
