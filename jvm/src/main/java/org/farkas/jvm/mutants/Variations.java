package org.farkas.jvm.mutants;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.generate.Mutator;
import org.farkas.jvm.generate.Numbers;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.sequence.ArgumentPlace;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Changes a test at random, so that it may infect a mutant or show its effect. */
@NullMarked
final class Variations {
  private static final int MAX_TEXT_LENGTH = 100;

  private final Catalog catalog;
  private final GuidedChoices choices;
  private final RandomGenerator random;
  private final Mutator mutator;
  private final Map<MethodFacts, List<Operation>> readers = new HashMap<>();

  Variations(Catalog catalog, GuidedChoices choices) {
    this.catalog = catalog;
    this.choices = choices;
    this.random = choices.random();
    this.mutator = new Mutator(catalog, choices);
  }

  /**
   * The same calls with another value.
   *
   * @param closest how near the test comes to infecting the mutant
   */
  Sequence ofValues(Sequence test, Messages.Comparison closest) {
    List<ArgumentPlace> places = ArgumentPlace.ofLiterals(test);
    if (places.isEmpty()) {
      return test;
    }
    ArgumentPlace place =
        choices.weighted(
            places,
            each ->
                isOperand(each.literal(test), closest)
                    ? 6
                    : each.step() == test.size() - 1 ? 2 : 1);
    Object value =
        closest.left() instanceof Number left
                && closest.right() instanceof Number right
                && choices.chance(0.8)
            ? towards(place.literal(test), left, right)
            : other(place.literal(test));
    return place.with(test, value);
  }

  /** Any change: of values, of arguments, or of the calls. */
  Sequence ofCalls(Sequence test, MethodFacts method, Messages.Comparison closest) {
    int roll = random.nextInt(100);
    if (roll < 25) {
      return ofValues(test, closest);
    }
    if (roll < 35) {
      return mutator.create(method);
    }
    Optional<Sequence> twins = roll < 50 ? withTwin(test) : Optional.empty();
    if (twins.isPresent()) {
      return random.nextBoolean() ? twins.get() : ofValues(twins.get(), closest);
    }
    if (roll < (closest.distance() == 0 ? 65 : 35)) {
      Sequence longer = observed(test, method);
      return choices.chance(0.25) ? observed(longer, method) : longer;
    }
    // The mutator takes the edge for that of an operation that can fail.
    return mutator.mutate(
        test,
        method,
        new Messages.Comparison(-1, closest.distance(), closest.left(), closest.right()));
  }

  /**
   * The test with a copy of the receiver as the argument of its last call, if that takes one. A
   * comparison shows a mistake in one field only if the other fields are equal.
   */
  private Optional<Sequence> withTwin(Sequence test) {
    Step last = test.steps().getLast();
    if (!last.operation().hasReceiver()
        || last.arguments().size() != 2
        || !(last.arguments().getFirst() instanceof Value.Reference receiver)
        || !test.step(receiver).type().fits(last.parameters().getLast())) {
      return Optional.empty();
    }
    Sequence creation =
        test.prefix(test.size() - 1)
            .retaining(
                each ->
                    each.result().equals(receiver)
                        || (each.operation().hasReceiver()
                            && each.arguments().getFirst().equals(receiver)));
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, creation, creation.size());
    // Parts such as identifiers may be equal only to themselves, so the copy may share them.
    boolean shares = random.nextBoolean();
    int skipped = shares ? creation.indexOf(receiver.step()) : 0;
    Map<Integer, Step> copies =
        builder.append(new Sequence(creation.steps().subList(skipped, creation.size())));
    Value twin = Objects.requireNonNull(copies.get(receiver.step())).result();
    builder.insert(last.operation(), last.type(), last.parameters(), List.of(receiver, twin));
    return Optional.of(builder.sequence());
  }

  private static boolean isOperand(Object value, Messages.Comparison comparison) {
    double own =
        value instanceof String text
            ? text.length()
            : Numbers.of(value).map(Number::doubleValue).orElse(Double.NaN);
    return Stream.of(comparison.left(), comparison.right())
        .anyMatch(each -> each instanceof Number operand && operand.doubleValue() == own);
  }

  /** A value that makes the operands equal, if one of them is the value, its length or a letter. */
  private Object towards(Object value, Number left, Number right) {
    boolean swap =
        isOperand(value, new Messages.Comparison(0, 0, right, right))
            || (!isOperand(value, new Messages.Comparison(0, 0, left, left))
                && choices.chance(0.4));
    Number from = swap ? right : left;
    Number to = swap ? left : right;
    long gap = to.longValue() - from.longValue();
    return switch (value) {
      case String text
          when from.longValue() >= ' '
              && text.indexOf(from.intValue()) >= 0
              && random.nextBoolean() ->
          text.replace((char) from.intValue(), (char) to.intValue());
      case String text
          when gap > -MAX_TEXT_LENGTH && gap < MAX_TEXT_LENGTH && text.length() + gap >= 0 ->
          (text.isEmpty() ? "a" : text)
              .repeat(1 + (int) Math.abs(gap))
              .substring(0, text.length() + (int) gap);
      case Character letter -> (char) (letter + gap);
      case Number number when from.doubleValue() == number.doubleValue() ->
          Numbers.as(value.getClass(), to);
      case Number number when value instanceof Double || value instanceof Float ->
          Numbers.as(
              value.getClass(), number.doubleValue() + to.doubleValue() - from.doubleValue());
      case Number number -> Numbers.as(value.getClass(), number.longValue() + gap);
      default -> other(value);
    };
  }

  private Object other(Object value) {
    if (value instanceof Boolean flag) {
      return !flag;
    }
    if (value instanceof Number number && random.nextBoolean()) {
      int step = choices.any(List.of(-2, -1, 1, 2, 3, 10));
      return Numbers.as(
          value.getClass(), choices.chance(0.2) ? -number.longValue() : number.longValue() + step);
    }
    Object other = choices.literal(value.getClass());
    return value instanceof String text && random.nextBoolean()
        ? random.nextBoolean() ? text + other : other + text
        : other;
  }

  /** The test with one more call on its objects, which mostly repeats the test's values. */
  private Sequence observed(Sequence test, MethodFacts method) {
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, test.size());
    List<Operation> calls =
        (choices.chance(0.7)
                ? readers.computeIfAbsent(method, this::readersOf)
                : catalog.entryPoints().all())
            .stream()
                .filter(each -> each.kind() == Messages.Kind.METHOD)
                .filter(each -> !each.hasReceiver() || !builder.instancesOf(each.owner()).isEmpty())
                .toList();
    if (calls.isEmpty() || builder.call(choices.any(calls), true).isEmpty()) {
      return test;
    }
    Sequence longer = builder.sequence();
    for (ArgumentPlace place : ArgumentPlace.ofLiterals(longer)) {
      Class<?> type = place.literal(longer).getClass();
      List<ArgumentPlace> alike =
          ArgumentPlace.ofLiterals(test).stream()
              .filter(each -> each.literal(test).getClass() == type)
              .toList();
      if (place.step() >= test.size() && !alike.isEmpty() && choices.chance(0.6)) {
        longer = place.with(longer, choices.any(alike).literal(test));
      }
    }
    return longer;
  }

  /** The accessible methods that read a field which the method or its callees change. */
  private List<Operation> readersOf(MethodFacts method) {
    EntryPoints entries = catalog.entryPoints();
    Set<String> changed =
        entries.reachedFrom(method).stream()
            .flatMap(each -> each.modified().stream())
            .collect(Collectors.toSet());
    List<Operation> found =
        entries.all().stream()
            .filter(
                each ->
                    entries.reachedBy(each).stream()
                        .anyMatch(callee -> !Collections.disjoint(callee.read(), changed)))
            .toList();
    return found.isEmpty() ? entries.all() : found;
  }
}
