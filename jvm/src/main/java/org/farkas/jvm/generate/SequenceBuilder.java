package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.inputs.Inputs;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Inserts steps into a sequence, with the steps that make their arguments. */
@NullMarked
public final class SequenceBuilder {
  private static final int MAX_DEPTH = 5;
  private static final int MAX_STEPS = 120;
  private static final int ATTEMPTS = 3;

  private final Catalog catalog;
  private final Choices choices;
  private final Signatures signatures;
  private final PartBuilder parts;
  private final InputBuilder inputs;
  private final List<Step> steps;
  private int position;
  private int nextId;

  /** Inserts before the step at {@code position}. */
  public SequenceBuilder(Catalog catalog, Choices choices, Sequence sequence, int position) {
    this.catalog = catalog;
    this.choices = choices;
    this.signatures = new Signatures(catalog, choices.random());
    this.parts = new PartBuilder(catalog, choices, this);
    this.inputs = new InputBuilder(catalog, choices, this);
    this.steps = new ArrayList<>(sequence.steps());
    this.position = position;
    this.nextId = 1 + steps.stream().mapToInt(Step::id).max().orElse(0);
  }

  public Sequence sequence() {
    return new Sequence(List.copyOf(steps));
  }

  PartBuilder parts() {
    return parts;
  }

  /** The steps so far whose results may be instances of a class. */
  public List<Step> instancesOf(Class<?> type) {
    List<Operation> creators = catalog.isUnderTest(type) ? catalog.meansOf(type) : List.of();
    return steps.subList(0, position).stream()
        .filter(
            step -> type.isAssignableFrom(step.type().raw()) || creators.contains(step.operation()))
        .toList();
  }

  /** Calls an operation; on an existing object if {@code reuse} is set and there is one. */
  public Optional<Step> call(Operation operation, boolean reuse) {
    List<Step> receivers =
        reuse && operation.hasReceiver() ? instancesOf(operation.owner()) : List.of();
    return receivers.isEmpty()
        ? make(operation, null, 0)
        : callOn(choices.any(receivers), operation);
  }

  public Optional<Step> callOn(Step receiver, Operation operation) {
    return add(operation, operation.hasReceiver() ? receiver : null, null, 0);
  }

  private Optional<Step> make(Operation operation, @Nullable JavaType wanted, int depth) {
    if (!operation.hasReceiver()) {
      return add(operation, null, wanted, depth);
    }
    Optional<Step> receiver =
        instance(signatures.receiverFor(operation, wanted), depth + (wanted == null ? 0 : 1));
    if (receiver.isEmpty()) {
      choices.lacksArgument(operation);
    }
    return receiver.flatMap(each -> add(operation, each, wanted, depth));
  }

  private Optional<Step> add(
      Operation operation, @Nullable Step receiver, @Nullable JavaType wanted, int depth) {
    Signatures.Signature signature =
        signatures.of(operation, receiver == null ? null : receiver.type(), wanted).orElse(null);
    // A result of a supertype is cast where it is used.
    if (signature == null
        || (receiver != null && isStandIn(receiver))
        || (wanted != null
            && wanted.raw().isAssignableFrom(operation.result())
            && catalog.visibility().allows(wanted)
            && !signature.result().fits(wanted))) {
      return Optional.empty();
    }
    List<Value> arguments = new ArrayList<>();
    for (JavaType each : signature.parameters()) {
      Value value =
          receiver != null && arguments.isEmpty()
              ? receiver.result()
              : argument(operation, arguments.size(), each, depth);
      boolean twice =
          value instanceof Value.Reference
              && arguments.contains(value)
              && choices.isComplete()
              && !JdkTypes.isAtomic(each.raw());
      arguments.add(
          twice ? instance(each, depth + 1).<Value>map(Step::result).orElse(value) : value);
    }
    if (operation.needsObject() && arguments.getFirst().equals(Value.NULL)) {
      return Optional.empty();
    }
    Step step =
        parts.completed(
            new Step(0, operation, signature.result(), signature.parameters(), arguments), depth);
    return Optional.of(insert(step, step.arguments()));
  }

  /**
   * Whether a step makes a fake that has no code of the class under test. A test does not call it.
   */
  boolean isStandIn(Step step) {
    return step.isFake() && (step.operation().isMock() || !catalog.isUnderTest(step.type().raw()));
  }

  /** Another value for an argument of a step. */
  public Value argument(Step step, int position, int depth) {
    JavaType type = step.parameters().get(position);
    return step.partAt(position)
        .map(part -> parts.valueOf(part, type))
        .orElseGet(() -> argument(step.operation(), position, type, depth));
  }

  /** A value for one parameter of an operation. */
  public Value argument(Operation operation, int index, JavaType type, int depth) {
    boolean jdk = Visibility.isJdk(operation.owner()) && operation.member() != null;
    List<String> texts = jdk ? JdkTypes.texts(operation.owner()) : List.of();
    if (!texts.isEmpty() && type.equals(JavaType.Plain.STRING)) {
      return new Value.Literal(choices.any(texts));
    }
    if (!texts.isEmpty() && type.raw() == String[].class) {
      return elements(
              new Layout(catalog.operations().making(Kind.ARRAY, type.raw()), type, List.of()),
              depth)
          .result();
    }
    if (operation.kind() == Kind.FAKE
        && !catalog.isUnderTest(operation.owner())
        && catalog.collaborators().includes(type.raw())) {
      return Value.NULL; // only the methods that the fake overrides would use it
    }
    Optional<Step> name =
        type.raw() == String.class && catalog.isUnderTest(operation.owner())
            ? inputs.fileName()
            : Optional.empty();
    if (name.isPresent()) {
      return name.get().result();
    }
    boolean required =
        jdk
            || operation.owner() == Inputs.class
            || (index == 0 && operation.needsObject())
            || catalog.collaborators().isRequired(type.raw());
    if (!type.raw().isPrimitive()
        && !required
        && (depth == 0 || choices.chance(0.3))
        && choices.passesNull()) {
      return Value.NULL;
    }
    Value value = value(type, depth + 1);
    if (value.equals(Value.NULL)) {
      choices.lacksArgument(operation);
    }
    return value;
  }

  /** A value of a type; null only if none can be made. */
  Value value(JavaType type, int depth) {
    Class<?> raw = type.raw();
    if (catalog.collaborators().includes(raw)) {
      return construct(type, depth).<Value>map(Step::result).orElse(Value.NULL);
    }
    if (choices.reuses() && (!JdkTypes.isAtomic(raw) || choices.chance(0.3))) {
      List<Step> existing =
          steps.subList(0, position).stream().filter(step -> step.type().fits(type)).toList();
      if (!existing.isEmpty()) {
        return choices.any(existing).result();
      }
    }
    if (JdkTypes.isAtomic(raw)) {
      return new Value.Literal(choices.literal(raw));
    }
    if (raw == Object.class) {
      Class<?> chosen = choices.anyClass();
      return chosen == Object.class
          ? instance(type, depth).<Value>map(Step::result).orElse(Value.NULL)
          : value(signatures.instantiate(chosen, null), depth);
    }
    List<Class<?>> atoms =
        Stream.<Class<?>>of(String.class, Integer.class, Long.class, Double.class)
            .filter(each -> raw.isAssignableFrom(each) && JavaType.of(each).fits(type))
            .toList();
    if (!atoms.isEmpty() && (choices.chance(0.8) || raw == Comparable.class)) {
      return new Value.Literal(choices.literal(choices.any(atoms)));
    }
    return instance(type, depth).<Value>map(Step::result).orElse(Value.NULL);
  }

  private int maxDepth() {
    return MAX_DEPTH + (choices.isComplete() ? 2 : 0);
  }

  /** Whether the test is so long that objects should get only what the code reads. */
  boolean isLong() {
    return steps.size() > MAX_STEPS / 5;
  }

  /** Makes a new object. */
  public Optional<Step> instance(JavaType type, int depth) {
    Class<?> raw = type.raw();
    if (depth > maxDepth() || steps.size() > MAX_STEPS * (depth <= 1 ? 2 : 1)) {
      return Optional.empty();
    }
    if (raw == Class.class || raw == java.lang.reflect.Type.class) {
      return Optional.of(classLiteral(type));
    }
    return inputs
        .of(raw, depth)
        .or(() -> layoutOf(type).map(layout -> elements(layout, depth)))
        .or(() -> choices.known(type).map(known -> append(known.steps()).get(known.id())))
        .or(() -> construct(type, depth));
  }

  /**
   * How a test makes an array or a container.
   *
   * @param parts the types of the values that make one element
   */
  record Layout(Operation operation, JavaType type, List<JavaType> parts) {}

  /** Empty for any other type. */
  Optional<Layout> layoutOf(JavaType type) {
    Class<?> raw = type.raw();
    if (type instanceof JavaType.ArrayOf array) {
      return Optional.of(
          new Layout(catalog.operations().making(Kind.ARRAY, raw), type, List.of(array.element())));
    }
    return JdkTypes.container(raw)
        .map(
            container -> {
              JavaType made = signatures.instantiate(container, type);
              return new Layout(
                  catalog.operations().making(Kind.CONTAINER, container),
                  raw == Iterable.class || made.arguments().isEmpty() ? made : made.as(raw),
                  made.arguments().isEmpty()
                      ? List.of(JavaType.Plain.STRING, JavaType.Plain.STRING)
                      : made.arguments());
            });
  }

  private Optional<Step> construct(JavaType type, int depth) {
    if (depth > maxDepth() + 1) {
      return Optional.empty();
    }
    for (int attempt = 0; attempt < (depth < 2 ? ATTEMPTS : 1); attempt++) {
      int before = position;
      Optional<Step> made =
          choices
              .means(type.raw(), catalog.meansOf(type.raw()), depth)
              .flatMap(means -> make(means, type, depth));
      if (made.isPresent()) {
        return made;
      }
      steps.subList(before, position).clear();
      position = before;
    }
    return Optional.empty();
  }

  private Step elements(Layout layout, int depth) {
    Operation operation = layout.operation();
    List<JavaType> parts = layout.parts();
    List<JavaType> types = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    boolean plain = parts.stream().allMatch(each -> JdkTypes.isAtomic(each.raw()));
    List<String> keys =
        parts.size() == 2
                && parts.getFirst().raw().isAssignableFrom(String.class)
                && depth < MAX_DEPTH - 1
            ? choices.mapKeys()
            : List.of();
    for (String key : keys) {
      types.addAll(parts);
      values.add(new Value.Literal(key));
      values.add(
          parts.getLast().raw() == Object.class && choices.chance(0.7)
              ? new Value.Literal(choices.literal(String.class))
              : argument(operation, -1, parts.getLast(), depth + 1));
    }
    for (int i =
            Math.min(
                keys.isEmpty() ? choices.length() : 0, plain ? MAX_STEPS : Math.max(1, 4 - depth));
        i > 0;
        i--) {
      for (JavaType part : parts) {
        types.add(part);
        values.add(argument(operation, -1, part, depth));
      }
    }
    return insert(operation, layout.type(), types, values);
  }

  private Step classLiteral(JavaType type) {
    JavaType wanted =
        type.arguments().isEmpty()
            ? new JavaType.Wildcard(JavaType.Plain.OBJECT, false)
            : type.arguments().getFirst();
    Class<?> chosen = wanted.bound().raw();
    if (wanted instanceof JavaType.Wildcard range && !range.lower()) {
      chosen =
          chosen == Object.class ? choices.anyClass() : choices.any(catalog.subtypesOf(chosen));
      chosen = chosen.isPrimitive() || catalog.visibility().allows(chosen) ? chosen : range.raw();
    }
    return classLiteral(chosen);
  }

  Step classLiteral(Class<?> chosen) {
    JavaType literal = new JavaType.Plain(Class.class, List.of(JavaType.of(chosen)));
    return insert(catalog.operations().making(Kind.CLASS, chosen), literal, List.of(), List.of());
  }

  /** Inserts the steps of another sequence, and returns them by their old ids. */
  public Map<Integer, Step> append(Sequence other) {
    Map<Integer, Step> copies = new HashMap<>();
    for (Step step : other.steps()) {
      List<Value> arguments =
          step.arguments().stream()
              .map(
                  each ->
                      each instanceof Value.Reference(int id) && copies.containsKey(id)
                          ? Objects.requireNonNull(copies.get(id)).result()
                          : each)
              .toList();
      copies.put(step.id(), insert(step, arguments));
    }
    return copies;
  }

  public Step insert(
      Operation operation, JavaType type, List<JavaType> parameters, List<Value> arguments) {
    return insert(new Step(0, operation, type, parameters, arguments), arguments);
  }

  /** Inserts a copy of a step, with other arguments. */
  public Step insert(Step model, List<Value> arguments) {
    Step step = model.copy(nextId++, arguments);
    steps.add(position++, step);
    return step;
  }

  /** Replaces the step before which this builder inserts. */
  public Sequence replacingNext(Step step) {
    steps.set(position, step);
    return sequence();
  }
}
