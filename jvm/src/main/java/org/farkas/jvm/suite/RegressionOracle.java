package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.agent.Variation;
import org.farkas.jvm.oracle.Accidents;
import org.farkas.jvm.oracle.AssertedCalls;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.oracle.Observation;
import org.farkas.jvm.oracle.PlainInputs;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.source.ValueSource;
import org.jspecify.annotations.NullMarked;

/**
 * Adds assertions on what a test's calls return and change, and drops those that do not hold in
 * every run.
 */
@NullMarked
final class RegressionOracle {
  private static final int REPEATS = 12;
  private static final long MAX_TICKS_TO_REPEAT = 20_000;

  /** Before this release, {@code Double.toString} gave some large numbers other digits. */
  private static final int SHORTEST_DIGITS_RELEASE = 19;

  private static final Set<Messages.Snapshot.Form> ATOMS =
      Set.of(Messages.Snapshot.Form.LITERAL, Messages.Snapshot.Form.TEXT);

  private static final Pattern SCIENTIFIC = Pattern.compile("\\d\\.\\d+E-?\\d");

  /** The tests that are left out because a repetition was stopped, with that run. */
  final List<Map.Entry<TestCase, Messages.Result>> stopped = new ArrayList<>();

  private final Catalog catalog;
  private final Accidents accidents;
  private final Observation observation;
  private final long fuel;
  private final OptionalInt missingJdk;
  private final SortedSet<String> staticWrites = new TreeSet<>();

  /**
   * With {@code allCalls}, the tests assert every call of a fake.
   *
   * @param missingJdk the release of a JDK on which the tests must pass, but cannot be tried
   */
  RegressionOracle(Catalog catalog, long fuel, boolean allCalls, OptionalInt missingJdk) {
    this.missingJdk = missingJdk;
    this.catalog = catalog;
    this.accidents = new Accidents(catalog);
    ValueSource values = new ValueSource(catalog, new TypeNames(catalog), _ -> "earlier");
    this.observation =
        new Observation(
            catalog,
            accidents,
            new AssertedCalls(catalog.unit(), allCalls),
            each -> values.of(each).isPresent());
    this.fuel = fuel;
  }

  /** The static state that the tests change: see {@link Messages.Result}. */
  SortedSet<String> staticWrites() {
    return staticWrites;
  }

  /** The test with plain inputs, and with assertions on what its runs show. */
  TestCase assertions(TestCase found, ChildJvm jvm) {
    return assertions(found, jvm, false);
  }

  TestCase assertions(TestCase found, ChildJvm jvm, boolean keepsInputs) {
    if (found.run().crashes()) {
      return found;
    }
    Observation.Runs runs =
        (sequence, regular) -> undisturbed(new Messages.Run(sequence.calls(), fuel, regular), jvm);
    // A null argument would lower the rank of a finding.
    TestCase test =
        found.fault() || keepsInputs
            ? found
            : TestCase.of(new PlainInputs(catalog, runs).of(found.run()), false);
    Sequence plain = test.sequence();
    int last = plain.size() - 1;
    Messages.Result setUp =
        last == 0
            ? Messages.Result.lost(Messages.End.RETURNED, "")
            : runs.run(plain.prefix(last), last);
    Optional<Messages.Thrown> thrown = test.run().thrown();
    if (thrown.isPresent() && test.fault()) {
      return test;
    }
    TestCase observed = test.with(observation.of(plain, setUp, runs));
    List<Check> checks = new ArrayList<>(observed.checks());
    if (thrown.isPresent() && accidents.isOwnMessage(thrown.get(), plain)) {
      Expected message = new Expected.Literal(thrown.get().message(), 0);
      checks.add(new Check(last, message, Check.Moment.MESSAGE, false));
    }
    return observed.with(observed.sequence(), checks);
  }

  /** A thread that an earlier run has left may stop a run, which would cost the test its checks. */
  private static Messages.Result undisturbed(Messages.Run request, ChildJvm jvm) {
    Messages.Result first = jvm.run(request);
    return first.detail().equals(StopReasons.THREAD) ? jvm.run(request) : first;
  }

  /**
   * The tests that end in the same way in further runs, without the assertions that fail in any.
   *
   * @param repeated whether to run quick tests often, to notice identity hash codes and leftover
   *     state
   */
  List<TestCase> stable(List<TestCase> tests, ChildJvm jvm, boolean repeated) {
    ToIntFunction<TestCase> runs =
        test ->
            test.run().crashes()
                ? 0
                : repeated
                        && Objects.requireNonNull(test.run().result()).ticks() < MAX_TICKS_TO_REPEAT
                    ? REPEATS
                    : 1;
    Iterator<Messages.Result> results =
        jvm.runAll(
                tests.stream()
                    .flatMap(
                        test ->
                            Collections.nCopies(runs.applyAsInt(test), test.request(fuel)).stream())
                    .toList())
            .iterator();
    List<TestCase> kept = new ArrayList<>();
    for (TestCase test : tests) {
      Optional<TestCase> stable = Optional.of(test);
      for (int i = runs.applyAsInt(test); i > 0; i--) {
        Messages.Result result = results.next();
        stable = stable.flatMap(each -> confirmed(each, result));
      }
      stable.ifPresent(kept::add);
    }
    return kept;
  }

  /**
   * The tests that end in the same way whatever they read of the clock, the defaults and the random
   * sources, without the assertions that depend on these.
   */
  List<TestCase> invariant(List<TestCase> tests, ChildJvm jvm, Budget budget) {
    return tests.stream()
        .flatMap(
            test ->
                test.run().crashes()
                    ? Stream.of(test)
                    : invariant(test, varied(test, jvm, budget)).stream())
        .toList();
  }

  /** After a guard has stopped an initialiser, the next test must meet that initialiser too. */
  private Variation.Outcome varied(TestCase test, ChildJvm jvm, Budget budget) {
    Variation.Outcome outcome = jvm.vary(test.request(fuel), budget);
    if (outcome.results().getFirst().end() == Messages.End.STOPPED) {
      jvm.reload();
    }
    return outcome;
  }

  private Optional<TestCase> invariant(TestCase test, Variation.Outcome outcome) {
    BitSet doubtful = (BitSet) outcome.unsteady().clone();
    missingJdk.ifPresent(_ -> doubtful.or(outcome.jdkDependent()));
    List<Check> checks =
        test.checks().stream()
            .filter(each -> !needs(test, each, doubtful))
            .filter(each -> !isPartOfVaryingValue(test, each.step(), outcome.results()))
            .filter(each -> !mayDifferOnMissingJdk(each, outcome.jdkDependentStatics()))
            .toList();
    Optional<TestCase> kept = Optional.of(test.with(test.sequence(), checks));
    for (Messages.Result result : outcome.results()) {
      kept = kept.flatMap(each -> confirmed(each, result));
    }
    if (outcome.results().size() > 1) {
      DebugLog.log(
          "a test of %s reads its surroundings; after %d runs %s",
          test.last().operation(),
          outcome.results().size(),
          kept.map(each -> each.checks().size() + " of " + test.checks().size() + " checks hold")
              .orElse("it is left out"));
    }
    return kept;
  }

  /** Whether a check needs one of some parts of a run: see {@link Variation.Outcome}. */
  private static boolean needs(TestCase test, Check check, BitSet parts) {
    Sequence sequence = test.sequence();
    return parts.get(0)
        || test.neededBy(check).stream()
            .mapToInt(each -> sequence.indexOf(each.id()) - test.regular() + 1)
            .anyMatch(part -> part > 0 && parts.get(part));
  }

  /**
   * Whether an observer looks into a time or a text that varies, as the century of a time stamp
   * does. A snapshot does not show a time of Joda-Time, so that is taken to vary.
   */
  private static boolean isPartOfVaryingValue(
      TestCase test, int observer, List<Messages.Result> runs) {
    Sequence sequence = test.sequence();
    if (runs.size() == 1 || observer < test.regular()) {
      return false;
    }
    return sequence
        .steps()
        .get(observer)
        .uses()
        .map(sequence::indexOf)
        .anyMatch(
            index ->
                sequence.steps().get(index).type().raw().getPackageName().equals("org.joda.time")
                    || runs.stream()
                            .filter(test::endsAlike)
                            .map(each -> each.results().get(index))
                            .filter(each -> ATOMS.contains(each.form()))
                            .distinct()
                            .count()
                        > 1
                    || isPartOfVaryingValue(test, index, runs));
  }

  private boolean mayDifferOnMissingJdk(Check check, boolean anyText) {
    return missingJdk.isPresent()
        && check
            .expected()
            .all()
            .anyMatch(
                each ->
                    each instanceof Expected.Literal(String text, double _)
                        && (anyText
                            || (missingJdk.getAsInt() < SHORTEST_DIGITS_RELEASE
                                && SCIENTIFIC.matcher(text).find())));
  }

  private Optional<TestCase> confirmed(TestCase test, Messages.Result result) {
    if (!test.endsAlike(result)) {
      if (result.end() == Messages.End.STOPPED) {
        stopped.add(Map.entry(test, result));
      }
      return Optional.empty();
    }
    staticWrites.addAll(result.staticWrites());
    return Optional.of(
        test.with(
            test.sequence(),
            test.checks().stream()
                .flatMap(
                    each ->
                        observation
                            .confirmed(each, test.sequence(), test.regular(), result)
                            .stream())
                .toList()));
  }
}
