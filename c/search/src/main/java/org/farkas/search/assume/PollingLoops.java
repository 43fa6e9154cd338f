package org.farkas.search.assume;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.Loops;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Value;
import org.farkas.search.UnitCode;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the loops that only read memory, and so seem to wait for another thread or an interrupt.
 * Without {@code volatile} or an atomic that is a data race, which proofs exclude.
 */
@NullMarked
final class PollingLoops {
  private PollingLoops() {}

  /** The names of the user's functions that have such a loop. */
  static Set<String> in(UnitCode unit) {
    Set<String> names = new TreeSet<>();
    for (String name : unit.functions()) {
      Function function = unit.module().functions().get(name);
      if (function != null
          && !function.declaration()
          && unit.source().defines(name)
          && Loops.of(FunctionGraph.of(function), 0).loops().stream()
              .anyMatch(loop -> polls(unit, function, loop))) {
        names.add(unit.source().definesItself(name) ? name : unit.function().qualifiedName());
      }
    }
    return names;
  }

  private static boolean polls(UnitCode unit, Function function, Loops.Loop loop) {
    List<Block> blocks = loop.nodes().stream().map(function.blocks()::get).toList();
    List<Instruction> body = blocks.stream().flatMap(it -> it.instructions().stream()).toList();
    boolean advances =
        loop.headers().stream().anyMatch(it -> !function.blocks().get(it).phis().isEmpty());
    return body.stream().noneMatch(PollingLoops::acts)
        && body.stream()
            .anyMatch(
                each ->
                    each instanceof Instruction.Load load
                        && (!advances || isVariable(unit, load.address())));
  }

  private static boolean acts(Instruction instruction) {
    return instruction instanceof Instruction.Store
        || (instruction instanceof Instruction.Load load && load.isVolatile())
        || (instruction instanceof Instruction.Call && MarkCall.of(instruction).isEmpty());
  }

  private static boolean isVariable(UnitCode unit, Value address) {
    return address instanceof Value.GlobalAddress variable
        && unit.variables().contains(variable.name());
  }
}
