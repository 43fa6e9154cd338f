package org.farkas.jvm.agent;

import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Holds JaCoCo's probe arrays of the classes under test. */
@NullMarked
public final class Probes {
  private static final Map<String, boolean[]> ARRAYS = new ConcurrentHashMap<>();

  private Probes() {}

  /** Called by an instrumented class when it first runs. */
  public static boolean[] of(String className, int count) {
    return ARRAYS.computeIfAbsent(className, _ -> new boolean[count]);
  }

  static void forget() {
    ARRAYS.clear();
  }

  /** The probes that were hit since the last call. */
  static BitSet take(Map<String, Integer> offsets) {
    BitSet hit = new BitSet();
    ARRAYS.forEach(
        (name, probes) -> {
          // A library may still call the class of an earlier setup.
          Integer offset = offsets.get(name);
          for (int i = 0; offset != null && i < probes.length; i++) {
            if (probes[i]) {
              hit.set(offset + i);
              probes[i] = false;
            }
          }
        });
    return hit;
  }
}
