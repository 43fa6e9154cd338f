package org.farkas.search.shrink;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/**
 * Gives input objects other ids. Pointers to objects that get none become NULL.
 *
 * @param ids the new ids, by the old ones
 */
@NullMarked
public record Renumbering(Map<Integer, Integer> ids) {
  public InputObject of(InputObject old) {
    List<PointerSlot> slots = old.slots().stream().map(this::slot).toList();
    return old.renumbered(
        id(old.id()),
        old.origin() instanceof InputObject.Pointee(int owner, long offset)
            ? new InputObject.Pointee(id(owner), offset)
            : old.origin(),
        slots);
  }

  public ObjectValue of(ObjectValue old) {
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>(old.pointers());
    pointers.replaceAll((_, to) -> target(to).orElse(new PointerTarget.Null()));
    return new ObjectValue(old.bytes(), pointers);
  }

  public StubCall of(StubCall old) {
    SortedMap<Integer, Integer> outputs = new TreeMap<>(old.outputs());
    outputs.replaceAll((_, object) -> id(object));
    return new StubCall(old.function(), old.call(), old.result().map(this::id), outputs);
  }

  private PointerSlot slot(PointerSlot old) {
    return old.withChoices(old.choices().stream().flatMap(to -> target(to).stream()).toList());
  }

  private Optional<PointerTarget> target(PointerTarget old) {
    return old instanceof PointerTarget.Into(int object, long offset)
        ? Optional.ofNullable(ids.get(object)).map(id -> new PointerTarget.Into(id, offset))
        : Optional.of(old);
  }

  private int id(int old) {
    return Objects.requireNonNull(ids.get(old));
  }
}
