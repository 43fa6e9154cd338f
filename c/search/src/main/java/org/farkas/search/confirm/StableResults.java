package org.farkas.search.confirm;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.Snapshot;
import org.farkas.exec.machine.UnfaithfulStub;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** The results of a native run, without the bytes in which other runs of its inputs differ. */
@NullMarked
final class StableResults {
  private StableResults() {}

  /** All runs have returned. */
  static ConcreteRun of(
      NativeRun run, List<NativeRun> others, Optional<UnfaithfulStub> unfaithful) {
    SortedMap<String, Snapshot> variables = new TreeMap<>();
    run.variables()
        .forEach(
            (name, value) ->
                variables.put(
                    name,
                    stable(value, others, each -> each.variables().getOrDefault(name, value))));
    return new ConcreteRun(
        new PathEnd.Returned(),
        run.trace(),
        run.returned().map(value -> stable(value, others, each -> each.returned().orElse(value))),
        IntStream.range(0, run.after().size())
            .mapToObj(id -> stable(run.after().get(id), others, each -> each.after().get(id)))
            .toList(),
        variables,
        run.stubCalls(),
        run.trace().size(),
        0,
        Optional.empty(),
        unfaithful);
  }

  private static Snapshot stable(
      ObjectValue value, List<NativeRun> others, Function<NativeRun, ObjectValue> part) {
    BitSet unknown = new BitSet();
    for (ObjectValue other : others.stream().map(part).toList()) {
      for (int i = 0; i < value.sizeBytes(); i++) {
        if (value.byteAt(i) != other.byteAt(i)) {
          unknown.set(i);
        }
      }
      // One unknown byte keeps a test from comparing the pointer.
      value
          .pointers()
          .forEach(
              (offset, target) -> {
                if (!target.equals(other.pointers().get(offset))) {
                  unknown.set(Math.toIntExact(offset));
                }
              });
    }
    return new Snapshot(value, unknown);
  }
}
