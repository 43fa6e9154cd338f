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

/** Recognises accesses through a pointer that was made from a number, such as a base address. */
@NullMarked
final class RegisterAccess {
  private static final int MAX_CALLERS_DEEP = 3;

  private final Module module;

  private RegisterAccess(Module module) {
    this.module = module;
  }

  /** Whether a place has such an access, and none through another pointer that may be null. */
  static boolean isAt(Module module, SourceSpan where) {
    RegisterAccess registers = new RegisterAccess(module);
    List<Boolean> accesses = new ArrayList<>();
    for (Function function : module.functions().values()) {
      for (Instruction each :
          function.instructions().filter(it -> it.where().equals(where)).toList()) {
        if (each instanceof Instruction.Load load) {
          registers.classify(load.address(), function, 0).ifPresent(accesses::add);
        } else if (each instanceof Instruction.Store store) {
          registers.classify(store.address(), function, 0).ifPresent(accesses::add);
        }
      }
    }
    return !accesses.isEmpty() && !accesses.contains(false);
  }

  /** Whether an address is a register's; empty if it is a variable's, which is never null. */
  private Optional<Boolean> classify(Value address, Function function, int depth) {
    if (address instanceof Value.GlobalAddress) {
      return Optional.empty();
    }
    int parameter = function.parameters().indexOf(address);
    if (parameter >= 0) {
      return Optional.of(depth < MAX_CALLERS_DEEP && getsRegisters(function, parameter, depth));
    }
    return switch (source(address, function).orElse(null)) {
      case Instruction.PointerAdd add -> classify(add.base(), function, depth);
      case Instruction.Allocate _ -> Optional.empty();
      case Instruction.Convert convert ->
          Optional.of(
              convert.conversion() == Instruction.Conversion.INT_TO_POINTER
                  && !wasPointer(convert.operand(), function));
      case null, default -> Optional.of(false);
    };
  }

  /** Whether the callers pass registers for a parameter, and no other pointer that may be null. */
  private boolean getsRegisters(Function callee, int parameter, int depth) {
    List<Boolean> passed = new ArrayList<>();
    for (Function caller : module.functions().values()) {
      for (Instruction each : caller.instructions().toList()) {
        if (each instanceof Instruction.Call call
            && call.callee().equals(new Value.FunctionAddress(callee.name()))
            && parameter < call.arguments().size()) {
          classify(call.arguments().get(parameter), caller, depth + 1).ifPresent(passed::add);
        }
      }
    }
    return !passed.isEmpty() && !passed.contains(false);
  }

  /** Whether a number is computed from a pointer, as when code aligns or tags one. */
  private static boolean wasPointer(Value number, Function function) {
    return switch (source(number, function).orElse(null)) {
      case Instruction.Convert convert ->
          convert.conversion() == Instruction.Conversion.POINTER_TO_INT
              || wasPointer(convert.operand(), function);
      case Instruction.Binary binary ->
          wasPointer(binary.left(), function) || wasPointer(binary.right(), function);
      case null, default -> false;
    };
  }

  private static Optional<Instruction> source(Value value, Function function) {
    return function
        .instructions()
        .filter(each -> each.defines().equals(Optional.of(value)))
        .findFirst();
  }
}
