package org.farkas.cfg;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;

/** Whether code turns pointers into numbers, so that it could tell where in memory objects lie. */
public final class PointerNumbers {
  private PointerNumbers() {}

  /** Whether more of a pointer matters to it than its target and whether it is NULL. */
  public static boolean looksAtAddress(Instruction instruction) {
    return switch (instruction) {
      case Instruction.Compare compare ->
          compare.left().type() instanceof Type.Pointer
              && !(compare.left() instanceof Value.Null)
              && !(compare.right() instanceof Value.Null);
      case Instruction.Convert convert ->
          convert.conversion() == Instruction.Conversion.POINTER_TO_INT;
      case Instruction.Binary _,
          Instruction.FloatBinary _,
          Instruction.FloatNegate _,
          Instruction.FloatCompare _,
          Instruction.Select _,
          Instruction.Allocate _,
          Instruction.Load _,
          Instruction.Store _,
          Instruction.PointerAdd _,
          Instruction.Call _,
          Instruction.ExtractMember _,
          Instruction.InsertMember _,
          Instruction.Freeze _,
          Instruction.Uninitialised _,
          Instruction.Unsupported _ ->
          false;
    };
  }

  /**
   * Whether one of the functions does.
   *
   * @param functions IR names
   */
  public static boolean areMadeBy(Module module, Collection<String> functions) {
    return functions.stream()
        .map(module.functions()::get)
        .anyMatch(function -> function != null && areMadeBy(function));
  }

  /** The difference of two pointers says nothing of where they lie. */
  private static boolean areMadeBy(Function function) {
    Set<Value> numbers = new HashSet<>();
    Set<Value> subtracted = new HashSet<>();
    for (Instruction instruction : function.instructions().toList()) {
      if (instruction instanceof Instruction.Convert convert
          && convert.conversion() == Instruction.Conversion.POINTER_TO_INT) {
        numbers.add(convert.result());
      } else if (instruction instanceof Instruction.Binary binary
          && binary.operator() == Instruction.BinaryOperator.SUB
          && numbers.contains(binary.left())
          && numbers.contains(binary.right())) {
        subtracted.add(binary.left());
        subtracted.add(binary.right());
      }
    }
    return !subtracted.containsAll(numbers);
  }
}
