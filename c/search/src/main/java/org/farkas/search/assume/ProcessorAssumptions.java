package org.farkas.search.assume;

import java.util.ArrayList;
import java.util.List;
import org.farkas.exec.library.LibraryModels;
import org.farkas.ir.Block;
import org.farkas.ir.Instruction;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.search.UnitCode;

/** What verdicts rest on where a processor can do more than the machine does. */
final class ProcessorAssumptions {
  private ProcessorAssumptions() {}

  static List<Assumption> of(UnitCode unit) {
    List<Block> blocks =
        unit.functions().stream()
            .flatMap(name -> unit.module().functions().get(name).blocks().stream())
            .toList();
    List<Assumption> result = new ArrayList<>();
    if (ExtendedInputs.mayOccurIn(unit)) {
      result.add(AssumptionTemplate.VALID_LONG_DOUBLES.of());
    }
    if (unit.module().pointerBytes() == Integer.BYTES
        && blocks.stream()
            .flatMap(block -> block.instructions().stream())
            .anyMatch(ProcessorAssumptions::returnsThroughX87)) {
      result.add(AssumptionTemplate.QUIET_NANS.of());
    }
    if (blocks.stream().anyMatch(ProcessorAssumptions::comparesAndExchanges)) {
      result.add(AssumptionTemplate.NO_SPURIOUS_FAILURE.of());
    }
    if (unit.functions().stream()
        .filter(name -> !LibraryModels.owns(name))
        .flatMap(name -> unit.module().functions().get(name).instructions())
        .anyMatch(Instruction.FloatBinary.class::isInstance)) {
      result.add(AssumptionTemplate.ROUNDING.of());
    }
    return result;
  }

  /** Loading a narrower number into the x87 converts it; one of its own format stays as it is. */
  private static boolean returnsThroughX87(Instruction instruction) {
    return instruction instanceof Instruction.Call call
        && call.result()
            .map(Value::type)
            .filter(
                type -> type instanceof Type.Float(Type.Format format) && format != Type.Format.X87)
            .isPresent();
  }

  /**
   * In the IR a compare-exchange, weak or strong, is an atomic load whose value becomes a member of
   * the pair that is its result.
   */
  private static boolean comparesAndExchanges(Block block) {
    List<Value> loaded = new ArrayList<>();
    for (Instruction instruction : block.instructions()) {
      if (instruction instanceof Instruction.Load load && load.isVolatile()) {
        loaded.add(load.result());
      } else if (instruction instanceof Instruction.InsertMember
          && Operands.of(instruction).stream().anyMatch(loaded::contains)) {
        return true;
      }
    }
    return false;
  }
}
