package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Holders;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes and changes the sequences of the default search, each time for a goal in one method. */
@NullMarked
public final class Mutator {
  private static final int MAX_STEPS = 80;
  private static final int MAX_REPEATS = 20;

  private final Catalog catalog;
  private final GuidedChoices choices;
  private final RandomGenerator random;
  private final PartMutator parts;
  private final ValueMutator flows;
  private final Map<MethodFacts, List<Operation>> modifiers = new HashMap<>();
  private final Map<Class<?>, List<Operation>> actions = new HashMap<>();

  /** An argument of a step. */
  private record Place(int step, int position) {}

  public Mutator(Catalog catalog, GuidedChoices choices) {
    this.catalog = catalog;
    this.choices = choices;
    this.random = choices.random();
    this.parts = new PartMutator(catalog, choices);
    this.flows = new ValueMutator(catalog, choices);
  }

  /** A new test that calls the method, if it can be reached. */
  public Sequence create(MethodFacts method) {
    choices.focus(method, Sequence.EMPTY);
    Sequence test = withHolders(appendEntry(Sequence.EMPTY, method), method);
    while (test.size() > 0 && choices.chance(0.35)) {
      test = insertCall(test, method);
    }
    return test;
  }

  /** Mostly sets what the method reads from a holder, such as the current user. */
  private Sequence withHolders(Sequence test, MethodFacts method) {
    Set<Class<?>> holders = catalog.usageAround(method).holders();
    if (holders.isEmpty() || test.size() == 0) {
      return test;
    }
    SequenceBuilder builder = builder(test, test.size() - 1);
    holders.stream()
        .flatMap(each -> catalog.operations().of(each).stream())
        .filter(each -> each.parameters().size() == 1 && Holders.resetOf(each.member()).isPresent())
        .filter(_ -> choices.chance(0.85))
        .forEach(each -> builder.call(each, false));
    return builder.sequence();
  }

  /**
   * A changed test.
   *
   * @param hint the comparison that kept the test from the goal, if its run got there
   */
  public Sequence mutate(Sequence test, MethodFacts method, Messages.@Nullable Comparison hint) {
    if (test.size() == 0) {
      return create(method);
    }
    choices.focus(method, test);
    Sequence changed = hint != null && choices.chance(0.35) ? towards(test, hint) : test;
    for (int tries = 0;
        tries < 6 && changed.size() > 0 && (changed.equals(test) || choices.chance(0.3));
        tries++) {
      changed = change(changed, method);
    }
    return changed.size() > MAX_STEPS ? create(method) : changed;
  }

  /** The head of one test, and then the calls of the other's tail. */
  public Sequence cross(Sequence first, Sequence second) {
    if (first.size() == 0 || second.size() == 0) {
      return first;
    }
    Sequence head = first.prefix(first.size() - random.nextInt(2));
    SequenceBuilder builder = builder(head, head.size());
    Step last = second.steps().getLast();
    Map<Integer, Step> copies = builder.append(second.retaining(step -> step.id() == last.id()));
    Sequence both = builder.sequence();
    List<Step> receivers =
        last.operation().hasReceiver()
            ? builder(head, head.size()).instancesOf(last.operation().owner())
            : List.of();
    Step copy = Objects.requireNonNull(copies.get(last.id()));
    List<Step> fitting =
        receivers.stream().filter(each -> each.type().fits(copy.parameters().getFirst())).toList();
    return fitting.isEmpty()
        ? both
        : withoutOrphans(
            both.with(both.size() - 1, copy.with(0, choices.any(fitting).result())),
            copy.arguments().getFirst());
  }

  /**
   * The test with values for what its run found to be null, unanswered or malformed; else the same.
   */
  public Sequence repair(Sequence test, Messages.Result run, MethodFacts method) {
    choices.focus(method, test);
    return flows.reformatted(parts.repair(test, run), run.thrown());
  }

  private Sequence change(Sequence test, MethodFacts method) {
    Sequence withParts = choices.chance(0.06) ? flows.linked(test) : parts.change(test);
    if (!withParts.equals(test)) {
      return withParts;
    }
    int roll = random.nextInt(100);
    if (roll < 35) {
      return varyLiteral(test);
    }
    if (roll < 55) {
      return replaceArgument(test, false);
    }
    if (roll < 65) {
      return resize(test);
    }
    if (roll < 82) {
      return insertCall(test, method);
    }
    if (roll < 88) {
      return repeat(test);
    }
    return roll < 94 ? test.without(random.nextInt(test.size())) : appendEntry(test, method);
  }

  private SequenceBuilder builder(Sequence test, int position) {
    return new SequenceBuilder(catalog, choices, test, position);
  }

  private Sequence appendEntry(Sequence test, MethodFacts method) {
    EntryPoints entries = catalog.entryPoints();
    List<Operation> operations =
        choices.chance(0.9) ? entries.nearest(method) : entries.reaching(method);
    if (operations.isEmpty()) {
      operations = entries.all();
    }
    SequenceBuilder builder = builder(test, test.size());
    return !operations.isEmpty() && builder.call(choices.any(operations), true).isPresent()
        ? builder.sequence()
        : test;
  }

  /** Inserts a call that may change the state on which the method depends. */
  private Sequence insertCall(Sequence test, MethodFacts method) {
    int position = choices.chance(0.6) ? test.size() - 1 : random.nextInt(test.size() + 1);
    SequenceBuilder builder = builder(test, position);
    List<Operation> relevant = modifiers.computeIfAbsent(method, this::modifiersFor);
    if (!relevant.isEmpty() && choices.chance(0.55)) {
      Operation modifier = choices.any(relevant);
      boolean applies = !modifier.hasReceiver() || !builder.instancesOf(modifier.owner()).isEmpty();
      if (applies && builder.call(modifier, true).isPresent()) {
        return builder.sequence();
      }
    }
    List<Step> objects =
        test.steps().subList(0, position).stream()
            .filter(
                step ->
                    !step.operation().hasElements()
                        && !builder.isStandIn(step)
                        && !actionsOf(step.type().raw()).isEmpty())
            .toList();
    if (objects.isEmpty()) {
      return test;
    }
    Step object = choices.any(objects);
    Operation action =
        choices.weighted(
            actionsOf(object.type().raw()),
            each -> each.result() == void.class ? 4 : each.result() == each.owner() ? 2 : 1);
    return builder.callOn(object, action).isPresent() ? builder.sequence() : test;
  }

  private List<Operation> modifiersFor(MethodFacts method) {
    EntryPoints entries = catalog.entryPoints();
    Stream<MethodFacts> callers =
        entries.nearest(method).stream().flatMap(each -> entries.body(each).stream());
    return Stream.concat(entries.reachedFrom(method).stream(), callers)
        .flatMap(each -> each.read().stream().sorted())
        .distinct()
        .flatMap(field -> entries.modifiersOf(field).stream())
        .filter(each -> each.kind() == Messages.Kind.METHOD)
        .distinct()
        .toList();
  }

  /** The methods and field assignments that may change an object. */
  private List<Operation> actionsOf(Class<?> type) {
    return actions.computeIfAbsent(
        type,
        _ ->
            JdkTypes.isAtomic(type) || type.isArray() || type.isPrimitive()
                ? List.of()
                : catalog.operations().of(type).stream()
                    .filter(each -> each.hasReceiver() && each.kind() != Messages.Kind.GET_FIELD)
                    .filter(
                        each ->
                            !each.name()
                                .matches("equals|hashCode|toString|compareTo|finalize|is[A-Z].*"))
                    .toList());
  }

  /** Copies a call, with other literals, to fill a collection or to run a counter up. */
  private Sequence repeat(Sequence test) {
    int index = random.nextInt(test.size());
    Step step = test.steps().get(index);
    if (step.operation().kind() != Messages.Kind.METHOD) {
      return test;
    }
    SequenceBuilder builder = builder(test, index);
    boolean same = random.nextBoolean() || !catalog.isUnderTest(step.operation().owner());
    for (int i = choices.chance(0.75) ? 1 : random.nextInt(2, MAX_REPEATS); i > 0; i--) {
      List<Value> arguments =
          step.arguments().stream()
              .map(
                  each ->
                      !same && each instanceof Value.Literal(Object value) && value != null
                          ? new Value.Literal(choices.literal(value.getClass()))
                          : each)
              .toList();
      builder.insert(step, arguments);
    }
    return builder.sequence();
  }

  private static List<Place> places(Sequence test, boolean literalsOnly) {
    List<Place> places = new ArrayList<>();
    for (int i = 0; i < test.size(); i++) {
      Step step = test.steps().get(i);
      boolean fixed = !JdkTypes.texts(step.operation().owner()).isEmpty();
      for (int position = 0; position < step.arguments().size(); position++) {
        if (!literalsOnly
            || (!fixed
                && step.arguments().get(position) instanceof Value.Literal(Object value)
                && value != null)) {
          places.add(new Place(i, position));
        }
      }
    }
    return places;
  }

  /** The last call is the one that is closest to the goal. */
  private Place choose(Sequence test, List<Place> places) {
    return choices.weighted(
        places, each -> each.step() == test.size() - 1 ? 3 : isWiring(test, each) ? 0.2 : 1);
  }

  /** A new collaborator would lose all the answers of the old one. */
  private boolean isWiring(Sequence test, Place place) {
    return catalog
        .collaborators()
        .includes(test.steps().get(place.step()).parameters().get(place.position()).raw());
  }

  private static Object literal(Sequence test, Place place) {
    return Objects.requireNonNull(
        ((Value.Literal) test.steps().get(place.step()).arguments().get(place.position())).value());
  }

  private static Sequence with(Sequence test, Place place, Object literal) {
    return test.with(
        place.step(),
        test.steps().get(place.step()).with(place.position(), new Value.Literal(literal)));
  }

  private Sequence varyLiteral(Sequence test) {
    List<Place> places = places(test, true);
    if (places.isEmpty()) {
      return test;
    }
    Place place = choose(test, places);
    return with(test, place, choices.literals().vary(literal(test, place)));
  }

  private Sequence towards(Sequence test, Messages.Comparison hint) {
    return switch (catalog.unit().faultOn(hint.edge()).orElse(null)) {
      case NULL, CALL -> replaceArgument(test, true);
      case CAST -> replaceArgument(test, false);
      case INDEX ->
          follow(
              test,
              choices.chance(0.6)
                  ? hint
                  : new Messages.Comparison(hint.edge(), hint.distance(), hint.left(), -1L));
      case null, default -> follow(test, hint);
    };
  }

  private Sequence follow(Sequence test, Messages.Comparison hint) {
    List<Place> places = places(test, true);
    if (hint.left() == null || hint.right() == null || places.isEmpty()) {
      return test;
    }
    boolean swap = choices.chance(0.3);
    Object from = swap ? hint.right() : hint.left();
    Object to = swap ? hint.left() : hint.right();
    int offset = choices.chance(0.5) ? 0 : random.nextBoolean() ? 1 : -1;
    List<Sequence> matches = new ArrayList<>();
    for (Place place : choices.chance(0.75) ? places : List.<Place>of()) {
      OperandHints.matching(literal(test, place), from, to, offset, choices)
          .ifPresent(value -> matches.add(with(test, place, value)));
    }
    if (!matches.isEmpty()) {
      return choices.any(matches);
    }
    Place place = choose(test, places);
    return OperandHints.shifted(literal(test, place), from, to, offset)
        .map(value -> with(test, place, value))
        .orElse(test);
  }

  private Sequence replaceArgument(Sequence test, boolean byNull) {
    List<Place> places = places(test, false);
    if (places.isEmpty()) {
      return test;
    }
    Place place = choose(test, places);
    Step step = test.steps().get(place.step());
    SequenceBuilder builder = builder(test, place.step());
    JavaType type = step.parameters().get(place.position());
    boolean receiver = place.position() == 0 && step.operation().needsObject();
    Value value =
        receiver
            ? builder
                .instance(
                    !step.operation().hasReceiver() || type.raw() == step.operation().owner()
                        ? type
                        : JavaType.of(step.operation().owner()),
                    0)
                .filter(each -> !builder.isStandIn(each))
                .<Value>map(Step::result)
                .orElse(Value.NULL)
            : !type.raw().isPrimitive()
                    && !Visibility.isJdk(step.operation().owner())
                    && step.partAt(place.position()).isEmpty()
                    && !catalog.collaborators().isRequired(type.raw())
                    && (byNull || choices.chance(0.1))
                ? Value.NULL
                : builder.argument(step, place.position(), 0);
    boolean throwing =
        step.partAt(place.position())
            .filter(each -> each.kind() == Messages.PartKind.THROW)
            .isPresent();
    return (receiver || throwing) && value.equals(Value.NULL)
        ? test
        : withoutOrphans(
            builder.replacingNext(step.with(place.position(), value)),
            step.arguments().get(place.position()));
  }

  /**
   * Removes the step that made a former argument, and those before it, if nothing uses them now.
   */
  private static Sequence withoutOrphans(Sequence test, Value former) {
    if (!(former instanceof Value.Reference(int id))
        || test.steps().stream().noneMatch(step -> step.id() == id)
        || test.steps().stream().anyMatch(step -> step.arguments().contains(former))) {
      return test;
    }
    Step orphan = test.steps().get(test.indexOf(id));
    Sequence rest = test.without(test.indexOf(id));
    for (Value each : orphan.arguments()) {
      rest = withoutOrphans(rest, each);
    }
    return rest;
  }

  /** Adds an element to an array or container, or removes one. */
  private Sequence resize(Sequence test) {
    List<Step> filled =
        test.steps().stream()
            .filter(step -> step.operation().hasElements() && !step.arguments().isEmpty())
            .toList();
    if (filled.isEmpty()) {
      return test;
    }
    Step step = choices.any(filled);
    int index = test.indexOf(step.id());
    int width = step.elementWidth();
    int at = random.nextInt(step.arguments().size() / width);
    if (choices.chance(0.4)) {
      return test.with(index, step.withoutElements(at, at + 1));
    }
    SequenceBuilder builder = builder(test, index);
    List<JavaType> types = new ArrayList<>(step.parameters());
    List<Value> values = new ArrayList<>(step.arguments());
    boolean copy = choices.chance(0.3);
    for (int i = (choices.chance(0.8) ? 1 : random.nextInt(2, 10)) * width; i > 0; i--) {
      JavaType type = types.get(types.size() % width);
      values.add(
          copy
              ? values.get(at * width + types.size() % width)
              : builder.argument(step.operation(), -1, type, 1));
      types.add(type);
    }
    return values.size() > 2 * MAX_STEPS
        ? test
        : builder.replacingNext(new Step(step.id(), step.operation(), step.type(), types, values));
  }
}
