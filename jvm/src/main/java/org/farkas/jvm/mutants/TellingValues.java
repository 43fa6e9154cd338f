package org.farkas.jvm.mutants;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.Choices;
import org.farkas.jvm.generate.Numbers;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.sequence.ArgumentPlace;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Settables;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Usage;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the values that hide mistakes. Zero, one, null, empty collections and equal neighbours
 * become small distinct numbers, objects, and collections whose elements differ.
 */
@NullMarked
public final class TellingValues {
  /** Odd primes, so that different operators give different results. */
  private static final List<Integer> NUMBERS =
      List.of(3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47, 53, 59, 61, 67, 71, 73);

  private static final String LETTERS = "abcdefghijklmnopqrst";
  private static final int ELEMENTS = 3;
  private static final int MAX_RELATED = 4;
  private static final int MAX_NEW_STEPS = 2;
  private static final int OBJECT_ATTEMPTS = 3;

  private final Catalog catalog;
  private final Choices choices;
  private final Predicate<Sequence> works;
  private Sequence best;

  private TellingValues(
      Catalog catalog, Choices choices, Sequence test, Predicate<Sequence> works) {
    this.catalog = catalog;
    this.choices = choices;
    this.best = test;
    this.works = works;
  }

  /**
   * The test with as many telling values as possible.
   *
   * @param works whether a changed test still does its job; each accepted change is kept
   */
  public static Sequence improve(
      Catalog catalog, Choices choices, Sequence test, Predicate<Sequence> works) {
    TellingValues values = new TellingValues(catalog, choices, test, works);
    Sequence atOnce = test;
    for (ArgumentPlace each : ArgumentPlace.all(test)) {
      if (hidesMistakes(test, each.step(), each.position())) {
        atOnce = withUnused(atOnce, each.step(), each.position());
      }
    }
    var _ = atOnce.equals(test) || values.attempt(atOnce);
    for (Step step : test.steps()) {
      if (JdkTypes.texts(step.operation().owner()).isEmpty()) {
        values.improve(step.id());
      }
    }
    values.replaceRelatedZeros();
    return values.best;
  }

  /**
   * Two zeros that cannot change alone often meet at a boundary. One gets a number, and the other
   * its sum, difference or product with a third number of the test.
   */
  private void replaceRelatedZeros() {
    Sequence test = best;
    List<ArgumentPlace> numbers =
        ArgumentPlace.ofLiterals(test).stream()
            .filter(it -> it.literal(test) instanceof Number)
            .toList();
    List<ArgumentPlace> zeros = numbers.stream().filter(it -> numberAt(it, test) == 0).toList();
    if (zeros.size() != 2) {
      return;
    }
    double first = NUMBERS.get(2);
    DoubleStream related =
        numbers.stream()
            .mapToDouble(it -> numberAt(it, test))
            .limit(MAX_RELATED)
            .flatMap(it -> DoubleStream.of(first * it, first + it, first - it));
    var _ =
        related
            .filter(it -> it != 0)
            .distinct()
            .boxed()
            .flatMap(it -> Stream.of(List.of(first, it), List.of(it, first)))
            .map(it -> with(with(test, zeros.get(0), it.get(0)), zeros.get(1), it.get(1)))
            .anyMatch(this::attempt);
  }

  private static double numberAt(ArgumentPlace place, Sequence test) {
    return ((Number) place.literal(test)).doubleValue();
  }

  private static Sequence with(Sequence test, ArgumentPlace place, double number) {
    return place.with(test, Numbers.as(place.literal(test).getClass(), number));
  }

  /**
   * The test with values for the unset properties whose getters its last call may call, also
   * through helpers. Code that copies or passes on a null or a zero could as well leave it out.
   */
  public static Sequence withReadProperties(
      Catalog catalog, Sequence test, Predicate<Sequence> works) {
    Optional<Usage> usage =
        catalog.entryPoints().body(test.steps().getLast().operation()).map(catalog::usageAround);
    Sequence best = test;
    for (int index = 0; index < test.size() - 1; index++) {
      Class<?> type = test.steps().get(index).type().raw();
      if (!Settables.takesParts(test.steps().get(index).operation())
          || test.steps().get(index).isFake()) {
        continue;
      }
      for (Part part : catalog.settables().propertiesOf(type)) {
        Step step = best.steps().get(index);
        boolean read =
            catalog.operations().of(type).stream()
                .filter(each -> each.name().equalsIgnoreCase("get" + part.property()))
                .anyMatch(
                    each ->
                        each.member() instanceof Method getter
                            && usage.filter(it -> it.calls(type, getter)).isPresent());
        if (read && JdkTypes.isAtomic(part.propertyType()) && !step.parts().contains(part)) {
          Value value = unused(JdkTypes.boxed(part.propertyType()), false, best);
          Sequence other =
              best.with(
                  index,
                  step.withPart(
                      step.parts().size(), part, JavaType.of(part.propertyType()), value));
          best = !value.equals(Value.NULL) && works.test(other) ? other : best;
        }
      }
    }
    return best;
  }

  private boolean attempt(Sequence other) {
    boolean accepted = works.test(other);
    best = accepted ? other : best;
    return accepted;
  }

  private void improve(int id) {
    for (int position = 0; position < best.step(id).arguments().size(); position++) {
      Value argument = best.step(id).arguments().get(position);
      if (argument.equals(Value.NULL)
          || (argument instanceof Value.Reference
              && best.step(id).arguments().indexOf(argument) < position)) {
        replaceObject(id, position);
      } else if (argument instanceof Value.Literal(Object value)
          && hidesMistakes(best, best.indexOf(id), position)) {
        replaceLiteral(id, position, value);
      }
    }
    if (best.step(id).operation().hasElements()) {
      grow(best.step(id));
    }
  }

  /** Strings that are equal in different calls are left alone, because they are often keys. */
  private static boolean hidesMistakes(Sequence test, int index, int position) {
    Step step = test.steps().get(index);
    if (!(step.arguments().get(position) instanceof Value.Literal(Object value)) || value == null) {
      return false;
    }
    return value.equals("")
        || step.arguments().indexOf(new Value.Literal(value)) < position
        || (value instanceof Number number
            && (number.doubleValue() == 0
                || Math.abs(number.doubleValue()) == 1
                || test.prefix(index).passes(new Value.Literal(value))));
  }

  /** The test with a new value in the place of a literal, if there is one. */
  private static Sequence withUnused(Sequence test, int index, int position) {
    Step step = test.steps().get(index);
    Value other =
        step.arguments().get(position) instanceof Value.Literal(Object value)
                && value != null
                && JdkTypes.texts(step.operation().owner()).isEmpty()
            ? unused(
                value.getClass(), value instanceof Number number && number.doubleValue() < 0, test)
            : Value.NULL;
    return other.equals(Value.NULL) ? test : test.with(index, step.with(position, other));
  }

  /** Equal values in later calls, such as a key, are replaced too if the test needs them equal. */
  private void replaceLiteral(int id, int position, Object value) {
    Value old = new Value.Literal(value);
    for (boolean negative :
        value instanceof Number number && number.doubleValue() <= 0
            ? List.of(false, true)
            : List.of(false)) {
      Value other = unused(value.getClass(), negative, best);
      Sequence alone = best.with(best.indexOf(id), best.step(id).with(position, other));
      Sequence together =
          new Sequence(
              alone.steps().stream()
                  .map(
                      each ->
                          best.indexOf(each.id()) <= best.indexOf(id)
                                  || !each.arguments().contains(old)
                              ? each
                              : each.with(each.arguments().indexOf(old), other))
                  .toList());
      if (!other.equals(Value.NULL)
          && (attempt(alone) || (!together.equals(alone) && attempt(together)))) {
        return;
      }
    }
  }

  /** A literal that the test does not have yet; null if there is none. */
  private static Value unused(Class<?> type, boolean negative, Sequence test) {
    Set<String> used =
        test.steps().stream()
            .flatMap(step -> step.arguments().stream())
            .map(
                each ->
                    each instanceof Value.Literal(Object value)
                        ? String.valueOf(value).replaceAll("^-|\\..*", "")
                        : "")
            .collect(Collectors.toSet());
    return IntStream.range(0, type == Boolean.class ? 0 : NUMBERS.size())
        .mapToObj(i -> literal(type, i, negative ? -1 : 1))
        .filter(each -> !used.contains(each.toString().replaceAll("^-|\\..*", "")))
        .findFirst()
        .<Value>map(Value.Literal::new)
        .orElse(Value.NULL);
  }

  private static Object literal(Class<?> type, int index, int sign) {
    if (type == String.class) {
      return LETTERS.substring(index, index + 1).repeat(2) + "c";
    }
    // A cast to an integer type drops the half.
    return type == Character.class
        ? (Object) LETTERS.charAt(index)
        : Numbers.as(type, sign * (NUMBERS.get(index) + 0.5));
  }

  private void replaceObject(int id, int position) {
    Step step = best.step(id);
    // A library's object in the set-up is costly to read; a mutant that needs one gets it later.
    if (!step.equals(best.steps().getLast())
        && step.operation().kind() == Messages.Kind.CONSTRUCTOR
        && catalog.isOfLibrary(step.parameters().get(position).raw())) {
      return;
    }
    for (int i = 0; i < OBJECT_ATTEMPTS; i++) {
      SequenceBuilder builder = new SequenceBuilder(catalog, choices, best, best.indexOf(id));
      Value object = builder.argument(step, position, i); // deeper objects are smaller
      Sequence other = builder.replacingNext(step.with(position, object));
      if (!object.equals(Value.NULL)
          && !step.arguments().contains(object)
          && isSmall(other)
          && attempt(tidied(other))) {
        return;
      }
    }
  }

  /** Adds elements to an array or a container that has fewer than two. */
  private void grow(Step step) {
    int width = step.elementWidth();
    List<JavaType> parts =
        !step.parameters().isEmpty()
            ? step.parameters().subList(0, width)
            : step.type() instanceof JavaType.ArrayOf array
                ? List.of(array.element())
                : step.type().arguments().stream().map(JavaType::bound).toList();
    if (step.arguments().size() > width || parts.size() != width) {
      return;
    }
    for (int size = ELEMENTS; size > 1; size--) {
      SequenceBuilder builder =
          new SequenceBuilder(catalog, choices, best, best.indexOf(step.id()));
      List<JavaType> types = new ArrayList<>(step.parameters());
      List<Value> values = new ArrayList<>(step.arguments());
      while (values.size() < size * width) {
        JavaType type = parts.get(values.size() % width);
        types.add(type);
        values.add(
            values.size() >= width
                    && values.get(values.size() - width) instanceof Value.Literal(Object like)
                    && like != null
                ? new Value.Literal(like)
                : builder.argument(step.operation(), -1, type, 1));
      }
      Sequence other =
          builder.replacingNext(new Step(step.id(), step.operation(), step.type(), types, values));
      boolean distinct =
          values.stream()
              .filter(each -> each instanceof Value.Reference || each.equals(Value.NULL))
              .allMatch(each -> values.indexOf(each) == values.lastIndexOf(each));
      if (distinct && isSmall(other) && attempt(tidied(other))) {
        return;
      }
    }
  }

  private boolean isSmall(Sequence other) {
    return other.size() <= best.size() + MAX_NEW_STEPS
        && other.steps().stream()
            .filter(each -> !best.steps().contains(each))
            .allMatch(
                each ->
                    each.operation().writtenMethods() <= 1
                        && each.parts().size() <= ELEMENTS
                        && !catalog.fakesData(each.operation())
                        && !(each.operation().hasReceiver()
                            && each.operation().name().startsWith("get"))
                        && (!each.operation().hasElements()
                            || each.arguments().size() <= 2 * ELEMENTS));
  }

  /** The sequence with telling literals in all places that {@link #best} does not have. */
  private Sequence tidied(Sequence other) {
    Sequence tidy = other;
    for (int index = 0; index < other.size(); index++) {
      Step step = other.steps().get(index);
      List<Value> before =
          best.steps().stream()
              .filter(each -> each.id() == step.id())
              .findFirst()
              .map(Step::arguments)
              .orElse(List.of());
      for (int position = 0; position < step.arguments().size(); position++) {
        if (position >= before.size() || before.get(position).equals(Value.NULL)) {
          tidy = withUnused(tidy, index, position);
        }
      }
    }
    return tidy;
  }
}
