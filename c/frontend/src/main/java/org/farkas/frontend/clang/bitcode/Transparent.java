package org.farkas.frontend.clang.bitcode;

import java.util.List;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;

/** Instructions that only hand on one of their operands. */
final class Transparent {
  private static final List<String> FIRST_ARGUMENT =
      List.of(
          "llvm.expect.",
          "llvm.threadlocal.address.",
          "llvm.ptr.annotation.",
          "llvm.annotation.",
          "llvm.arithmetic.fence.",
          "llvm.launder.invariant.group",
          "llvm.strip.invariant.group",
          "llvm.ssa.copy");

  private Transparent() {}

  /** The operand that stands for the instruction, or null if the instruction does something. */
  static LLVMValueRef source(LLVMValueRef instruction) {
    return switch (LLVM.LLVMGetInstructionOpcode(instruction)) {
      case LLVM.LLVMGetElementPtr ->
          allIndicesZero(instruction) ? LLVM.LLVMGetOperand(instruction, 0) : null;
      case LLVM.LLVMCall -> {
        String name = Intrinsics.name(instruction);
        yield FIRST_ARGUMENT.stream().anyMatch(name::startsWith)
            ? LLVM.LLVMGetOperand(instruction, 0)
            : null;
      }
      default -> null;
    };
  }

  private static boolean allIndicesZero(LLVMValueRef address) {
    return Llvm.operands(address).stream().skip(1).allMatch(index -> LLVM.LLVMIsNull(index) != 0)
        && Lowering.typeKind(address) == LLVM.LLVMPointerTypeKind;
  }
}
