package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.evolve.Archive;
import org.farkas.evolve.DynaMosa;
import org.farkas.evolve.Evaluation;
import org.farkas.evolve.Variation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.generate.Mutator;
import org.farkas.jvm.generate.PlainOperators;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.relaxed.DeadBranches;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** The search of one class. It credits no coverage: only the run of the compiled suite does. */
@NullMarked
public final class ClassSearch {
  private static final int SEED_SHARE = 3;
  private static final int JTEXPERT_SHARE = 20;
  private static final int JTEXPERT_ROUNDS = 3;
  private static final long JTEXPERT_MILLIS = 3_000;

  /**
   * The search gives up after this many runs without progress for each open target, and one more.
   */
  private static final int RUNS_PER_OPEN_TARGET = 15_000;

  /** Runs for the goals that only improve the suite. */
  private static final int RUNS_PER_EXTRA_GOAL = 300;

  /** The portfolio asks the solver about a goal once this many offspring have missed it. */
  private static final int OFFSPRING_UNTIL_STALLED = 200;

  /** After this many runs without progress, the prover gets a share of the time that is left. */
  private static final int RUNS_UNTIL_PROOFS = 1_000;

  private static final int PROOF_SHARE = 10;

  /** After this many runs without progress, mocks also stand in for data. */
  private static final int RUNS_UNTIL_MOCKED_DATA = 800;

  private static final int TESTS_TO_LOAD_CLASSES = 20;
  private static final long MIN_RUNS_PER_GOAL = 40;
  private static final long MIN_RUNS = 500;
  private static final long RUNS_UNTIL_RECHECK = 10_000;

  private final Catalog catalog;
  private final Goals goals;
  private final ChildJvm jvm;
  private final Budget budget;
  private final RandomGenerator random;
  private final Progress progress;
  private final GuidedChoices choices;
  private final FailedRuns failed;
  private final ClassFitness fitness;
  private final Archive<Candidate> archive;
  private final DeadBranches dead;
  private Supplier<Budget> overtime = () -> Budget.ofMillis(0);
  private boolean proofsTried;
  private int lastOpen = -1;
  private long runsAtProgress;

  public ClassSearch(
      Catalog catalog, Goals goals, ChildJvm jvm, Budget budget, long seed, Progress progress) {
    this.catalog = catalog;
    this.goals = goals;
    this.jvm = jvm;
    this.budget = budget;
    this.random = new SplittableRandom(seed);
    this.progress = progress;
    this.dead = new DeadBranches(catalog.unit(), progress);
    this.choices = new GuidedChoices(catalog, random);
    this.failed = new FailedRuns(catalog, choices);
    this.fitness = new ClassFitness(catalog, goals, jvm, budget, this::learn);
    this.archive =
        new Archive<>(
            goals.searchable(),
            goal -> goals.isEscape(goal) ? Integer.MAX_VALUE : ClassFitness.FAULT_COST - 1);
  }

  /**
   * Loads the classes that tests are likely to use. Those of a framework would use up a short
   * budget.
   */
  public static void loadClasses(Catalog catalog) {
    Mutator mutator = new Mutator(catalog, new GuidedChoices(catalog, new SplittableRandom(0)));
    EntryPoints entries = catalog.entryPoints();
    entries.all().stream()
        .limit(TESTS_TO_LOAD_CLASSES)
        .flatMap(each -> entries.body(each).stream())
        .forEach(mutator::create);
  }

  private void learn(Sequence test, Messages.Result result) {
    choices.learn(test, result);
    failed.note(new Candidate(test, result));
  }

  /** Lets it go on if the loading of classes has left it only a few runs. */
  public void allowOvertime(Supplier<Budget> more) {
    overtime = more;
  }

  public ClassFitness fitness() {
    return fitness;
  }

  /** The random choices, with what they have learnt. */
  public GuidedChoices choices() {
    return choices;
  }

  /** The proofs so far. */
  public DeadBranches deadBranches() {
    return dead;
  }

  /** By goal, the cheapest test. The test of a goal that the static initialiser covers is empty. */
  public Map<Integer, Evaluation<Candidate>> run(JavaStrategy strategy) {
    return run(strategy, TestSeeds.NONE);
  }

  /** The same, starting from what the project's own tests do. */
  public Map<Integer, Evaluation<Candidate>> run(JavaStrategy strategy, TestSeeds seeds) {
    DebugLog.log("search of %s starts: %s", catalog.unit().name(), strategy);
    Messages.Result initialisation = jvm.initialisation();
    if (initialisation.end() != Messages.End.RETURNED) {
      DebugLog.log("search ends: the static initialiser has %s", initialisation.end());
      fitness
          .obstacles()
          .initialisationFailed(
              initialisation.thrown() == null
                  ? initialisation.detail()
                  : "throws " + initialisation.thrown().type());
      return archive.tests();
    }
    archive.offer(
        new Evaluation<>(
            new Candidate(Sequence.EMPTY, initialisation),
            goals.coveredBy(initialisation),
            Map.of(),
            0));

    ModelBank models = new ModelBank(catalog, goals, budget);
    Optional<ChainFitness> chains =
        strategy.fitness().map(each -> new ChainFitness(goals, models, each, budget));
    chains.ifPresent(fitness::guideBy);
    Variation<Candidate> variation = variation(new Mutator(catalog, choices), chains);
    int patience = strategy.usesJtExpert() ? OFFSPRING_UNTIL_STALLED : 0;
    HybridVariation hybrid =
        new HybridVariation(variation, strategy.hybrid(), patience, models, choices, budget);
    DynaMosa<Candidate> evolution = new DynaMosa<>(fitness, hybrid, archive, random);
    runSeeds(seeds, evolution);
    long millis = budget.remainingMillis();
    if (strategy.usesJtExpert() && !strategy.evolves()) {
      runJtExpert(strategy, evolution);
    } else if (strategy.isPlain()) {
      PlainOperators operators = new PlainOperators(catalog, random);
      PlainGenetic plain =
          new PlainGenetic(goals, operators, new Mutator(catalog, choices), evolution::add);
      HybridVariation solving =
          new HybridVariation(plain, strategy.hybrid(), 0, models, operators.choices(), budget);
      while (!budget.exhausted() && !done()) {
        plain.round(archive.open(), solving, budget::exhausted);
      }
    } else if (!strategy.usesJtExpert()) {
      populate(evolution, hybrid);
    }
    if (strategy.evolves()) {
      for (Budget part : List.of(budget.slice(millis * 3 / 5), budget)) {
        while (!part.exhausted() && !done()) {
          choices.setStalled(fitness.runs() - runsAtProgress > RUNS_UNTIL_MOCKED_DATA);
          evolution.generation();
          if (!proofsTried && fitness.runs() - runsAtProgress > RUNS_UNTIL_PROOFS) {
            prove(strategy, evolution, variation);
            // It builds real objects of any kind, whose classes would use up a short budget.
            if (strategy.usesJtExpert() && budget.remainingMillis() > JTEXPERT_MILLIS) {
              runJtExpert(strategy, evolution);
            }
          }
        }
        if (part != budget && !budget.exhausted() && fitness.runs() > RUNS_UNTIL_RECHECK) {
          recheck();
        }
      }
      Budget extra = overtime.get();
      fitness.chargeTo(extra);
      while (fitness.runs() < MIN_RUNS && !extra.exhausted() && !done()) {
        evolution.generation();
      }
      fitness.chargeTo(budget);
      choices.setStalled(false);
      lookForFaults(evolution, variation);
    }
    dead.checkAgainst(archive.tests().keySet());
    DebugLog.log(
        "search ends after %d runs: %d goals reached", fitness.runs(), archive.tests().size());
    return archive.tests();
  }

  private void runSeeds(TestSeeds seeds, DynaMosa<Candidate> evolution) {
    choices.adopt(seeds.literals());
    Budget phase = budget.slice(budget.remainingMillis() / SEED_SHARE);
    for (Sequence seed : seeds.sequences()) {
      if (!phase.exhausted()) {
        Candidate run = evolution.add(List.of(new Candidate(seed, null))).getFirst().test();
        Optional.ofNullable(run.result()).ifPresent(each -> choices.adopt(run.sequence(), each));
      }
    }
  }

  private void runJtExpert(JavaStrategy strategy, DynaMosa<Candidate> evolution) {
    JtExpert expert = new JtExpert(catalog, goals, strategy.components(), random, evolution::add);
    Budget phase =
        strategy.evolves() ? budget.slice(budget.remainingMillis() / JTEXPERT_SHARE) : budget;
    for (int round = 0;
        (round < JTEXPERT_ROUNDS || !strategy.evolves()) && !phase.exhausted() && !done();
        round++) {
      expert.round(archive.open(), phase::exhausted);
    }
  }

  /** The first population: tests for each goal that the earlier ones left open. */
  private void populate(DynaMosa<Candidate> evolution, HybridVariation hybrid) {
    for (int goal = archive.open().nextSetBit(0);
        goal >= 0 && !budget.exhausted();
        goal = archive.open().nextSetBit(goal + 1)) {
      evolution.add(hybrid.population(goal));
    }
  }

  /** Stops the search for dead branches, and tries the arguments that the prover finds. */
  private void prove(
      JavaStrategy strategy, DynaMosa<Candidate> evolution, Variation<Candidate> variation) {
    proofsTried = true;
    BitSet open = (BitSet) archive.open().clone();
    archive.tests().keySet().forEach(open::clear);
    Budget share = budget.slice(budget.remainingMillis() / PROOF_SHARE);
    if (strategy.usesJtExpert() || strategy.hybrid().populates()) {
      List<Candidate> solved =
          new SolvedCalls(catalog, goals, variation).of(dead.proveOrSolve(open, share));
      evolution.add(solved);
    } else {
      dead.prove(open, share);
    }
    dead.proved().keySet().forEach(archive::close);
  }

  /** A class that is covered at once would otherwise get too few runs to show its faults. */
  private void lookForFaults(DynaMosa<Candidate> evolution, Variation<Candidate> variation) {
    List<Integer> all = goals.searchable().stream().boxed().toList();
    while (fitness.runs() < MIN_RUNS_PER_GOAL * all.size() && !budget.exhausted()) {
      List<Candidate> tests = new ArrayList<>();
      while (tests.size() < MIN_RUNS_PER_GOAL) {
        int goal = choices.any(all);
        Evaluation<Candidate> known = archive.tests().get(goal);
        tests.add(
            known == null || random.nextBoolean()
                ? variation.create(goal)
                : variation.mutate(known.test(), goal));
      }
      evolution.add(tests);
    }
  }

  /** Withdraws what the archive covers only because of the state that other candidates left. */
  private void recheck() {
    jvm.reload();
    Map<Integer, Evaluation<Candidate>> before = new TreeMap<>(archive.tests());
    before.values().removeIf(each -> each.test().sequence().size() == 0);
    List<Sequence> tests =
        before.values().stream().map(each -> each.test().sequence()).distinct().toList();
    List<Evaluation<Candidate>> again = fitness.run(tests);
    if (again.stream().allMatch(each -> each.test().result() != null)) {
      before.keySet().forEach(archive::withdraw);
      again.forEach(archive::offer);
    }
  }

  private boolean done() {
    BitSet open = (BitSet) archive.open().clone();
    int all = open.cardinality();
    open.and(goals.targets());
    if (all != lastOpen) {
      lastOpen = all;
      runsAtProgress = fitness.runs();
      DebugLog.log("%d goals are open after %d runs", all, runsAtProgress);
      int covered = (int) goals.targets().stream().filter(archive.tests()::containsKey).count();
      progress.changed(
          covered,
          dead.proved().size(),
          goals.targets().cardinality() - covered - dead.proved().size(),
          (int)
              archive.tests().values().stream()
                  .mapToInt(System::identityHashCode)
                  .distinct()
                  .count());
    }
    long patience =
        open.isEmpty()
            ? RUNS_PER_EXTRA_GOAL * (long) all
            : RUNS_PER_OPEN_TARGET * (open.cardinality() + 1L);
    return all == 0 || fitness.runs() - runsAtProgress > patience;
  }

  private Variation<Candidate> variation(Mutator mutator, Optional<ChainFitness> chains) {
    return new Variation<>() {
      @Override
      public Candidate create(int goal) {
        return failed
            .near(goals.method(goal))
            .filter(_ -> !fitness.obstacles().isApproached(goal) && random.nextBoolean())
            .map(test -> mutate(test, goal))
            .orElseGet(() -> new Candidate(mutator.create(goals.method(goal)), null));
      }

      @Override
      public Candidate mutate(Candidate test, int goal) {
        Sequence grown =
            test.result() != null && test.thrown().isPresent() && random.nextBoolean()
                ? mutator.grown(test.sequence(), test.result())
                : test.sequence();
        if (!grown.equals(test.sequence())) {
          return new Candidate(grown, null);
        }
        if (test.result() != null
            && !test.crashes()
            && test.mayLackValues()
            && random.nextInt(3) == 0) {
          Sequence repaired = mutator.repair(test.sequence(), test.result(), goals.method(goal));
          if (!repaired.equals(test.sequence())) {
            return new Candidate(repaired, null);
          }
        }
        Messages.Comparison hint =
            goals
                .comparison(test, goal)
                .or(() -> chains.flatMap(each -> each.obstacle(goal, test)))
                .orElse(null);
        return new Candidate(mutator.mutate(test.sequence(), goals.method(goal), hint), null);
      }

      @Override
      public Candidate cross(Candidate first, Candidate second) {
        return new Candidate(mutator.cross(first.sequence(), second.sequence()), null);
      }
    };
  }
}
