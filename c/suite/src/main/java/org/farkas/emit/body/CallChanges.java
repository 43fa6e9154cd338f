package org.farkas.emit.body;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.exec.observe.Observation;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells what the function under test has changed from what the calls of the set-up have. */
@NullMarked
final class CallChanges {
  private final Observation.End end;

  /** By object, its changed bits. A pointer to a changed block counts as changed. */
  private final Map<Integer, BitSet> bits = new HashMap<>();

  /**
   * @param hasResult otherwise a call that changes nothing has only the blocks to show
   */
  CallChanges(Observation.End end, int inputs, boolean hasResult) {
    this.end = end;
    end.objects().forEach((id, after) -> bits.put(id, changed(end.afterSetUp().get(id), after)));
    boolean all = !hasResult && bits.values().stream().allMatch(BitSet::isEmpty);
    for (boolean grown = true; grown; ) {
      grown = false;
      for (Map.Entry<Integer, Contents> object : end.objects().entrySet()) {
        BitSet own = of(object.getKey());
        for (Map.Entry<Long, PointerTarget> pointer :
            object.getValue().value().pointers().entrySet()) {
          int bit = pointer.getKey().intValue() * Byte.SIZE;
          if (!own.get(bit)
              && pointer.getValue() instanceof PointerTarget.Into(int id, long _)
              && id >= inputs
              && bits.containsKey(id)
              && (all || !of(id).isEmpty())) {
            own.set(bit);
            grown = true;
          }
        }
      }
    }
  }

  BitSet of(int object) {
    return bits.getOrDefault(object, new BitSet());
  }

  /** The objects at the end, in which the pointers that show nothing new are unknown. */
  Map<Integer, Contents> objects() {
    Map<Integer, Contents> all = new HashMap<>();
    end.objects()
        .forEach(
            (id, after) -> {
              BitSet unknown = (BitSet) after.unknown().clone();
              after.value().pointers().keySet().stream()
                  .map(Long::intValue)
                  .filter(at -> !of(id).get(at * Byte.SIZE))
                  .forEach(unknown::set);
              all.put(id, new Contents(after.value(), unknown, after.computed(), after.single()));
            });
    return all;
  }

  private static BitSet changed(@Nullable Contents before, Contents after) {
    BitSet changed = before == null ? new BitSet() : between(before.value(), after.value());
    IntStream.range(0, after.value().sizeBytes())
        .filter(i -> before == null || before.unknown().get(i) != after.unknown().get(i))
        .forEach(i -> changed.set(i * Byte.SIZE, (i + 1) * Byte.SIZE));
    return changed;
  }

  static BitSet between(ObjectValue before, ObjectValue after) {
    BitSet changed = BitSet.valueOf(before.bytes());
    changed.xor(BitSet.valueOf(after.bytes()));
    Stream.concat(before.pointers().keySet().stream(), after.pointers().keySet().stream())
        .filter(at -> !before.targetAt(at).equals(after.targetAt(at)))
        .forEach(at -> changed.set(at.intValue() * Byte.SIZE));
    return changed.get(0, Math.min(before.sizeBytes(), after.sizeBytes()) * Byte.SIZE);
  }
}
