package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.exec.memory.Contents;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.Played;
import org.farkas.testcase.Stop;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** Ends the waiting loops of one concrete run by flipping bits of what they poll. */
@NullMarked
final class WaitingLoops {
  /** A place that reads the same value so often in a row is waiting. */
  private static final int PATIENCE = 40;

  private static final int MAX_READS = 32;

  private final Execution x;
  private final Played played;
  private final Map<Effect, List<Long>> reads = new HashMap<>();

  /** By object, the number of its reads up to the end of its last loop. */
  private final Map<Effect, Integer> needed = new LinkedHashMap<>();

  private List<Object> lastPlace = List.of();
  private long polled;
  private int repeats;

  WaitingLoops(Execution x, Played played) {
    this.x = x;
    this.played = played;
  }

  /** A volatile number is about to be read. */
  void read(Effect effect, InputObject input, MemoryObject object) {
    Contents contents = x.memory().find(object);
    if (contents == null
        || !contents.plain(effect.offset(), effect.bytes())
        || played.stable().contains(input.name())) {
      return;
    }
    long value = contents.read(effect.offset(), effect.bytes());
    List<Object> place = List.of(effect, x.state.stack());
    repeats = place.equals(lastPlace) && (value == polled || repeats >= PATIENCE) ? repeats + 1 : 0;
    lastPlace = place;
    List<Long> values = reads.computeIfAbsent(effect, _ -> new ArrayList<>());
    int trial = repeats - PATIENCE;
    int width = effect.bytes() * Byte.SIZE;
    if (trial < 0) {
      polled = value;
      values.add(value);
    } else if (trial <= width + 1) {
      // One round of waiting stays, and the last trial follows it.
      values.subList(values.size() - (trial == 0 ? PATIENCE - 1 : 1), values.size()).clear();
      values.add(
          trial < width
              ? polled ^ (1L << trial)
              : trial == width ? 0 : -1L >>> (Long.SIZE - width));
      needed.put(effect, values.size());
      x.access.store(x.memory(), object, effect.offset(), width, values.getLast(), null);
    }
  }

  /** The inputs with the reads that the run has made; empty if it did not wait. */
  Optional<InputVector> listed(InputVector inputs) {
    if (needed.isEmpty() || Collections.max(needed.values()) > MAX_READS) {
      return Optional.empty();
    }
    List<InputObject> objects = new ArrayList<>(inputs.dynamicObjects());
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    List<StubCall> calls = new ArrayList<>(inputs.stubCalls());
    StubObjects.Room room = new StubObjects(x.program).room(x.state.inputState());
    needed.forEach(
        (effect, count) -> {
          calls.removeIf(it -> it.function().equals(effect.name()));
          for (int i = 0; i < count; i++) {
            calls.add(new StubCall(effect.name(), i, Optional.of(values.size()), new TreeMap<>()));
            objects.addAll(
                StubPointees.objects(
                    new InputObject.StubResult(effect.name(), i),
                    effect.label(inputs.layout(), i),
                    effect.number(),
                    1,
                    room.from(values.size())));
            values.add(
                ObjectValue.zero(effect.bytes())
                    .withBits(
                        0,
                        effect.bytes() * Byte.SIZE,
                        Objects.requireNonNull(reads.get(effect)).get(i)));
          }
        });
    return Optional.of(
        new InputVector(
            inputs.layout(), objects, values, calls, inputs.failingAllocations(), Stop.NONE));
  }
}
