package org.farkas.jvm.generate;

import java.io.DataOutput;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.Holders;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Singletons;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes and changes the sequences of the default search, each time for a goal in one method. */
@NullMarked
public final class Mutator {
  private static final int MAX_STEPS = 80;
  private static final int MAX_REPEATS = 20;
  private static final int MAX_SETTERS = 10;
  private static final int ATTEMPTS_WITH_REAL_CLASSES = 20;

  private final Catalog catalog;
  private final GuidedChoices choices;
  private final RandomGenerator random;
  private final Map<MethodFacts, Integer> attempts = new HashMap<>();
  private final PartMutator parts;
  private final ValueMutator flows;
  private final ArgumentMutator arguments;
  private final Map<MethodFacts, List<Operation>> modifiers = new HashMap<>();
  private final Map<Class<?>, List<Operation>> actions = new HashMap<>();

  private boolean setsUp;

  public Mutator(Catalog catalog, GuidedChoices choices) {
    this.catalog = catalog;
    this.choices = choices;
    this.random = choices.random();
    this.parts = new PartMutator(catalog, choices);
    this.arguments = new ArgumentMutator(catalog, choices);
    this.flows = new ValueMutator(catalog, choices);
  }

  /** Says whether new tests may first set up singletons, and the properties of their object. */
  public Mutator settingUp(boolean wanted) {
    setsUp = wanted;
    return this;
  }

  /** A new test that calls the method, if it can be reached. */
  public Sequence create(MethodFacts method) {
    choices.focus(method, Sequence.EMPTY);
    choices.setComplete(attempts.merge(method, 1, Integer::sum) == 1 || choices.chance(0.3));
    Sequence test = withHolders(appendEntry(written(method), method), method);
    test = setsUp && test.size() > 0 ? withSingletons(withSetters(test, method), method) : test;
    test = choices.chance(0.4) ? withClassMocks(test, method) : test;
    choices.setComplete(false);
    while (test.size() > 0 && choices.chance(0.35)) {
      test = insertCall(test, method);
    }
    return test;
  }

  /** At times a call that writes bytes, if the method reads some. */
  private Sequence written(MethodFacts method) {
    SequenceBuilder builder = builder(Sequence.EMPTY, 0);
    if (method.descriptor().matches(".*(InputStream;|DataInput;|\\[B).*\\).*")
        && choices.chance(0.25)) {
      List<Operation> writers =
          catalog.entryPoints().all().stream()
              .filter(
                  it ->
                      it.result() == byte[].class
                          || it.parameters().stream()
                              .anyMatch(
                                  type ->
                                      OutputStream.class.isAssignableFrom(type)
                                          || type == DataOutput.class))
              .toList();
      if (!writers.isEmpty()) {
        builder.call(choices.any(writers), false);
      }
    }
    return builder.sequence();
  }

  /** The test with a longer stream, if its code has asked for more; else the same. */
  public Sequence grown(Sequence test, Messages.Result run) {
    return InputBuilder.grown(catalog, choices, test, run.thrown());
  }

  /** Mocks static calls and new objects, once the real ones have left a goal of the method open. */
  private Sequence withClassMocks(Sequence test, MethodFacts method) {
    if (test.size() == 0 || attempts.getOrDefault(method, 0) < ATTEMPTS_WITH_REAL_CLASSES) {
      return test;
    }
    SequenceBuilder builder = builder(test, choices.chance(0.3) ? 0 : test.size() - 1);
    for (Operation each : catalog.classMocks().around(method)) {
      if (test.steps().stream().noneMatch(it -> it.operation() == each) && choices.chance(0.8)) {
        Step mock =
            builder
                .parts()
                .completed(new Step(0, each, JavaType.of(each.owner()), List.of(), List.of()), 1);
        builder.insert(mock, mock.arguments());
      }
    }
    return builder.sequence();
  }

  /**
   * At times sets the fields that the method reads. It rarely gets far without those that hold
   * objects.
   */
  private Sequence withSetters(Sequence test, MethodFacts method) {
    Step last = test.steps().getLast();
    List<Operation> setters =
        modifiers.computeIfAbsent(method, this::modifiersFor).stream()
            .filter(
                it ->
                    it.hasReceiver()
                        && it != last.operation()
                        && it.owner() == last.operation().owner())
            .filter(it -> it.name().startsWith("set") && it.parameters().size() == 1)
            .toList();
    if (!last.operation().hasReceiver() || setters.isEmpty() || !choices.chance(0.6)) {
      return test;
    }
    SequenceBuilder builder = builder(test, test.size() - 1);
    setters.stream()
        .filter(it -> choices.chance(JdkTypes.isAtomic(it.parameters().getFirst()) ? 0.5 : 0.9))
        .limit(MAX_SETTERS)
        .forEachOrdered(it -> builder.callOn(test.objectOf(last), it));
    return builder.sequence();
  }

  /** At times starts with calls that assign or change the singletons that the method reads. */
  private Sequence withSingletons(Sequence test, MethodFacts method) {
    SequenceBuilder builder = builder(test, 0);
    for (Singletons.Singleton each : catalog.singletons().around(method)) {
      if (!each.initialisers().isEmpty() && choices.chance(0.5)) {
        builder.call(choices.any(each.initialisers()), false);
      }
      for (Operation accessor : each.accessors()) {
        List<Operation> changes =
            actionsOf(accessor.result()).stream().filter(it -> !it.parameters().isEmpty()).toList();
        if (!changes.isEmpty() && choices.chance(0.25)) {
          builder
              .call(accessor, false)
              .ifPresent(it -> builder.callOn(it, choices.weighted(changes, Mutator::promise)));
        }
      }
    }
    return builder.sequence();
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
    attempts.merge(method, 1, Integer::sum);
    choices.focus(method, test);
    Sequence changed = hint != null && choices.chance(0.35) ? arguments.towards(test, hint) : test;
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
        : ArgumentMutator.withoutOrphans(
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
    Sequence withParts =
        choices.chance(0.06)
            ? flows.linked(test)
            : choices.chance(0.05) ? withClassMocks(test, method) : parts.change(test);
    if (!withParts.equals(test)) {
      return withParts;
    }
    int roll = random.nextInt(100);
    if (roll < 35) {
      return arguments.varyLiteral(test);
    }
    if (roll < 55) {
      return arguments.replaceArgument(test, false);
    }
    if (roll < 65) {
      return arguments.resize(test);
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
    Step object = choices.weighted(objects, each -> isUsedBy(method, each) ? 4 : 1);
    Operation action = choices.weighted(actionsOf(object.type().raw()), Mutator::promise);
    return builder.callOn(object, action).isPresent() ? builder.sequence() : test;
  }

  private boolean isUsedBy(MethodFacts method, Step object) {
    Class<?> type = object.type().raw();
    return catalog.isUnderTest(type) || catalog.usageAround(method).callsAnyOf(type);
  }

  /** How likely an action changes its object. */
  private static double promise(Operation action) {
    if (action.result() == void.class) {
      return 4;
    }
    boolean getter = action.parameters().isEmpty() && action.name().startsWith("get");
    return action.result() == action.owner() ? 2 : getter ? 0.2 : 1;
  }

  private List<Operation> modifiersFor(MethodFacts method) {
    EntryPoints entries = catalog.entryPoints();
    return Stream.concat(entries.reachedFrom(method).stream(), entries.nearestBodies(method))
        .flatMap(entries::readBy)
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
      List<Value> values =
          step.arguments().stream()
              .map(
                  each ->
                      !same && each instanceof Value.Literal(Object value) && value != null
                          ? new Value.Literal(choices.literal(value.getClass()))
                          : each)
              .toList();
      builder.insert(step, values);
    }
    return builder.sequence();
  }
}
