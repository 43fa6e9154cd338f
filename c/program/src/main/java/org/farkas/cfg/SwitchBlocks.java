package org.farkas.cfg;

import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;

/**
 * Where a switch of the source leads. Labels with long ranges are compared one after the other,
 * each in a block of its own that does nothing else.
 */
public final class SwitchBlocks {
  private SwitchBlocks() {}

  /**
   * The blocks that select a label, and those that labels lead to.
   *
   * @param block that ends with the switch, or with its first comparison
   */
  public static Set<Integer> behind(Function function, Block block) {
    return Reachable.fromAll(
        block.terminator().successors(),
        index -> {
          Block next = function.blocks().get(index);
          return selects(next) ? next.terminator().successors().stream() : Stream.empty();
        });
  }

  /** Whether a block only compares a number. */
  private static boolean selects(Block block) {
    return block.phis().isEmpty()
        && !block.instructions().isEmpty()
        && block.instructions().stream()
            .allMatch(i -> i instanceof Instruction.Binary || i instanceof Instruction.Compare);
  }
}
