package org.farkas.jvm.existing;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The probes that were hit, by the slots of their classes. */
@NullMarked
public record Hits(Map<Integer, BitSet> bySlot) {
  Hits() {
    this(new HashMap<>());
  }

  void add(Hits other) {
    other.bySlot.forEach((slot, bits) -> bySlot.computeIfAbsent(slot, _ -> new BitSet()).or(bits));
  }
}
