package org.farkas.jvm.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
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

/** Makes the steps that follow the regular steps of one test. */
@NullMarked
final class ObserverSteps {
  private final Catalog catalog;
  private final Signatures signatures;
  private final Sequence test;
  private int nextId;

  ObserverSteps(Catalog catalog, Sequence test) {
    this.catalog = catalog;
    this.signatures = new Signatures(catalog, new SplittableRandom(0));
    this.test = test;
    this.nextId = 1 + test.steps().stream().mapToInt(Step::id).max().orElse(0);
  }

  /** The same call once more. */
  Step repeated(Step step) {
    return step.copy(nextId++, step.arguments());
  }

  Stream<Step> named(Step receiver, String name) {
    return catalog.operations().of(receiver.type().raw()).stream()
        .filter(each -> each.parameters().isEmpty() && each.name().matches(name))
        .flatMap(each -> call(receiver, each, null).stream())
        .limit(1);
  }

  Optional<Step> call(@Nullable Step receiver, Operation operation, @Nullable Value argument) {
    if (operation.hasReceiver() != (receiver != null)) {
      return Optional.empty();
    }
    List<Value> arguments =
        Stream.<Value>concat(
                Stream.ofNullable(receiver).map(Step::result), Stream.ofNullable(argument))
            .toList();
    return signatures
        .of(operation, receiver == null ? null : receiver.type(), null)
        .filter(each -> argument == null || fits(argument, each.parameters().getLast()))
        .map(each -> new Step(nextId++, operation, each.result(), each.parameters(), arguments));
  }

  private boolean fits(Value argument, JavaType parameter) {
    return switch (argument) {
      case Value.Literal(Object value) -> JdkTypes.boxed(parameter.raw()).isInstance(value);
      case Value.Reference used -> test.step(used).type().fits(parameter);
    };
  }

  /** Adds a view that shows all of a value. */
  void copy(Probe probe, View view, JavaType type) {
    probe.delegates = true;
    view(probe, view, type);
  }

  Probe view(Probe probe, View view, JavaType type, Object... further) {
    return probe.add(viewOf(probe.step, view, type, further), probe.source);
  }

  /** The further arguments are {@link Value}s or literals. */
  Step viewOf(Step object, View view, JavaType type, Object... further) {
    List<Value> arguments = new ArrayList<>(List.of(object.result()));
    Stream.of(further)
        .forEach(
            each -> arguments.add(each instanceof Value value ? value : new Value.Literal(each)));
    List<JavaType> parameters = Collections.nCopies(arguments.size(), JavaType.Plain.OBJECT);
    return new Step(nextId++, view.operation(catalog), type, parameters, arguments);
  }

  /** A type argument of a type as one of its supertypes. */
  JavaType argument(JavaType type, Class<?> parent, int index) {
    List<JavaType> arguments =
        parent.isAssignableFrom(type.raw()) ? type.as(parent).arguments() : List.of();
    return arguments.isEmpty()
        ? JavaType.Plain.OBJECT
        : catalog.visibility().denotable(arguments.get(index));
  }

  JavaType boxed(JavaType type) {
    return type.raw().isPrimitive()
        ? JavaType.of(JdkTypes.boxed(type.raw()))
        : catalog.visibility().denotable(type);
  }

  static JavaType generic(Class<?> raw, JavaType... arguments) {
    return new JavaType.Plain(raw, List.of(arguments));
  }
}
