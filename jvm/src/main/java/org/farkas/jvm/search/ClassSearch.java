package org.farkas.jvm.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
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
import org.farkas.jvm.pool.ObjectPool;
import org.farkas.jvm.relaxed.DeadBranches;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.model.OpenReason;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/**
 * The search of one class. It credits no coverage: only the run of the compiled suite does. Either
 * {@link #run} it once, or {@link #start} it, {@link #resume} it for any number of time slices, and
 * {@link #finish} it.
 *
 * <p>The file is long because the phases of all strategies share one archive and random stream.
 */
@NullMarked
public final class ClassSearch {
  private static final int SEED_SHARE = 3;
  private static final int JTEXPERT_SHARE = 20;
  private static final int JTEXPERT_ROUNDS = 3;
  private static final long JTEXPERT_MILLIS = 3_000;

  /** The portfolio asks the solver about a goal once this many offspring have missed it. */
  private static final int OFFSPRING_UNTIL_STALLED = 200;

  /** After this many runs without progress, the prover gets a share of the time that is left. */
  private static final int RUNS_UNTIL_PROOFS = 1_000;

  private static final int PROOF_SHARE = 10;

  /** After this many runs without progress, mocks also stand in for data. */
  private static final int RUNS_UNTIL_MOCKED_DATA = 800;

  /** After this many runs without progress, a missing type gets a search of its own. */
  private static final int RUNS_UNTIL_TYPE_SEARCH = 150;

  private static final int TESTS_TO_LOAD_CLASSES = 20;
  private static final long MIN_RUNS_PER_GOAL = 40;

  private static final long RUNS_UNTIL_RECHECK = 10_000;

  private final Catalog catalog;
  private final Goals goals;
  private final ChildJvm jvm;
  private final long seed;
  private final RandomGenerator random;
  private final SearchProgress progress;
  private final GuidedChoices choices;
  private final FailedRuns failed;
  private final ClassFitness fitness;
  private final Archive<Candidate> archive;
  private final DeadBranches dead;
  private final Deque<Sequence> seeds = new ArrayDeque<>();

  private Budget budget;
  private Optional<SharedObjects> shared = Optional.empty();

  /** Empty before the start, and if the class cannot be initialised. */
  private Optional<Engine> engine = Optional.empty();

  private long runsAtRecheck;
  private boolean expertTried;
  private boolean proofsTried;

  private record Engine(
      JavaStrategy strategy,
      ModelBank models,
      Variation<Candidate> variation,
      HybridVariation hybrid,
      DynaMosa<Candidate> evolution) {}

  public ClassSearch(
      Catalog catalog, Goals goals, ChildJvm jvm, Budget budget, long seed, Progress progress) {
    this.catalog = catalog;
    this.goals = goals;
    this.jvm = jvm;
    this.budget = budget;
    this.seed = seed;
    this.random = new SplittableRandom(seed);

    this.dead = new DeadBranches(catalog.unit(), progress);
    this.choices = new GuidedChoices(catalog, random);
    this.failed = new FailedRuns(catalog, choices);
    this.fitness = new ClassFitness(catalog, goals, jvm, budget, this::learn);
    this.archive =
        new Archive<>(
            goals.searchable(),
            goal -> goals.isEscape(goal) ? Integer.MAX_VALUE : ClassFitness.FAULT_COST - 1);
    this.progress = new SearchProgress(goals, archive, fitness, dead, progress);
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

  /** Lets it exchange objects with other searches, and search other classes for a missing type. */
  public void share(ObjectPool pool, Launcher launcher) {
    shared =
        Optional.of(
            new SharedObjects(
                new TypeSearch(catalog, choices.objects(), pool, launcher, seed),
                fitness.obstacles()));
  }

  /** Shows its counts there from now on. */
  public void reportTo(Progress display) {
    progress.reportTo(display);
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
  public Map<Integer, Evaluation<Candidate>> run(JavaStrategy strategy, TestSeeds tests) {
    start(strategy, tests);
    engine.ifPresent(this::runOnce);
    return result();
  }

  /** Prepares the search, and runs the static initialiser. */
  public void start(JavaStrategy strategy, TestSeeds tests) {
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
      return;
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
    Variation<Candidate> variation =
        new SequenceVariation(
            goals,
            new Mutator(catalog, choices).settingUp(strategy.isDefault()),
            failed,
            fitness.obstacles(),
            chains,
            random);
    int patience = strategy.usesJtExpert() ? OFFSPRING_UNTIL_STALLED : 0;
    HybridVariation hybrid =
        new HybridVariation(variation, strategy.hybrid(), patience, models, choices, budget);
    engine =
        Optional.of(
            new Engine(
                strategy,
                models,
                variation,
                hybrid,
                new DynaMosa<>(fitness, hybrid, archive, random)));
    choices.adopt(tests.literals());
    seeds.addAll(tests.sequences());
  }

  private void runOnce(Engine parts) {
    JavaStrategy strategy = parts.strategy();
    DynaMosa<Candidate> evolution = parts.evolution();
    runSeeds(evolution);
    if (strategy.usesJtExpert() && !strategy.evolves()) {
      runJtExpert(strategy, evolution);
    } else if (strategy.isPlain()) {
      PlainOperators operators = new PlainOperators(catalog, random);
      PlainGenetic plain =
          new PlainGenetic(goals, operators, new Mutator(catalog, choices), evolution::add);
      HybridVariation solving =
          new HybridVariation(
              plain, strategy.hybrid(), 0, parts.models(), operators.choices(), budget);
      while (!budget.exhausted() && !progress.isDone()) {
        plain.round(archive.open(), solving, budget::exhausted);
      }
    } else if (!strategy.usesJtExpert()) {
      populate(evolution, parts.hybrid());
    }
    if (strategy.evolves()) {
      evolve(parts, /* seeksTypes= */ true);
      lookForFaults(evolution, parts.variation());
    }
  }

  /**
   * Goes on with the default strategy for one time slice.
   *
   * @param seeksTypes whether it searches for a missing type, or leaves that to the other classes
   */
  public void resume(Budget slice, boolean seeksTypes) {
    use(slice);
    choices.objects().refresh();
    engine.ifPresent(
        parts -> {
          runSeeds(parts.evolution());
          evolve(parts, seeksTypes);
        });
  }

  /** Uses a last slice for the calls that still have no test, and for faults. */
  public Map<Integer, Evaluation<Candidate>> finish(Budget slice) {
    if (openTargets().isEmpty()) {
      resume(slice, /* seeksTypes= */ true);
    }
    use(slice);
    engine.ifPresent(parts -> lookForFaults(parts.evolution(), parts.variation()));
    return result();
  }

  /** Replaces its budget. */
  public void use(Budget slice) {
    budget = slice;
    fitness.resume(slice);
  }

  private Map<Integer, Evaluation<Candidate>> result() {
    dead.checkAgainst(archive.tests().keySet());
    DebugLog.log(
        "search of %s ends after %d runs: %d goals reached",
        catalog.unit().name(), fitness.runs(), archive.tests().size());
    return archive.tests();
  }

  /** Whether it has reached all goals, or has given up. */
  public boolean isDone() {
    return engine.isEmpty() || progress.isDone();
  }

  /** The targets that it still looks for. */
  public BitSet openTargets() {
    return progress.openTargets();
  }

  /** Whether a goal takes an object that no search has built yet, or more than time is missing. */
  public boolean isBlocked(int goal) {
    return shared.filter(it -> it.blocks(goal)).isPresent()
        || (goals.ofUnit(goal).isPresent()
            && !(fitness.obstacles().explain(goal) instanceof OpenReason.OutOfBudget));
  }

  /** Whether an open target takes an object that only other searches have built. */
  public boolean lacksPooledType() {
    return shared.filter(it -> it.offersMissingType(openTargets())).isPresent();
  }

  /** The different tests that it keeps. */
  public List<Sequence> tests() {
    return progress.tests();
  }

  private void evolve(Engine parts, boolean seeksTypes) {
    proofsTried = false;
    boolean seeks = seeksTypes;
    for (Budget part : List.of(budget.slice(budget.remainingMillis() * 3 / 5), budget)) {
      while (!part.exhausted() && !progress.isDone()) {
        long stalledRuns = progress.runsSinceProgress();
        if (seeks && stalledRuns > RUNS_UNTIL_TYPE_SEARCH) {
          seeks = false;
          shared.ifPresent(it -> it.findMissingTypes(archive.open(), budget));
        }
        choices.setStalled(stalledRuns > RUNS_UNTIL_MOCKED_DATA);
        parts.evolution().generation();
        if (progress.runsSinceProgress() > RUNS_UNTIL_PROOFS) {
          afterStall(parts);
        }
      }
      if (part != budget
          && !budget.exhausted()
          && fitness.runs() - runsAtRecheck > RUNS_UNTIL_RECHECK) {
        runsAtRecheck = fitness.runs();
        recheck();
      }
    }
    choices.setStalled(false);
    shared.ifPresent(it -> it.publish(archive.tests()));
  }

  private void runSeeds(DynaMosa<Candidate> evolution) {
    Budget phase = budget.slice(budget.remainingMillis() / SEED_SHARE);
    while (!seeds.isEmpty() && !phase.exhausted()) {
      Candidate run =
          evolution.add(List.of(new Candidate(seeds.removeFirst(), null))).getFirst().test();
      Optional.ofNullable(run.result())
          .ifPresent(each -> choices.objects().adopt(run.sequence(), each));
    }
  }

  /** The prover runs once in each time slice, and JTExpert once in all. */
  private void afterStall(Engine parts) {
    if (!proofsTried) {
      prove(parts.strategy(), parts.evolution(), parts.variation());
      // It builds real objects of any kind, whose classes would use up a short budget.
      if (!expertTried
          && parts.strategy().usesJtExpert()
          && budget.remainingMillis() > JTEXPERT_MILLIS) {
        expertTried = true;
        runJtExpert(parts.strategy(), parts.evolution());
      }
    }
  }

  private void runJtExpert(JavaStrategy strategy, DynaMosa<Candidate> evolution) {
    JtExpert expert = new JtExpert(catalog, goals, strategy.components(), random, evolution::add);
    Budget phase =
        strategy.evolves() ? budget.slice(budget.remainingMillis() / JTEXPERT_SHARE) : budget;
    for (int round = 0;
        (round < JTEXPERT_ROUNDS || !strategy.evolves())
            && !phase.exhausted()
            && !progress.isDone();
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
}
