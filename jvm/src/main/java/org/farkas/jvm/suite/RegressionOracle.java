package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.Snapshot;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.suite.TestCase.Check;
import org.jspecify.annotations.NullMarked;

/**
 * Adds assertions on what a test's calls return and change, and drops those that do not hold in
 * every run.
 */
@NullMarked
final class RegressionOracle {
  private static final int MAX_OBSERVERS = 4;
  private static final int REPEATS = 12;
  private static final long MAX_TICKS_TO_REPEAT = 20_000;

  /** What {@code Object.toString} prints. */
  private static final Pattern IDENTITY = Pattern.compile("@\\p{XDigit}{4,8}|\\$\\$Lambda|Fake\\d");

  private final Catalog catalog;
  private final Observers observers;
  private final long fuel;
  private final SortedSet<String> staticWrites = new TreeSet<>();

  RegressionOracle(Catalog catalog, long fuel) {
    this.catalog = catalog;
    this.observers = new Observers(catalog);
    this.fuel = fuel;
  }

  /** The static state that the tests change: see {@link Messages.Result}. */
  SortedSet<String> staticWrites() {
    return staticWrites;
  }

  private Messages.Result run(ChildJvm jvm, Sequence sequence, int regular) {
    return jvm.run(new Messages.Run(sequence.calls(), fuel, regular));
  }

  /** The test with assertions on what one run shows. */
  TestCase assertions(TestCase test, ChildJvm jvm) {
    return test.run().crashes() || test.run().thrown().isPresent() ? test : observe(test, jvm);
  }

  /**
   * The tests that end in the same way in further runs, without the assertions that fail in any.
   *
   * @param repeated whether to run quick tests often, to notice chance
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
                            Collections.nCopies(
                                runs.applyAsInt(test),
                                new Messages.Run(test.sequence().calls(), fuel, test.regular()))
                                .stream())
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

  private Optional<TestCase> confirmed(TestCase test, Messages.Result result) {
    Messages.Result first = Objects.requireNonNull(test.run().result());
    Candidate again = new Candidate(test.sequence(), result);
    if (result.end() != first.end()
        || result.completed() != test.regular() - (again.thrown().isPresent() ? 1 : 0)
        || !again
            .thrown()
            .map(Messages.Thrown::type)
            .equals(test.run().thrown().map(Messages.Thrown::type))) {
      return Optional.empty();
    }
    staticWrites.addAll(result.staticWrites());
    return Optional.of(
        test.with(
            test.sequence(),
            test.checks().stream()
                .filter(
                    each ->
                        each.expected()
                            .equals(
                                (each.atEnd() ? result.finalStates() : result.results())
                                    .get(each.step())))
                .toList()));
  }

  private TestCase observe(TestCase test, ChildJvm jvm) {
    Sequence plain = test.sequence();
    Step last = test.last();
    List<Step> objects =
        Stream.concat(
                Stream.of(last),
                last.uses().distinct().mapToObj(id -> plain.steps().get(plain.indexOf(id))))
            .toList();
    List<Step> all = observersOf(plain, objects);
    Messages.Result after = run(jvm, joined(plain, all), plain.size());
    if (after.end() != Messages.End.RETURNED) {
      return test;
    }
    List<Check> checks = ownChecks(plain, after);
    List<Step> onOlder =
        all.stream().filter(each -> each.uses().noneMatch(id -> id == last.id())).toList();
    List<Snapshot> before =
        onOlder.isEmpty()
            ? List.of()
            : run(jvm, joined(plain.prefix(plain.size() - 1), onOlder), plain.size() - 1).results();

    // Observers of what the call changed come first, then those of its result.
    Snapshot returned = after.results().get(plain.size() - 1);
    List<Step> changed = new ArrayList<>();
    List<Step> others = new ArrayList<>();
    for (Step each : all) {
      Snapshot value = after.results().get(plain.size() + all.indexOf(each));
      int earlier = plain.size() - 1 + onOlder.indexOf(each);
      if (!isTelling(value)
          || (!onOlder.contains(each) && returned.form() != Snapshot.Form.NOT_NULL)) {
        continue;
      }
      if (onOlder.contains(each) && earlier < before.size() && !before.get(earlier).equals(value)) {
        changed.add(each);
      } else if (!onOlder.contains(each) || last.type().raw() == void.class) {
        others.add(each);
      }
    }
    others.sort(
        Comparator.comparing(
            each -> isDefault(after.results().get(plain.size() + all.indexOf(each)))));
    boolean fresh = returned.form() == Snapshot.Form.NOT_NULL;
    List<Step> chosen =
        Stream.concat(
                changed.stream(),
                others.stream().limit(fresh ? MAX_OBSERVERS : changed.isEmpty() ? 2 : 0))
            .limit(MAX_OBSERVERS)
            .toList();
    Sequence observed =
        joined(plain, all).retaining(each -> plain.steps().contains(each) || chosen.contains(each));
    chosen.forEach(
        each ->
            checks.add(
                new Check(
                    observed.indexOf(each.id()),
                    after.results().get(plain.size() + all.indexOf(each)),
                    false)));
    return test.with(observed, checks);
  }

  /** Checks of the results of the calls under test, and of the arguments that they changed. */
  private List<Check> ownChecks(Sequence plain, Messages.Result run) {
    List<Check> checks = new ArrayList<>();
    for (int i = 0; i < plain.size(); i++) {
      Step step = plain.steps().get(i);
      Snapshot result = run.results().get(i);
      boolean last = i == plain.size() - 1;
      boolean call =
          step.operation().kind() == Messages.Kind.METHOD
              && step.type().raw() != void.class
              && !step.operation().name().equals("hashCode")
              && (last || catalog.isUnderTest(step.operation().owner()));
      if (call && (isTelling(result) || (last && result.form() != Snapshot.Form.LITERAL))) {
        checks.add(new Check(i, result, false));
      }
      boolean output =
          plain.steps().getLast().type().raw() == void.class
              && Appendable.class.isAssignableFrom(step.type().raw());
      if ((output || !run.finalStates().get(i).equals(result))
          && isTelling(run.finalStates().get(i))) {
        checks.add(new Check(i, run.finalStates().get(i), true));
      }
    }
    return checks;
  }

  private List<Step> observersOf(Sequence plain, List<Step> objects) {
    SequenceBuilder builder =
        new SequenceBuilder(
            catalog, new GuidedChoices(catalog, new SplittableRandom(0)), plain, plain.size());
    List<Step> shown = new ArrayList<>(objects);
    Step last = objects.getFirst();
    if (last.operation().hasReceiver() && !last.operation().parameters().isEmpty()) {
      observers
          .productOf(objects.get(1).type().raw())
          .flatMap(each -> builder.callOn(objects.get(1), each))
          .ifPresent(shown::add);
    }
    Stream<Step> calls =
        shown.stream()
            .filter(
                object ->
                    (!object.operation().hasElements()
                            && object.operation().kind() != Messages.Kind.FAKE)
                        || catalog.isUnderTest(object.type().raw()))
            .flatMap(
                object ->
                    observers.of(object.type().raw()).stream()
                        .filter(each -> each != last.operation() || object.id() == last.id())
                        .flatMap(each -> builder.callOn(object, each).stream()));
    return Stream.concat(shown.stream().skip(objects.size()), calls).toList();
  }

  private static Sequence joined(Sequence head, List<Step> tail) {
    return new Sequence(Stream.concat(head.steps().stream(), tail.stream()).toList());
  }

  private static boolean isTelling(Snapshot value) {
    return switch (value.form()) {
      case NONE, NOT_NULL, SAME -> false;
      case NULL, ENUM, SIZE -> true;
      case LITERAL, ELEMENTS, TEXT -> !IDENTITY.matcher(String.valueOf(value.value())).find();
    };
  }

  private static boolean isDefault(Snapshot value) {
    return String.valueOf(value.value()).matches("null|false|0|0\\.0|");
  }
}
