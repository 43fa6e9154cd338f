package org.farkas.rows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Changes one thing in a row: a value, a token of a text, or a call. */
@NullMarked
final class Variations {
  private static final int TRIES = 8;
  private static final int ITEMS = 8;
  private static final int[] REPETITIONS = {2, 3, 5, 9, 17, 40};
  private static final double[] REALS = {0, 1, -1, 0.5, 2.5, -3.25, 10, 90, 100, 1000};
  private static final long[] CAPACITIES = {1, 2, 3, 4, 8, 16, 64, 256};

  private final List<Signature> signatures;
  private final Templates templates;
  private final List<List<Step>> donors;
  private final TextVariations texts;
  private final SplittableRandom random;

  /** By operation and position, the data that the rows have there. */
  private final Map<Place, List<String>> knownData = new HashMap<>();

  Variations(RowCosts costs, Templates templates, SplittableRandom random) {
    this.signatures = costs.signatures();
    this.templates = templates;
    this.donors = templates.all();
    this.texts = new TextVariations(costs.vocabulary(), random);
    this.random = random;
  }

  /** Later variations take texts from these rows. */
  void learn(List<Row> rows) {
    knownData.clear();
    for (Step step : rows.stream().flatMap(it -> it.calls().stream()).toList()) {
      for (int i = 0; i < step.arguments().size(); i++) {
        if (parameter(step, i).isData(step.arguments().get(i))) {
          knownData
              .computeIfAbsent(new Place(step.operation(), i), _ -> new ArrayList<>())
              .add(step.arguments().get(i).data());
        }
      }
    }
  }

  private Signature.Parameter parameter(Step step, int position) {
    return signatures.get(step.operation()).parameters().get(position);
  }

  List<Step> of(List<Step> steps) {
    List<Step> own = Steps.calls(steps).stream().filter(it -> !it.quiet()).toList();
    List<Place> values = new ArrayList<>();
    int weight = 0;
    for (Step step : own) {
      for (int i = 0; i < step.arguments().size(); i++) {
        Signature.Kind kind = parameter(step, i).kind();
        int times =
            parameter(step, i).isData(step.arguments().get(i))
                ? 12
                : kind == Signature.Kind.DERIVED || kind == Signature.Kind.OTHER
                    ? 0
                    : kind == Signature.Kind.OBJECT ? 1 : 4;
        values.addAll(Collections.nCopies(times, new Place(step.id(), i)));
        weight += times;
      }
    }
    if (random.nextInt(weight + 3) >= weight) {
      return withOtherCalls(steps, own);
    }
    Place place = texts.any(values);
    Step step = steps.get(place.step());
    return Steps.with(steps, step.with(place.part(), argument(steps, step, place.part())));
  }

  private List<Step> withOtherCalls(List<Step> steps, List<Step> own) {
    int choice = own.isEmpty() ? 0 : random.nextInt(8);
    if (choice < 5) {
      return withCall(choice == 4 ? Steps.without(steps, own.getLast().id()) : steps);
    }
    Step step = texts.any(own);
    if (choice == 5) {
      return Steps.without(steps, step.id());
    } else if (choice == 6) {
      Map<Place, Place> same =
          step.sources().distinct().collect(Collectors.toMap(it -> it, it -> it));
      return Steps.appended(steps, List.of(step), same);
    }
    Step loop = step.repeated(REPETITIONS[random.nextInt(REPETITIONS.length)]);
    for (int i = 0; i < step.arguments().size(); i++) {
      Argument each = step.arguments().get(i);
      loop = each.mode() == Argument.Mode.ITEM ? loop.with(i, each.repeatedUpwards()) : loop;
    }
    return Steps.with(steps, loop);
  }

  private List<Step> withCall(List<Step> steps) {
    List<Place> objects = Fixtures.usableObjects(templates, steps);
    for (int i = 0; i < TRIES && !objects.isEmpty() && !donors.isEmpty(); i++) {
      List<Step> donor = texts.any(donors);
      Optional<List<Step>> longer = templates.transplant(steps, objects, donor, donor.size() - 1);
      if (longer.isPresent()) {
        return random.nextBoolean()
            ? longer.get()
            : templates.withOrdinaryValues(
                longer.get(), Steps.calls(steps).size(), random.nextInt(5), 1);
      }
    }
    return steps;
  }

  private Argument argument(List<Step> steps, Step step, int position) {
    Signature.Parameter parameter = parameter(step, position);
    Argument given = step.arguments().get(position);
    if (parameter.nullable() && random.nextInt(40) == 0) {
      return Argument.NULL;
    } else if (given.mode() == Argument.Mode.ITEM) {
      return given.withValue(1 + random.nextInt(ITEMS));
    } else if (parameter.isNumber(given)) {
      long number = number(steps, parameter, given.value());
      return parameter.allows(number) ? given.withValue(number) : given;
    } else if (parameter.isData(given)) {
      return given.withData(text(steps, step, position)).withValue(0);
    } else if (Elements.areIn(parameter, given)) {
      return elements(parameter, given);
    } else if (parameter.kind() == Signature.Kind.REAL && given.mode() == Argument.Mode.VALUE) {
      double now = Double.longBitsToDouble(given.value());
      double real =
          random.nextBoolean() ? REALS[random.nextInt(REALS.length)] : texts.number((long) now);
      return given.withValue(Double.doubleToLongBits(real));
    } else if (parameter.kind() == Signature.Kind.DATA && given.mode() == Argument.Mode.VALUE) {
      return given.withValue(
          random.nextBoolean()
              ? CAPACITIES[random.nextInt(CAPACITIES.length)]
              : Math.max(1, given.value() + random.nextInt(-2, 3)));
    }
    List<Place> others =
        Fixtures.usableObjects(templates, steps).stream()
            .filter(it -> it.step() < step.id() && templates.typeOf(steps, it) == parameter.type())
            .toList();
    return others.isEmpty() ? given : Argument.madeAt(texts.any(others));
  }

  /** Limits often lie at the numbers that a row already has, or at their sums. */
  private long number(List<Step> steps, Signature.Parameter parameter, long now) {
    if (parameter.domain() != Signature.Domain.OPEN
        || (!parameter.choices().isEmpty() && random.nextInt(4) == 0)) {
      long choice = parameter.choices().isEmpty() ? 0 : texts.any(parameter.choices());
      return parameter.domain() == Signature.Domain.FLAGS ? now ^ choice : choice;
    }
    List<Long> known = new ArrayList<>(List.of(0L));
    for (Step step : steps) {
      for (Argument each : step.arguments()) {
        known.add(each.value());
        Vocabulary.tokens(each.data()).stream()
            .filter(it -> Vocabulary.isNumber(it) && it.length() < 9)
            .forEach(it -> known.add(Long.valueOf(it)));
      }
    }
    List<Long> distinct = known.stream().distinct().toList();
    long sum = texts.any(distinct);
    while (random.nextInt(5) < 2) {
      sum += texts.any(distinct) * (random.nextBoolean() ? 1 : -1);
    }
    return random.nextInt(3) == 0 ? texts.number(now) : sum + random.nextInt(-1, 2);
  }

  private String text(List<Step> steps, Step step, int position) {
    List<String> known = knownData.getOrDefault(new Place(step.operation(), position), List.of());
    String other = known.isEmpty() || random.nextBoolean() ? texts.sample() : texts.any(known);
    List<String> earlier =
        steps.subList(0, step.id()).stream()
            .flatMap(it -> it.arguments().stream())
            .map(Argument::data)
            .filter(it -> !it.isEmpty())
            .toList();
    if (!earlier.isEmpty() && random.nextInt(3) == 0) {
      // A call often asks for a key that an earlier one has stored.
      String text = texts.any(earlier);
      return random.nextBoolean() ? text : texts.any(Vocabulary.tokens(text));
    }
    return random.nextInt(8) == 0 ? other : texts.of(step.arguments().get(position).data(), other);
  }

  private Argument elements(Signature.Parameter parameter, Argument given) {
    List<Long> all = new ArrayList<>(Elements.of(parameter, given));
    int at = random.nextInt(all.size() + 1);
    int change = random.nextInt(4);
    if (at < all.size() && change > 0) {
      all.remove(at);
    }
    if (change != 1) {
      all.add(at, Elements.of(parameter, texts.number(random.nextInt(-2, 10))));
    }
    return Elements.with(parameter, given, all);
  }
}
