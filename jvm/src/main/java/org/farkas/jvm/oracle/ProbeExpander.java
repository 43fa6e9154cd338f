package org.farkas.jvm.oracle;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Snapshots.Shape;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.oracle.Probe.Source;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds the steps that look into a value: getters, look-ups, elements and the calls of fakes. */
@NullMarked
final class ProbeExpander {
  private static final int MAX_ELEMENTS = 3;
  private static final int MAX_LOOK_UPS = 8;

  private final Catalog catalog;
  private final Observers observers;
  private final AssertedCalls calls;
  private final Predicate<Expected> writable;
  private final ObserverSteps steps;
  private final Candidate run;
  private final Sequence test;
  private final Step last;

  /** With {@code writable}, it asks whether a test can write a value as one expression. */
  ProbeExpander(
      Catalog catalog,
      Observers observers,
      AssertedCalls calls,
      Predicate<Expected> writable,
      Candidate run) {
    this.run = run;
    this.test = run.sequence();
    this.catalog = catalog;
    this.observers = observers;
    this.calls = calls;
    this.writable = writable;
    this.steps = new ObserverSteps(catalog, test);

    this.last = test.steps().getLast();
  }

  /** The static observers of the class of a static call. */
  List<Probe> staticState() {
    Class<?> owner = last.operation().owner();
    return last.operation().hasReceiver() || !catalog.isUnderTest(owner)
        ? List.of()
        : Stream.concat(
                observers.of(owner).stream().flatMap(each -> steps.call(null, each, null).stream()),
                lookUps(null, owner))
            .filter(each -> each.operation() != last.operation())
            .filter(each -> observers.watches(each.operation(), last.operation()))
            .map(each -> new Probe(each, Source.STATE, 1))
            .toList();
  }

  void expand(Probe probe) {
    Step step = probe.step;
    if (View.CALLS.is(step) && probe.source == Source.STATE) {
      int skipped =
          calls.includesSetUp() ? 0 : probe.before.asSize().map(Expected.Size::size).orElse(0);
      probe.delegates = true;
      probe.add(steps.repeated(step).with(2, new Value.Literal(skipped)), Source.CALL);
      return;
    }
    if (View.CALLS.is(step)) {
      arguments(probe);
      return;
    }
    if (step.isFake()) {
      recordCalls(probe);
    }
    if (step.type().raw() == Path.class && probe.depth == 0) {
      steps.view(probe, View.FILE_TEXT, JavaType.Plain.STRING);
    }
    if (Future.class.isAssignableFrom(step.type().raw())
        && probe.source == Source.RESULT
        && probe.after instanceof Expected.Present) {
      View value =
          CompletableFuture.class.isAssignableFrom(step.type().raw())
              ? View.JOINED
              : View.FUTURE_VALUE;
      steps.view(probe, value, steps.argument(step.type(), Future.class, 0));
      return;
    }
    if (probe.depth == 0
        && last.operation().name().equals("hashCode")
        && last.arguments().equals(List.of(step.result()))) {
      compareWithTwin(probe);
    }
    if (probe.depth == 0 && isOperandOfEquals(step)) {
      compareHashes(probe, last.arguments().getFirst());
    }
    Optional<Class<?>> hidden = hiddenContainer(probe);
    if (hidden.isPresent()) {
      JavaType[] anything = new JavaType[hidden.get().getTypeParameters().length];
      Arrays.fill(anything, new JavaType.Wildcard(JavaType.Plain.OBJECT, false));
      probe.delegates = true;
      members(
          steps.view(
              probe,
              View.CAST,
              ObserverSteps.generic(hidden.get(), anything),
              hidden.get().getName()));
      return;
    }
    switch (probe.after) {
      case Expected.Parts parts when parts.shape() == Shape.RECORD -> {
        if (!writable.test(parts)) {
          object(probe, parts.type());
        }
      }
      case Expected.Parts parts ->
          container(probe, parts.shape(), parts.parts(), parts.parts().size());
      case Expected.Size size -> container(probe, size.shape(), List.of(), size.size());
      // An object that an earlier observer has returned is shown there.
      case Expected.Present(String type) when !type.equals(Object.class.getName()) ->
          object(probe, type);
      case Expected.Constant _ when probe.depth == 0 && probe.source == Source.STATE ->
          members(probe);
      default -> {}
    }
  }

  /** The interface of a list or a map that is declared as an object, as a response's body is. */
  private Optional<Class<?>> hiddenContainer(Probe probe) {
    if (probe.step.type().raw() != Object.class || probe.source == Source.STATE) {
      return Optional.empty();
    }
    Optional<String> className =
        switch (probe.after) {
          case Expected.Present(String type) -> Optional.of(type);
          case Expected.Parts parts when !writable.test(parts) -> Optional.of(parts.type());
          default -> Optional.empty();
        };
    return className
        .flatMap(catalog::find)
        .filter(each -> Visibility.isJdk(each) || !catalog.visibility().allows(each))
        .flatMap(
            actual ->
                Stream.<Class<?>>of(Map.class, List.class)
                    .filter(each -> each.isAssignableFrom(actual))
                    .findFirst());
  }

  /**
   * A hash code may change, but an equal object must have the same one. An object with another
   * argument shows that the code is no constant.
   */
  private void compareWithTwin(Probe object) {
    Step step = object.step;
    if (step.operation().kind() == Messages.Kind.CONSTRUCTOR
        || (step.operation().kind() == Messages.Kind.METHOD && !step.operation().hasReceiver())) {
      List<Step> twins = new ArrayList<>(List.of(steps.repeated(step)));
      IntStream.range(0, step.arguments().size())
          .boxed()
          .flatMap(
              i ->
                  neighbour(step.arguments().get(i))
                      .map(it -> steps.repeated(step).with(i, it))
                      .stream())
          .findFirst()
          .ifPresent(twins::add);
      for (Step each : twins) {
        Probe twin = object.add(each, Source.RESULT);
        twin.delegates = true;
        compareHashes(twin, step.result());
      }
    }
  }

  /** Another literal of the same form, which a constructor is likely to accept as well. */
  private static Optional<Value> neighbour(Value argument) {
    Object other =
        switch (argument instanceof Value.Literal literal ? literal.value() : null) {
          case Integer number -> number + 1;
          case Long number -> number + 1;
          case Double number -> number + 1;
          case String text when text.matches("(?s).*[0-8A-Ya-y]") ->
              text.substring(0, text.length() - 1) + (char) (text.charAt(text.length() - 1) + 1);
          case null, default -> null;
        };
    return Optional.ofNullable(other).map(Value.Literal::new);
  }

  /** Whether the last call compares another object of its class, which has a hash code, with it. */
  private boolean isOperandOfEquals(Step step) {
    return last.operation().name().equals("equals")
        && last.operation().hasReceiver()
        && last.arguments().size() == 2
        && last.arguments().indexOf(step.result()) == 1
        && last.operation().owner().isAssignableFrom(step.type().raw())
        && catalog.entryPoints().all().stream()
            .anyMatch(
                each -> each.name().equals("hashCode") && each.owner() == last.operation().owner());
  }

  /** At most one of the two comparisons holds. */
  private void compareHashes(Probe object, Value other) {
    for (View each : List.of(View.EQUAL_HASHES, View.DIFFERENT_HASHES)) {
      object.add(steps.viewOf(object.step, each, JavaType.of(boolean.class), other), Source.RESULT);
    }
  }

  private void recordCalls(Probe fake) {
    Operation operation = fake.step.operation();
    for (Method method : operation.fakedMethods()) {
      boolean possible =
          operation.style() == Style.SUBCLASS
              || catalog.usage().calledOn(operation).contains(method)
              || run.callsOf(fake.step)
                  .anyMatch(each -> each.method().equals(Operation.key(method)));
      if (possible && calls.includes(fake.step.type().raw(), method)) {
        List<JavaType> types = Signatures.parametersOfFake(fake.step.type(), method);
        JavaType element =
            switch (types.size()) {
              case 0 -> JavaType.Plain.STRING;
              case 1 -> steps.boxed(types.getFirst());
              default -> ObserverSteps.generic(List.class, JavaType.Plain.OBJECT);
            };
        steps.view(
            fake, View.CALLS, ObserverSteps.generic(List.class, element), Operation.key(method), 0);
      }
    }
  }

  /** The arguments of the first calls and the last, unless one list can show them all. */
  private void arguments(Probe recorded) {
    Step fake = test.objectOf(recorded.step);
    boolean query = calls.isOfQuery(recorded.step, test);
    if (writable.test(recorded.after) && !fake.operation().isMock() && !query) {
      return;
    }
    Method method = fake.operation().fakedMethod(View.calledMethod(recorded.step)).orElseThrow();
    List<JavaType> types = Signatures.parametersOfFake(fake.type(), method);
    int named = types.size() - (method.isVarArgs() && fake.operation().isMock() ? 1 : 0);
    int count = recorded.after.asSize().map(Expected.Size::size).orElse(0);
    // An answer for one key says already what the code asks for.
    for (int call :
        shownIndices(query ? Math.min(count, fake.keysOf(method).isEmpty() ? 1 : 0) : count)) {
      for (int position = 0; position < named; position++) {
        JavaType type = steps.boxed(types.get(position));
        var _ =
            types.size() == 1
                ? steps.view(recorded, View.LIST_ELEMENT, type, call)
                : steps.view(recorded, View.ARGUMENT, type, call, position);
      }
    }
  }

  private static List<Integer> shownIndices(int size) {
    return IntStream.range(0, size)
        .filter(i -> i < MAX_ELEMENTS - 1 || i == size - 1)
        .boxed()
        .toList();
  }

  private void container(Probe probe, Shape shape, List<Expected> parts, int size) {
    JavaType type = probe.step.type();
    Class<?> raw = type.raw();
    boolean ordered = shape == Shape.LIST || shape == Shape.ORDERED;
    boolean sorted = SortedSet.class.isAssignableFrom(raw) || raw == LinkedHashSet.class;
    if (size > 0
        && (sorted
            || (ordered
                && Collection.class.isAssignableFrom(raw)
                && !List.class.isAssignableFrom(raw)))) {
      steps.copy(
          probe,
          View.LIST_OF,
          ObserverSteps.generic(List.class, steps.argument(type, Iterable.class, 0)));
      return;
    }
    if (writable.test(probe.after) || View.ITERATED.is(probe.step)) {
      return;
    }
    List<Integer> indices = shownIndices(size);
    if (type instanceof JavaType.ArrayOf array) {
      indices.forEach(i -> steps.view(probe, View.ARRAY_ELEMENT, array.element(), i));
    } else if (List.class.isAssignableFrom(raw)) {
      indices.forEach(
          i -> steps.view(probe, View.LIST_ELEMENT, steps.argument(type, List.class, 0), i));
    } else if (Collection.class.isAssignableFrom(raw) && size == 1) {
      steps.view(probe, View.ONLY_ELEMENT, steps.argument(type, Iterable.class, 0));
    } else if (Map.class.isAssignableFrom(raw)) {
      parts.forEach(each -> mapValue(probe, ((Expected.Parts) each).parts().getFirst()));
    } else if (shape == Shape.OPTIONAL) {
      steps.named(probe.step, "get|getAs\\w+").forEach(each -> probe.add(each, probe.source));
    }
  }

  private void mapValue(Probe map, Expected key) {
    JavaType type = steps.argument(map.step.type(), Map.class, 1);
    switch (key) {
      case Expected.Literal literal ->
          steps.view(map, View.MAP_VALUE, type, new Value.Literal(literal.value()));
      case Expected.Same(int index) when map.source != Source.STATE || index < test.size() - 1 ->
          steps.view(map, View.MAP_VALUE, type, test.steps().get(index).result());
      case Expected.Constant(String owner, String name) ->
          catalog.find(owner).stream()
              .flatMap(each -> catalog.operations().of(each).stream())
              .filter(each -> each.kind() == Messages.Kind.GET_FIELD && each.name().equals(name))
              .flatMap(each -> steps.call(null, each, null).stream())
              .forEach(
                  constant -> {
                    map.add(constant, map.source).delegates = true;
                    steps.view(map, View.MAP_VALUE, type, constant.result());
                  });
      default -> {}
    }
  }

  /** An object of a subclass that a test can name is cast to it. */
  private void object(Probe probe, String className) {
    Class<?> declared = probe.step.type().raw();
    Optional<Class<?>> subclass =
        catalog
            .find(className)
            .filter(each -> each != declared && declared.isAssignableFrom(each))
            .filter(each -> !Visibility.isJdk(each) && each.getTypeParameters().length == 0)
            .filter(each -> !Visibility.isJdk(declared) || declared == Object.class)
            .filter(catalog.visibility()::allows);
    if (subclass.isPresent()
        && (probe.source != Source.STATE
            || probe.depth > 0
            || catalog.isUnderTest(subclass.get()))) {
      Probe cast = steps.view(probe, View.CAST, JavaType.of(subclass.get()), className);
      probe.delegates = true;
      members(cast);
    } else if (!probe.step.isFake()
        || (catalog.isUnderTest(declared) && !probe.step.operation().isMock())) {
      members(probe);
    }
  }

  private void members(Probe probe) {
    Step step = probe.step;
    JavaType type = step.type();
    Class<?> raw = type.raw();
    boolean result = probe.source == Source.RESULT && probe.depth == 0;
    JavaType element = steps.argument(type, Iterable.class, 0);
    if (Stream.class.isAssignableFrom(raw) && result) {
      steps.copy(
          probe,
          View.COLLECTED,
          ObserverSteps.generic(List.class, steps.argument(type, Stream.class, 0)));
    } else if (BaseStream.class.isAssignableFrom(raw) && result) {
      steps.named(step, "toArray").forEach(each -> probe.add(each, probe.source));
    } else if (Iterator.class.isAssignableFrom(raw) && result) {
      for (int i = 0; i < MAX_ELEMENTS; i++) {
        steps.named(step, "next").forEach(each -> probe.add(each, probe.source));
      }
    } else if (Set.class.isAssignableFrom(raw) && !SortedSet.class.isAssignableFrom(raw)) {
      steps.view(probe, View.SET_OF, ObserverSteps.generic(Set.class, element));
    } else if (Collection.class.isAssignableFrom(raw)) {
      steps.view(probe, View.LIST_OF, ObserverSteps.generic(List.class, element));
    } else if (Map.class.isAssignableFrom(raw)) {
      steps.view(
          probe,
          View.MAP_OF,
          ObserverSteps.generic(
              Map.class, steps.argument(type, Map.class, 0), steps.argument(type, Map.class, 1)));
    } else if (Iterable.class.isAssignableFrom(raw)) {
      steps.view(probe, View.ITERATED, ObserverSteps.generic(Iterable.class, element));
    }
    boolean receiver =
        last.operation().hasReceiver() && last.arguments().getFirst().equals(step.result());
    Stream.concat(
            observers.of(raw).stream(), observers.productOf(raw).stream().filter(_ -> receiver))
        .distinct()
        .filter(each -> !receiver || each != last.operation())
        .flatMap(each -> steps.call(step, each, null).stream())
        .forEach(each -> probe.add(each, probe.source));
    if (receiver || result) {
      lookUps(step, raw)
          .filter(each -> each.operation() != last.operation())
          .forEach(each -> probe.add(each, probe.source));
    }
  }

  /** Looks up the arguments of the last call. */
  private Stream<Step> lookUps(@Nullable Step receiver, Class<?> type) {
    List<Value> keys =
        last.arguments().stream().skip(last.operation().hasReceiver() ? 1 : 0).distinct().toList();
    return observers
        .lookUpsOf(type)
        .flatMap(each -> keys.stream().flatMap(key -> steps.call(receiver, each, key).stream()))
        .limit(MAX_LOOK_UPS);
  }
}
