package org.farkas.frontend.clang.bitcode;

import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;

/** Computes with vectors element by element; what LLVM's scalarizer leaves is unsupported. */
final class VectorOperations {
  private static final String REDUCE = "vector.reduce.";
  private static final Map<String, Integer> OPCODES =
      Map.of(
          "add",
          LLVM.LLVMAdd,
          "mul",
          LLVM.LLVMMul,
          "and",
          LLVM.LLVMAnd,
          "or",
          LLVM.LLVMOr,
          "xor",
          LLVM.LLVMXor);
  private static final Map<String, String> INTRINSICS =
      Map.of(
          "smax",
          "smax",
          "smin",
          "smin",
          "umax",
          "umax",
          "umin",
          "umin",
          "fmax",
          "maxnum",
          "fmin",
          "minnum",
          "fmaximum",
          "maximum",
          "fminimum",
          "minimum");

  private VectorOperations() {}

  /** Whether a function does more with vectors than move them, as calls do with small structs. */
  static boolean occurIn(LLVMValueRef function) {
    for (LLVMValueRef instruction : Llvm.instructions(function)) {
      int opcode = LLVM.LLVMGetInstructionOpcode(instruction);
      if (Lowering.typeKind(instruction) == LLVM.LLVMVectorTypeKind
          && (Obstacles.computes(opcode)
              || opcode == LLVM.LLVMShuffleVector
              || opcode == LLVM.LLVMCall && !Intrinsics.name(instruction).isEmpty())) {
        return true;
      }
    }
    return false;
  }

  /** What {@code __builtin_reduce_add} and the like give. */
  static Optional<LLVMValueRef> reduction(Lowering lowering, LLVMValueRef call) {
    String name =
        LLVM.LLVMGetInstructionOpcode(call) == LLVM.LLVMCall ? Intrinsics.operation(call) : "";
    String operation = name.startsWith(REDUCE) ? name.substring(REDUCE.length()) : "";
    if (!OPCODES.containsKey(operation) && !INTRINSICS.containsKey(operation)) {
      return Optional.empty();
    }
    LLVMValueRef vector = LLVM.LLVMGetOperand(call, 0);
    return IntStream.range(0, LLVM.LLVMGetVectorSize(LLVM.LLVMTypeOf(vector)))
        .mapToObj(
            i -> LLVM.LLVMBuildExtractElement(lowering.builder(), vector, lowering.constant(i), ""))
        .reduce(
            (left, right) ->
                OPCODES.containsKey(operation)
                    ? LLVM.LLVMBuildBinOp(
                        lowering.builder(), OPCODES.get(operation), left, right, "")
                    : lowering.intrinsic(INTRINSICS.get(operation), left, right));
  }
}
