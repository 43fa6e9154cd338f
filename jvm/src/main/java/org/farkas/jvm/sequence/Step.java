package org.farkas.jvm.sequence;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.jspecify.annotations.NullMarked;

/**
 * One statement of a test.
 *
 * @param id unique within its sequence; it stays the same when other steps come and go
 * @param type of the variable that holds its result
 * @param parameters the type of each argument; the receiver comes first, and the values of the
 *     parts last
 * @param parts answers come before properties
 */
@NullMarked
public record Step(
    int id,
    Operation operation,
    JavaType type,
    List<JavaType> parameters,
    List<Value> arguments,
    List<Part> parts) {
  /** A step without parts. */
  public Step(
      int id,
      Operation operation,
      JavaType type,
      List<JavaType> parameters,
      List<Value> arguments) {
    this(id, operation, type, parameters, arguments, List.of());
  }

  /** The same call under another id, with other arguments. */
  public Step copy(int newId, List<Value> values) {
    return new Step(newId, operation, type, parameters, values, parts);
  }

  public Value.Reference result() {
    return new Value.Reference(id);
  }

  public Step with(int position, Value argument) {
    List<Value> changed = new ArrayList<>(arguments);
    changed.set(position, argument);
    return copy(id, changed);
  }

  public Step replacing(Value old, Value other) {
    return copy(id, arguments.stream().map(each -> each.equals(old) ? other : each).toList());
  }

  /** The number of arguments that make one element of its array or container. */
  public int elementWidth() {
    return Map.class.isAssignableFrom(operation.owner()) ? 2 : 1;
  }

  /** The same array or container without the elements in a range. */
  public Step withoutElements(int from, int to) {
    List<JavaType> types = new ArrayList<>(parameters);
    List<Value> values = new ArrayList<>(arguments);
    types.subList(from * elementWidth(), to * elementWidth()).clear();
    values.subList(from * elementWidth(), to * elementWidth()).clear();
    return new Step(id, operation, type, types, values);
  }

  /** The ids of the steps whose results it uses. */
  public IntStream uses() {
    return arguments.stream()
        .flatMapToInt(
            each ->
                each instanceof Value.Reference used
                    ? IntStream.of(used.step())
                    : IntStream.empty());
  }

  /** Whether it is a call on an object that may change that object. */
  public boolean modifiesReceiver() {
    return operation.hasReceiver()
        && arguments.getFirst() instanceof Value.Reference
        && (type.raw() == void.class || arguments.size() > 1);
  }

  public boolean isFake() {
    return operation.kind() == Kind.FAKE;
  }

  /**
   * The position of the value of a part among the arguments; without a value, where it would be.
   */
  public int positionOf(int part) {
    int position = arguments.size();
    for (Part each : parts.subList(part, parts.size())) {
      position -= each.hasValue() ? 1 : 0;
    }
    return position;
  }

  /** The part whose value is the argument at a position. */
  public Optional<Part> partAt(int position) {
    int current = arguments.size();
    for (Part each : parts.reversed()) {
      if (each.hasValue() && --current == position) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /** The indices of the parts that answer a method. */
  public List<Integer> answersOf(Method method) {
    return IntStream.range(0, parts.size())
        .filter(i -> parts.get(i).answers(method))
        .boxed()
        .toList();
  }

  /** The keys of the answers of a method; none if they are given in order. */
  public List<AnswerKey> keysOf(Method method) {
    return parts.stream()
        .filter(each -> each.answers(method))
        .flatMap(each -> Stream.ofNullable(each.key()))
        .toList();
  }

  /** The methods that have answers. */
  public List<Method> answered() {
    return parts.stream()
        .filter(each -> each.kind().isAnswer())
        .map(Part::method)
        .distinct()
        .toList();
  }

  /** The step with a part at an index. Type and value count only if the part has a value. */
  public Step withPart(int index, Part part, JavaType valueType, Value value) {
    List<JavaType> types = new ArrayList<>(parameters);
    List<Value> values = new ArrayList<>(arguments);
    List<Part> more = new ArrayList<>(parts);
    if (part.hasValue()) {
      types.add(positionOf(index), valueType);
      values.add(positionOf(index), value);
    }
    more.add(index, part);
    return new Step(id, operation, type, types, values, more);
  }

  public Step withoutPart(int index) {
    List<JavaType> types = new ArrayList<>(parameters);
    List<Value> values = new ArrayList<>(arguments);
    List<Part> fewer = new ArrayList<>(parts);
    if (fewer.remove(index).hasValue()) {
      types.remove(positionOf(index));
      values.remove(positionOf(index));
    }
    return new Step(id, operation, type, types, values, fewer);
  }

  public Step withoutAnswers(Method method) {
    Step step = this;
    for (int index : answersOf(method).reversed()) {
      step = step.withoutPart(index);
    }
    return step;
  }

  /** The exceptions that its statements declare. The answers of a mock are stubbed by calls. */
  public Stream<Class<?>> declaredExceptions() {
    return Stream.concat(
        operation.declaredExceptions().stream(),
        parts.stream()
            .filter(
                each ->
                    each.member() instanceof Method
                        && (operation.isMock() || !each.kind().isAnswer()))
            .flatMap(each -> Stream.of(each.method().getExceptionTypes())));
  }

  /** The values of its literal arguments, without null. */
  public Stream<Object> literals() {
    return arguments.stream()
        .flatMap(
            each ->
                each instanceof Value.Literal(Object value)
                    ? Stream.ofNullable(value)
                    : Stream.empty());
  }
}
