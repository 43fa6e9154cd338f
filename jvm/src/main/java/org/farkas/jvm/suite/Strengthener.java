package org.farkas.jvm.suite;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.mutants.MutantRunner;
import org.farkas.jvm.mutants.MutantSearch;
import org.farkas.jvm.mutants.TellingValues;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassFitness;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a suite kill more mutants: by telling values, by one more assertion, by a variation in the
 * place of a test, and at last by a further test.
 */
@NullMarked
final class Strengthener implements MutantSearch.Client {
  /** Choosing telling values may take one of this many parts of the budget. */
  private static final int VALUE_SHARE = 3;

  /** The counted work of choosing the assertions of a test. */
  private static final long NANOS_PER_ORACLE = 3_000_000;

  private final Catalog catalog;
  private final ClassSearch search;
  private final ClassFitness fitness;
  private final RegressionOracle oracle;
  private final Shrinker.Tools tools;
  private final ExtraObservers observers;
  private final MutantRunner runner;
  private final ChildJvm jvm;
  private final MeasuredSuite suite;
  private final long fuel;

  /**
   * Works on a runner that is started.
   *
   * @param jvm the one that the search used
   */
  Strengthener(
      Goals goals,
      ClassSearch search,
      RegressionOracle oracle,
      Shrinker.Tools tools,
      MutantRunner runner,
      ChildJvm jvm) {
    this.search = search;
    this.fitness = search.fitness();
    this.catalog = fitness.catalog();
    this.oracle = oracle;
    this.tools = tools;
    this.observers = new ExtraObservers(catalog, search.choices());
    this.runner = runner;
    this.jvm = jvm;
    this.fuel = 10 * fitness.fuel();
    this.suite = new MeasuredSuite(runner, goals, jvm, fuel);
  }

  /**
   * The stronger tests. Those that are new or changed have run only in this environment.
   *
   * @param tests without faults
   * @param candidates other tests of the search
   * @param rounds the most variations that are tried for a mutant
   */
  List<TestCase> strengthen(List<TestCase> tests, List<Sequence> candidates, int rounds) {
    Budget budget = runner.budget();
    fitness.chargeTo(budget);
    Budget values = budget.slice(budget.remainingMillis() / VALUE_SHARE);
    tests.forEach(each -> suite.entries().add(suite.measure(each)));
    for (int i = 0; i < tests.size(); i++) {
      suite.entries().set(i, withTellingValues(suite.entries().get(i), values));
    }
    suite.entries().forEach(each -> each.kills(survivors()));
    dropRepeatedChecks();
    log("with telling values");
    new MutantSearch(catalog, search.choices(), fitness.findings(), runner, this)
        .run(
            suite.entries().stream().map(each -> each.test.run().sequence()).toList(),
            candidates,
            rounds);
    List.copyOf(suite.entries()).stream().filter(this::isIdle).forEach(suite::removeIfRedundant);
    dropRepeatedChecks();
    suite.entries().replaceAll(this::withEmptyCollections);
    log("in the end");
    return suite.entries().stream().map(each -> each.test).toList();
  }

  /** A test loses the assertions that it repeats, if it kills its mutants without them. */
  private void dropRepeatedChecks() {
    RepeatedChecks repeated = new RepeatedChecks();
    suite
        .entries()
        .replaceAll(
            entry ->
                Optional.of(repeated.shortened(entry.test))
                    .filter(each -> !each.equals(entry.test) && !runner.budget().exhausted())
                    .map(suite::measure)
                    .filter(each -> each.kills(entry.killed).equals(entry.killed))
                    .orElse(entry));
  }

  /** A collection is emptied if the test then covers, expects and kills the same. */
  private MeasuredSuite.Entry withEmptyCollections(MeasuredSuite.Entry entry) {
    MeasuredSuite.Entry best = entry;
    for (Step step : entry.test.run().sequence().steps().reversed()) {
      Sequence test = best.test.run().sequence();
      if (!step.operation().hasElements()
          || step.arguments().isEmpty()
          || !test.steps().contains(step)
          || runner.budget().exhausted()) {
        continue;
      }
      Sequence empty =
          test.withPruned(step.withoutElements(0, step.arguments().size() / step.elementWidth()));
      if (fitness.run(empty).covered().equals(fitness.run(test).covered())) {
        best =
            asserted(empty)
                .filter(it -> expectations(it).equals(expectations(entry)))
                .filter(it -> includes(it.infected, entry.infected))
                .filter(it -> it.kills(entry.killed).equals(entry.killed))
                .orElse(best);
      }
    }
    return best;
  }

  private static List<Expected> expectations(MeasuredSuite.Entry entry) {
    return entry.test.checks().stream().map(Check::expected).toList();
  }

  /** Whether a test infects no mutant of its method, such as a getter's that expects null. */
  private boolean isIdle(MeasuredSuite.Entry entry) {
    Optional<MethodFacts> method = catalog.entryPoints().body(entry.test.last().operation());
    int[] own =
        suite.all().stream()
            .filter(each -> method.equals(Optional.of(runner.mutants().method(each))))
            .toArray();
    return own.length > 0
        && entry.test.run().thrown().isEmpty()
        && IntStream.of(own).noneMatch(entry.infected::get);
  }

  private void log(String when) {
    DebugLog.log(
        "%s, %d tests leave %d of %d mutants (%d runs, %d ms left)",
        when,
        suite.entries().size(),
        survivors().cardinality(),
        suite.all().cardinality(),
        runner.runs(),
        runner.budget().remainingMillis());
  }

  /**
   * The test keeps its path. It infects as many mutants as before, and those that no other test
   * does, so values at a boundary stay.
   */
  private MeasuredSuite.Entry withTellingValues(MeasuredSuite.Entry entry, Budget budget) {
    Sequence plain = entry.test.run().sequence();
    if (budget.exhausted()) {
      return entry;
    }
    Evaluation<Candidate> before = fitness.run(plain);
    BitSet infected = infected(plain);
    BitSet own = suite.onlyBy(entry, each -> each.infected);
    own.and(infected);
    Predicate<BitSet> suffices =
        other -> includes(other, own) && other.cardinality() >= infected.cardinality();
    Predicate<Sequence> works =
        other -> {
          if (budget.exhausted()) {
            return false;
          }
          Evaluation<Candidate> run = fitness.run(other);
          return run.test().sequence().size() == other.size()
              && run.covered().equals(before.covered())
              && run.test()
                  .thrown()
                  .map(Messages.Thrown::type)
                  .equals(before.test().thrown().map(Messages.Thrown::type))
              && isRegular(run)
              && suffices.test(infected(other));
        };
    Sequence filled =
        before.test().thrown().isPresent()
            ? plain
            : TellingValues.withReadProperties(catalog, plain, works);
    Sequence better =
        telling(filled.equals(plain) ? plain : tools.strings().improve(filled, works), works);
    return better.equals(plain)
        ? entry
        : asserted(better)
            .filter(each -> includes(each.covered, suite.onlyBy(entry, it -> it.covered)))
            .filter(each -> !each.test.assertsNothing())
            .orElse(entry);
  }

  private BitSet infected(Sequence test) {
    return MutantRunner.infected(
        runner.original(new Messages.Run(test.calls(), fuel, -1), suite.all()));
  }

  private static boolean includes(BitSet all, BitSet some) {
    return some.stream().allMatch(all::get);
  }

  /** A sequence as a test with assertions; empty if it faults or does not repeat. */
  private Optional<MeasuredSuite.Entry> asserted(Sequence sequence) {
    Evaluation<Candidate> run = fitness.run(sequence);
    runner.budget().spend(NANOS_PER_ORACLE);
    return isRegular(run)
        ? measured(oracle.assertions(TestCase.of(run.test(), false), jvm))
        : Optional.empty();
  }

  private boolean isRegular(Evaluation<Candidate> run) {
    return fitness.findings().isRegular(run.test());
  }

  private Optional<MeasuredSuite.Entry> measured(TestCase test) {
    return oracle.stable(List.of(test), jvm, false).stream().findFirst().map(suite::measure);
  }

  @Override
  public BitSet survivors() {
    return suite.survivors();
  }

  @Override
  public Messages.Run observed(Sequence test) {
    Sequence deep =
        suite.entries().stream()
            .map(each -> each.test)
            .filter(each -> each.last().operation().equals(test.steps().getLast().operation()))
            .max(
                Comparator.<TestCase, Boolean>comparing(each -> each.run().sequence().equals(test))
                    .thenComparingInt(each -> each.spare().sequence().size() - each.regular()))
            .map(each -> observers.appendedLike(test, each))
            .orElse(test);
    return new Messages.Run(
        observers.appendedTo(deep, test.size()).calls(), fitness.fuel(), test.size());
  }

  @Override
  public void offer(Sequence test, int mutant) {
    Optional<MeasuredSuite.Entry> known =
        suite.entries().stream()
            .filter(each -> each.test.run().sequence().equals(test))
            .findFirst();
    Optional<MeasuredSuite.Entry> replaced = known.or(() -> replaceable(test));
    known
        .or(() -> replaced.flatMap(_ -> tidied(test, mutant, replaced)))
        .flatMap(each -> killing(each, mutant))
        .or(() -> tidied(test, mutant, Optional.empty()).flatMap(each -> killing(each, mutant)))
        .filter(each -> !suite.entries().contains(each))
        .ifPresent(this::admit);
  }

  /** The test, with one more observer if it needs that to kill a mutant. */
  private Optional<MeasuredSuite.Entry> killing(MeasuredSuite.Entry entry, int mutant) {
    return !entry.test.assertsNothing() && entry.kills(mutant)
        ? Optional.of(entry)
        : withObserver(entry, mutant);
  }

  private Optional<MeasuredSuite.Entry> withObserver(MeasuredSuite.Entry entry, int mutant) {
    Optional<MeasuredSuite.Entry> stronger =
        ExtraObservers.showing(entry.test, mutant, runner, fuel).stream()
            .flatMap(each -> measured(each).stream())
            .filter(each -> each.kills(mutant))
            .findFirst();
    stronger.ifPresent(each -> each.inherit(entry));
    return stronger;
  }

  /** The test takes the place of those that it makes redundant. */
  private void admit(MeasuredSuite.Entry entry) {
    List<MeasuredSuite.Entry> rivals = rivals(entry.test.run().sequence());
    suite.add(entry);
    rivals.forEach(suite::removeIfRedundant);
  }

  /** The tests whose method a sequence calls. */
  private List<MeasuredSuite.Entry> rivals(Sequence test) {
    return suite.entries().stream()
        .filter(
            each ->
                test.steps().stream()
                    .anyMatch(step -> step.operation().equals(each.test.last().operation())))
        .toList();
  }

  /** A test of the same method whose place a sequence may be able to take. */
  private Optional<MeasuredSuite.Entry> replaceable(Sequence test) {
    BitSet covered = fitness.run(test).covered();
    BitSet infected = MutantRunner.infected(runner.original(observed(test), suite.all()));
    return suite.entries().stream()
        .filter(each -> each.test.last().operation().equals(test.steps().getLast().operation()))
        .filter(each -> includes(covered, suite.onlyBy(each, it -> it.covered)))
        .filter(each -> includes(infected, suite.onlyBy(each, it -> it.killed)))
        .findFirst();
  }

  /**
   * A short and readable test that still shows the mutant; empty if the difference does not repeat.
   *
   * @param replaced a test whose own goals and kills it must keep
   */
  private Optional<MeasuredSuite.Entry> tidied(
      Sequence test, int mutant, Optional<MeasuredSuite.Entry> replaced) {
    Evaluation<Candidate> start = fitness.run(test);
    BitSet goals =
        replaced.map(each -> suite.onlyBy(each, it -> it.covered)).orElseGet(BitSet::new);
    BitSet kills = replaced.map(each -> suite.onlyBy(each, it -> it.killed)).orElseGet(BitSet::new);
    kills.set(mutant);
    Predicate<Evaluation<Candidate>> acceptable =
        run ->
            isRegular(run)
                && includes(run.covered(), goals)
                && (run.test().thrown().isEmpty() || start.test().thrown().isPresent())
                && shows(run.test().sequence(), mutant, kills);
    if (!acceptable.test(start)) {
      return Optional.empty();
    }
    Predicate<Sequence> works =
        other -> {
          Evaluation<Candidate> run = fitness.run(other);
          return run.test().sequence().size() == other.size() && acceptable.test(run);
        };
    Sequence small = Shrinker.shrink(tools, runner.budget(), start, acceptable).test().sequence();
    return Optional.of(small)
        .filter(_ -> !runner.budget().exhausted())
        .flatMap(_ -> asserted(telling(small, works)));
  }

  private Sequence telling(Sequence test, Predicate<Sequence> works) {
    Sequence better = TellingValues.improve(catalog, search.choices(), test, works);
    return better.equals(test) ? test : tools.strings().improve(better, works);
  }

  /** Whether a test infects some mutants, and behaves differently on one of them. */
  private boolean shows(Sequence test, int mutant, BitSet infected) {
    Messages.Run request = observed(test);
    Messages.Result original = runner.original(request, infected);
    return includes(MutantRunner.infected(original), infected)
        && runner.differences(List.of(new MutantRunner.Attempt(request, original, mutant))).get(0);
  }
}
