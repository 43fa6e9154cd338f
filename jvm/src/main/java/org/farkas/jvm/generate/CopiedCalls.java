package org.farkas.jvm.generate;

import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.jvm.seeds.Datum;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns calls of an existing test into a sequence. What a generated test cannot write, such as the
 * test's mocks, is made as in any other sequence.
 */
@NullMarked
final class CopiedCalls {
  private final Catalog catalog;
  private final Signatures signatures;
  private final SequenceBuilder builder;
  private final List<Datum.Call> test;
  private final Map<Integer, Step> steps = new HashMap<>();

  CopiedCalls(Catalog catalog, Choices choices, List<Datum.Call> test) {
    this.catalog = catalog;
    this.signatures = new Signatures(catalog, choices.random());
    this.builder = new SequenceBuilder(catalog, choices, Sequence.EMPTY, 0);
    this.test = test;
  }

  /** The calls at some positions; empty if the essential one cannot be written. */
  Optional<Sequence> of(BitSet calls, int essential) {
    calls.stream().forEach(i -> step(test.get(i), null).ifPresent(step -> steps.put(i, step)));
    return Optional.of(builder.sequence()).filter(_ -> steps.containsKey(essential));
  }

  private Optional<Step> step(Datum.Call call, @Nullable JavaType wanted) {
    return catalog.find(call.owner()).stream()
        .flatMap(owner -> catalog.operations().of(owner).stream())
        .filter(each -> each.kind() == call.kind() && each.name().equals(call.name()))
        .filter(
            each ->
                !(each.member() instanceof Executable code)
                    || Operation.descriptor(code).equals(call.descriptor()))
        .findFirst()
        .flatMap(operation -> step(operation, call.arguments(), wanted));
  }

  private Optional<Step> step(Operation operation, List<Datum> given, @Nullable JavaType wanted) {
    Optional<Step> receiver =
        operation.hasReceiver() ? receiver(operation, given.getFirst()) : Optional.empty();
    if (operation.hasReceiver() && receiver.isEmpty()) {
      return Optional.empty();
    }
    Signatures.Signature signature =
        signatures.of(operation, receiver.map(Step::type).orElse(null), wanted).orElse(null);
    if (signature == null) {
      return Optional.empty();
    }
    // The files and addresses of a test are not those of the machine that runs the new one.
    boolean ownTexts = !JdkTypes.texts(operation.owner()).isEmpty();
    List<Value> arguments = new ArrayList<>();
    receiver.ifPresent(each -> arguments.add(each.result()));
    for (int i = arguments.size(); i < given.size(); i++) {
      JavaType type = signature.parameters().get(i);
      arguments.add(value(operation, i, ownTexts ? Datum.unknown() : given.get(i), type));
    }
    return operation.needsObject() && arguments.getFirst().equals(Value.NULL)
        ? Optional.empty()
        : Optional.of(
            builder.insert(operation, signature.result(), signature.parameters(), arguments));
  }

  /** A framework may have injected the object under test. */
  private Optional<Step> receiver(Operation operation, Datum given) {
    return known(given)
        .or(
            () ->
                catalog.isUnderTest(operation.owner())
                    ? builder.instancesOf(operation.owner()).stream()
                        .findFirst()
                        .or(() -> builder.instance(signatures.receiverFor(operation, null), 0))
                    : Optional.empty())
        .filter(each -> !builder.isStandIn(each));
  }

  private Optional<Step> known(Datum datum) {
    return datum instanceof Datum.Result(int call)
        ? Optional.ofNullable(steps.get(call))
        : Optional.empty();
  }

  private Value value(Operation operation, int index, Datum datum, JavaType type) {
    Optional<Value> copied =
        switch (datum) {
          case Datum.Constant(Object value) -> literal(value, type);
          case Datum.Result(int call) ->
              fitting(known(datum), type)
                  // The first copy may have other type arguments.
                  .or(
                      () ->
                          fitting(
                              known(datum)
                                  .filter(each -> type.raw().isAssignableFrom(each.type().raw()))
                                  .flatMap(_ -> step(test.get(call), type)),
                              type));
          case Datum.Elements(List<Datum> items) -> fitting(elements(items, type), type);
          case Datum.ClassLiteral(String name) ->
              fitting(catalog.visible(name).map(builder::classLiteral), type);
          case Datum.Unknown _ -> Optional.empty();
        };
    return copied.orElseGet(() -> builder.argument(operation, index, type, 1));
  }

  private static Optional<Value> fitting(Optional<Step> step, JavaType type) {
    return step.filter(each -> each.type().fits(type)).map(Step::result);
  }

  private static Optional<Value> literal(@Nullable Object value, JavaType type) {
    Class<?> box = JdkTypes.boxed(type.raw());
    if (value == null) {
      return Optional.of(Value.NULL).filter(_ -> !type.raw().isPrimitive());
    }
    if (type.raw().isPrimitive() && value instanceof Number number) {
      return Optional.of(
          new Value.Literal(
              box == Boolean.class ? number.intValue() != 0 : Numbers.as(box, number)));
    }
    return Optional.<Value>of(new Value.Literal(value))
        .filter(_ -> box == value.getClass() || JavaType.of(value.getClass()).fits(type));
  }

  private Optional<Step> elements(List<Datum> items, JavaType type) {
    return builder
        .layoutOf(type)
        .filter(layout -> items.size() % layout.parts().size() == 0)
        .map(
            layout -> {
              List<JavaType> types = new ArrayList<>();
              List<Value> values = new ArrayList<>();
              for (Datum item : items) {
                types.add(layout.parts().get(types.size() % layout.parts().size()));
                values.add(value(layout.operation(), -1, item, types.getLast()));
              }
              return builder.insert(layout.operation(), layout.type(), types, values);
            });
  }
}
