package org.farkas.cfg;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;

/**
 * Which registers of a function hold values that may still be used. The phis of a block count as
 * evaluated on the way into it: their results are live at its start if they are used, the values
 * they choose from are used at the end of the block before.
 */
public final class LiveRegisters {
  private final Function function;

  /** By block, ascending. Bit sets would take the number of blocks times that of registers. */
  private final int[][] atEnd;

  private final int[][] atStart;

  private LiveRegisters(Function function) {
    this.function = function;
    this.atEnd = new int[function.blocks().size()][0];
    this.atStart = new int[function.blocks().size()][0];
  }

  public static LiveRegisters of(Function function) {
    LiveRegisters live = new LiveRegisters(function);
    DirectedGraph graph = FunctionGraph.of(function);

    boolean changed = true;
    while (changed) {
      changed = false;
      for (int block = graph.size() - 1; block >= 0; block--) {
        changed |= live.update(function.blocks().get(block), graph.successors(block));
      }
    }
    return live;
  }

  private boolean update(Block block, List<Integer> successors) {
    BitSet end = new BitSet();
    for (int successor : successors) {
      BitSet from = atStart(successor);
      for (Block.Phi phi : function.blocks().get(successor).phis()) {
        from.clear(phi.result().index());
      }
      end.or(from);
      for (Block.Phi phi : function.blocks().get(successor).phis()) {
        if (phi.incoming().containsKey(block.index())) {
          use(phi.incoming().get(block.index()), end);
        }
      }
    }
    atEnd[block.index()] = listOf(end);
    int[] start = listOf(at(block.index(), 0));
    boolean changed = !Arrays.equals(start, atStart[block.index()]);
    atStart[block.index()] = start;
    return changed;
  }

  /** The live registers just before a block's first instruction. */
  public BitSet atStart(int block) {
    return setOf(atStart[block]);
  }

  private static BitSet setOf(int[] registers) {
    BitSet set = new BitSet();
    for (int i = registers.length - 1; i >= 0; i--) {
      set.set(registers[i]);
    }
    return set;
  }

  private static int[] listOf(BitSet set) {
    int[] registers = new int[set.cardinality()];
    for (int i = 0, register = -1; i < registers.length; i++) {
      register = set.nextSetBit(register + 1);
      registers[i] = register;
    }
    return registers;
  }

  /** The live registers just before an instruction; their number stands for the terminator. */
  public BitSet at(int block, int instruction) {
    Block code = function.blocks().get(block);
    BitSet live = setOf(atEnd[block]);
    Operands.of(code.terminator()).forEach(value -> use(value, live));
    for (int i = code.instructions().size() - 1; i >= instruction; i--) {
      Instruction each = code.instructions().get(i);
      each.defines().ifPresent(register -> live.clear(register.index()));
      Operands.of(each).forEach(value -> use(value, live));
    }
    return live;
  }

  private static void use(Value value, BitSet live) {
    if (value instanceof Value.Register register) {
      live.set(register.index());
    }
  }
}
