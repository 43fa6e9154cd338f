package org.farkas.jvm.classes;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Numbers the exceptional exits of a method's instructions, in one series with the branches. */
@NullMarked
final class FaultEdges {
  private final MethodNode method;
  private final Map<AbstractInsnNode, Map<Fault, Integer>> edges = new HashMap<>();

  /**
   * The copies of a {@code finally} block share their edges.
   *
   * @param newEdge gives the next number
   */
  FaultEdges(MethodFacts facts, FaultAnalysis analysis, ToIntFunction<Fault> newEdge) {
    this.method = facts.code().node();
    for (AbstractInsnNode each : method.instructions) {
      if (FaultInstrumenter.isSite(each) && facts.counts(each) && !method.name.equals("<clinit>")) {
        Map<Fault, Integer> own = new EnumMap<>(Fault.class);
        for (AbstractInsnNode copy : facts.copies(each).toList()) {
          Set<Fault> faults = analysis.of(copy);
          if (FaultInstrumenter.hidesReceiver(copy) && faults.remove(Fault.NULL)) {
            faults.add(Fault.CALL);
          }
          faults.forEach(fault -> own.computeIfAbsent(fault, newEdge::applyAsInt));
          edges.put(copy, own);
        }
      }
    }
  }

  Map<Fault, Integer> of(AbstractInsnNode instruction) {
    return edges.getOrDefault(instruction, Map.of());
  }

  /** The edges of each site in order, for {@link FaultInstrumenter}. */
  List<Map<Fault, Integer>> sites() {
    return Stream.of(method.instructions.toArray())
        .filter(FaultInstrumenter::isSite)
        .map(this::of)
        .toList();
  }
}
