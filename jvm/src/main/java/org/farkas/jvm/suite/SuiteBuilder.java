package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.mutants.ClassMutants;
import org.farkas.jvm.mutants.MutantRunner;
import org.farkas.jvm.mutants.Strengthening;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.SuitableStrings;
import org.farkas.jvm.oracle.Observation;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassFitness;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.GoalObstacles;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.search.ResultSearch;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.trial.JunitTrial;
import org.farkas.jvm.trial.Suite;
import org.farkas.jvm.trial.UnshownFaults;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** Takes the tests of a search to a suite that compiles and passes. */
@NullMarked
public final class SuiteBuilder {

  private final Catalog catalog;
  private final Goals goals;
  private final Launcher launcher;
  private final boolean allCalls;
  private final ParameterNames parameters;

  private final List<String> notes = new ArrayList<>();
  private final Map<String, Additions.Origin> origins = new HashMap<>();
  private final IdentityHashMap<Candidate, String> replacing = new IdentityHashMap<>();

  private Additions additions = Additions.NONE;
  private Budget checks = Budget.ofMillis(Long.MAX_VALUE);
  private Optional<Progress> examples = Optional.empty();
  private boolean accessorTests;
  private boolean trivial;
  private long unpolished;

  /** With {@code allCalls}, the tests assert every call of a fake. */
  public SuiteBuilder(Catalog catalog, Goals goals, Launcher launcher, boolean allCalls) {
    this.allCalls = allCalls;
    this.catalog = catalog;
    this.goals = goals;
    this.launcher = launcher;
    this.parameters = new ParameterNames(catalog.unit().classPath());
  }

  /** Says whether plain getters and setters get tests, because their mutants are targets. */
  public SuiteBuilder testingAccessors(boolean wanted) {
    accessorTests = wanted;
    return this;
  }

  /**
   * Lets it add {@link PropertyChecks} and {@link ResultTests}. Their failure is only a warning.
   */
  public SuiteBuilder checkingProperties(Progress progress) {
    examples = Optional.of(progress);
    return this;
  }

  /** Limits the repetitions of the oracle and of the trials. */
  public SuiteBuilder checkingWithin(Budget budget) {
    checks = budget;
    return this;
  }

  /** Lets it build tests for a committed suite. */
  public SuiteBuilder adding(Additions asked) {
    additions = asked;
    return this;
  }

  /** The inputs of the tests that it has built, by their titles. */
  public Map<String, Additions.Origin> origins() {
    return origins;
  }

  /** Whether the class has no targets, and none of its tests was worth keeping. */
  public boolean isTrivial() {
    return trivial;
  }

  /** The number of tests that lacked the time to shrink. */
  public long unpolished() {
    return unpolished;
  }

  /** What the user should know about tests that were lost, and faults that none shows. */
  public List<String> notes() {
    return notes;
  }

  /**
   * Minimises, adds assertions, strengthens, writes and tries.
   *
   * @param jvm the one that the search used
   * @param budget for minimising; after it tests stay as long as they are
   */
  public Suite build(
      Map<Integer, Evaluation<Candidate>> archive,
      ClassSearch search,
      ChildJvm jvm,
      Budget budget,
      Optional<Strengthening> strengthening) {
    ClassFitness fitness = search.fitness();
    RegressionOracle oracle =
        new RegressionOracle(catalog, 10 * fitness.fuel(), allCalls, launcher.missingJdk());
    fitness.chargeTo(budget);
    jvm.want(new BitSet());
    List<TestCase> plain;
    List<TestCase> tests;
    List<TestCase> again;
    try (ChildJvm west = launcher.forCandidates(Environment.REHASHED);
        ChildJvm east =
            launcher.forCandidates(
                launcher.usesHashTables() ? Environment.HASHED : Environment.SMALL)) {
      UnaryOperator<List<TestCase>> stable =
          some -> {
            List<TestCase> repeated = oracle.stable(some, jvm, true);
            return oracle.invariant(oracle.stable(repeated, east, false), west, checks);
          };
      Shrinker.Tools tools =
          new Shrinker.Tools(
              fitness,
              new SuitableStrings(parameters),
              new LibraryObjects(catalog, archive.values()));
      TestSelection selection = new TestSelection(tools, budget);
      List<TestCase> chosen =
          selection.choose(archive, goals, accessorTests).stream()
              .map(test -> oracle.assertions(test, jvm))
              .toList();
      unpolished = selection.unpolished();
      again = stable.apply(recordedAgain(fitness, oracle, jvm));
      List<TestCase> repeatable = stable.apply(chosen);
      List<TestCase> telling = TellingTests.of(catalog, goals, repeatable, accessorTests);
      PropertyChecks properties = new PropertyChecks(search, tools.strings());
      List<Sequence> found = archive.values().stream().map(each -> each.test().sequence()).toList();
      Function<Candidate, TestCase> asserted =
          run -> oracle.assertions(TestCase.of(run, false), jvm, true);
      List<TestCase> ofConstructors =
          ofProperties(() -> properties.ofConstructors(telling, found, asserted)).orElse(List.of());
      List<TestCase> first =
          Stream.concat(stable.apply(ofConstructors).stream(), telling.stream()).toList();
      ResultTests results =
          new ResultTests(new ResultSearch(search, found), tools, asserted, budget);
      List<TestCase> ofResults =
          ofProperties(() -> results.missingIn(properties.completed(first, it -> it)))
              .orElse(List.of());
      plain =
          Stream.concat(
                  first.stream(),
                  stable.apply(ofResults).stream().filter(it -> !it.assertsNothing()))
              .toList();
      trivial = plain.isEmpty() && !repeatable.isEmpty() && goals.targets().isEmpty();
      List<TestCase> strong =
          strengthening
              .filter(_ -> !budget.cancelled())
              .flatMap(
                  how ->
                      OptionalStep.get(
                          "strengthening the suite",
                          how.progress(),
                          () ->
                              strengthened(
                                  plain, archive, search, oracle, tools, jvm, how, stable)))
              .orElse(plain);
      tests = ofProperties(() -> properties.completed(strong, stable)).orElse(strong);
    }
    MethodNames names = new MethodNames(catalog, parameters, new NamedConstants(catalog));
    Observation.Runs runs =
        (sequence, regular) ->
            jvm.run(new Messages.Run(sequence.calls(), 10 * fitness.fuel(), regular));
    List<TestCase> explained = JvmContrast.explained(catalog, names, allowed(tests), runs, checks);
    TestRepair repair =
        new TestRepair(
            catalog,
            new JunitTrial(catalog.unit(), goals, launcher).within(checks),
            "",
            additions.apart());
    Suite suite =
        triedWithFallback(
            Stream.concat(again.stream(), explained.stream()).toList(),
            allowed(plain).stream().filter(it -> !tests.contains(it)).toList(),
            some -> repair.tried(some, oracle.staticWrites()));
    notes.addAll(repair.notes);
    explainLeftOut(repair, oracle, fitness.obstacles());
    repair.rows.forEach((title, rows) -> origins.put(title, origin(rows)));
    if (goals.exceptions() && !goals.isGap()) {
      UnshownFaults.note(catalog.unit().goals(), suite).ifPresent(notes::add);
    }
    return suite;
  }

  private void explainLeftOut(TestRepair repair, RegressionOracle oracle, GoalObstacles obstacles) {
    for (Map.Entry<TestCase, Suite.Test> each : repair.leftOut) {
      Suite.Test run = each.getValue();
      obstacles.testLeftOut(covered(each.getKey()), run.result(), run.failure());
    }
    for (Map.Entry<TestCase, Messages.Result> each : oracle.stopped) {
      Messages.Result run = each.getValue();
      obstacles.testLeftOut(covered(each.getKey()), run, "the code " + run.detail());
    }
  }

  /** These steps need few runs, so they do not wait for spare time. */
  private Optional<List<TestCase>> ofProperties(Supplier<List<TestCase>> step) {
    return examples
        .filter(_ -> !goals.isGap() && !checks.cancelled())
        .flatMap(progress -> OptionalStep.get("the checks of properties", progress, step));
  }

  private Additions.Origin origin(List<Candidate> rows) {
    return new Additions.Origin(
        rows.stream().map(Candidate::sequence).toList(),
        rows.stream().flatMap(it -> Stream.ofNullable(replacing.get(it))).findFirst());
  }

  private List<TestCase> recordedAgain(
      ClassFitness fitness, RegressionOracle oracle, ChildJvm jvm) {
    List<TestCase> tests = new ArrayList<>();
    additions
        .again()
        .forEach(
            (name, inputs) -> {
              Candidate run = fitness.run(inputs).test();
              boolean fault = fitness.findings().isFault(run);
              if (fault || fitness.findings().isRegular(run)) {
                replacing.put(run, name);
                tests.add(oracle.assertions(TestCase.of(run, fault), jvm, true));
              }
            });
    return tests;
  }

  private List<TestCase> allowed(List<TestCase> tests) {
    return tests.stream().filter(it -> !additions.deleted().test(it.run().sequence())).toList();
  }

  private List<TestCase> strengthened(
      List<TestCase> plain,
      Map<Integer, Evaluation<Candidate>> archive,
      ClassSearch search,
      RegressionOracle oracle,
      Shrinker.Tools tools,
      ChildJvm jvm,
      Strengthening how,
      UnaryOperator<List<TestCase>> stable) {
    List<TestCase> regular = plain.stream().filter(each -> !each.fault()).toList();
    ClassMutants mutants = how.mutants().get();
    if (regular.isEmpty() || mutants.all().isEmpty()) {
      return plain;
    }
    List<TestCase> strong;
    try (MutantRunner runner = new MutantRunner(mutants, launcher)) {
      runner.start(how.budget());
      strong =
          new Strengthener(goals, search, oracle, tools, runner, jvm)
              .strengthen(
                  regular,
                  archive.values().stream().map(each -> each.test().sequence()).toList(),
                  goals.isGap() ? 0 : how.rounds());
    }
    if (goals.isGap()) {
      strong = withoutRedundant(strong);
    }
    if (!how.mayCover()) {
      strong = new ArrayList<>(strong);
      strong.removeAll(needed(strong, plain.stream().map(this::covered)));
    }
    if (!accessorTests) {
      List<TestCase> all = strong;
      strong =
          strong.stream()
              .filter(
                  it ->
                      plain.contains(it)
                          || !TellingTests.hasNoLogic(catalog, it)
                          || TellingTests.isOnlyCheckOfGetter(catalog, it, all))
              .toList();
    }
    return Stream.of(
            strong.stream().filter(plain::contains).toList(),
            stable.apply(strong.stream().filter(each -> !plain.contains(each)).toList()),
            plain.stream().filter(TestCase::fault).toList())
        .flatMap(List::stream)
        .toList();
  }

  /** Drops the tests that only kill mutants, which existing tests may do already. */
  private List<TestCase> withoutRedundant(List<TestCase> tests) {
    List<TestCase> kept = new ArrayList<>(tests);
    for (TestCase test : tests) {
      Stream<BitSet> others = kept.stream().filter(each -> !each.equals(test)).map(this::covered);
      if (needed(List.of(test), others).isEmpty() && kept.size() > 1) {
        kept.remove(test);
      }
    }
    return kept;
  }

  /**
   * A test that was replaced comes back if the suite loses one of its targets without it: because
   * the new test is not stable, or because it fails in the trial.
   */
  private Suite triedWithFallback(
      List<TestCase> tests, List<TestCase> others, Function<List<TestCase>, Suite> trial) {
    List<TestCase> kept = new ArrayList<>(tests);
    List<TestCase> replaced = new ArrayList<>(others);
    kept.addAll(needed(replaced, tests.stream().filter(each -> !each.fault()).map(this::covered)));
    replaced.removeAll(kept);
    Suite suite = trial.apply(kept);
    Stream<BitSet> confirmed =
        suite.tests().stream().filter(each -> !each.showsFault()).map(Suite.Test::covered);
    BitSet calls = new BitSet();
    calls.set(catalog.unit().goals().size(), goals.size());
    return kept.addAll(needed(replaced, Stream.concat(confirmed, Stream.of(calls))))
        ? trial.apply(kept)
        : suite;
  }

  /** The tests that cover a target which none of some sets has. */
  private List<TestCase> needed(List<TestCase> tests, Stream<BitSet> covered) {
    BitSet open = (BitSet) goals.targets().clone();
    covered.forEach(open::andNot);
    return tests.stream().filter(each -> covered(each).intersects(open)).toList();
  }

  private BitSet covered(TestCase test) {
    BitSet covered = goals.coveredBy(Objects.requireNonNull(test.run().result()));
    test.run()
        .sequence()
        .steps()
        .forEach(it -> goals.ofCall(it.operation()).ifPresent(covered::set));
    return covered;
  }
}
