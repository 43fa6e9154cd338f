package org.farkas.jvm.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * One statement of a test.
 *
 * @param id unique within its sequence; it stays the same when other steps come and go
 * @param type of the variable that holds its result
 * @param parameters the type of each argument; the receiver comes first
 */
@NullMarked
public record Step(
    int id, Operation operation, JavaType type, List<JavaType> parameters, List<Value> arguments) {
  public Value.Reference result() {
    return new Value.Reference(id);
  }

  public Step with(int position, Value argument) {
    List<Value> changed = new ArrayList<>(arguments);
    changed.set(position, argument);
    return new Step(id, operation, type, parameters, changed);
  }

  public Step replacing(Value old, Value other) {
    return new Step(
        id,
        operation,
        type,
        parameters,
        arguments.stream().map(each -> each.equals(old) ? other : each).toList());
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
}
