package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/** Recognises volatile accesses through a pointer that was made from a number. */
@NullMarked
final class RegisterAccess {
  private RegisterAccess() {}

  /** Whether a place has such an access, and none through another pointer that may be null. */
  static boolean isAt(Module module, SourceSpan where) {
    List<Boolean> accesses = new ArrayList<>();
    for (Function function : module.functions().values()) {
      List<Instruction> code =
          function.blocks().stream().flatMap(block -> block.instructions().stream()).toList();
      for (Instruction each : code) {
        if (!each.where().equals(where)) {
          continue;
        }
        if (each instanceof Instruction.Load load) {
          classify(load.address(), load.isVolatile(), code).ifPresent(accesses::add);
        } else if (each instanceof Instruction.Store store) {
          classify(store.address(), store.isVolatile(), code).ifPresent(accesses::add);
        }
      }
    }
    return !accesses.isEmpty() && !accesses.contains(false);
  }

  /** Whether an access is to a register; empty if it is to a variable, which is never null. */
  private static Optional<Boolean> classify(
      Value address, boolean isVolatile, List<Instruction> code) {
    if (address instanceof Value.GlobalAddress) {
      return Optional.empty();
    }
    Optional<Instruction> source =
        code.stream().filter(each -> each.defines().equals(Optional.of(address))).findFirst();
    return switch (source.orElse(null)) {
      case Instruction.PointerAdd add -> classify(add.base(), isVolatile, code);
      case Instruction.Allocate _ -> Optional.empty();
      case Instruction.Convert convert ->
          Optional.of(isVolatile && convert.conversion() == Instruction.Conversion.INT_TO_POINTER);
      case null, default -> Optional.of(false);
    };
  }
}
