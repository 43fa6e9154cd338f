package org.farkas.frontend.clang.bitcode;

import java.util.List;
import java.util.OptionalLong;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;

/**
 * Answers {@code __builtin_constant_p} and {@code __builtin_object_size} as the compiler does
 * without optimisation: it knows no value of a variable, and an object only where its name is
 * written, with constant offsets; otherwise the answer is "unknown". This must happen before {@code
 * mem2reg}, after which more could be known than the native program knows.
 */
final class CompilerKnowledge {
  static final String OBJECT_SIZE = "llvm.objectsize.";
  private static final String IS_CONSTANT = "llvm.is.constant.";
  private static final int POINTER = 0;
  private static final int UNKNOWN_IS_ZERO = 1;
  private static final int DYNAMIC = 3;

  private CompilerKnowledge() {}

  /** Replaces calls by their answers; those stay of which the compiler may work out more. */
  static void resolve(LLVMModuleRef module, TypeReader types) {
    calls(module, OBJECT_SIZE)
        .forEach(call -> size(call, types).ifPresent(size -> replace(call, size)));
    calls(module, IS_CONSTANT)
        .forEach(call -> replace(call, isLiteral(LLVM.LLVMGetOperand(call, 0)) ? 1 : 0));
  }

  private static List<LLVMValueRef> calls(LLVMModuleRef module, String prefix) {
    return Llvm.functions(module).stream()
        .filter(function -> Llvm.name(function).startsWith(prefix))
        .flatMap(function -> Llvm.users(function).stream())
        .toList();
  }

  private static void replace(LLVMValueRef call, long answer) {
    LLVM.LLVMReplaceAllUsesWith(call, LLVM.LLVMConstInt(LLVM.LLVMTypeOf(call), answer, 0));
    LLVM.LLVMInstructionEraseFromParent(call);
  }

  /** Addresses are constants of the linker, not of the compiler. */
  private static boolean isLiteral(LLVMValueRef value) {
    return LLVM.LLVMIsConstant(value) != 0
        && !Llvm.exists(LLVM.LLVMIsAGlobalValue(value))
        && !Llvm.exists(LLVM.LLVMIsAConstantExpr(value));
  }

  private static OptionalLong size(LLVMValueRef call, TypeReader types) {
    LLVMValueRef address = LLVM.LLVMGetOperand(call, POINTER);
    OptionalLong known = bytesFrom(address, types);
    return known.isEmpty() && unknown(address, flag(call, DYNAMIC))
        ? OptionalLong.of(flag(call, UNKNOWN_IS_ZERO) ? 0 : -1)
        : known;
  }

  private static boolean flag(LLVMValueRef call, int argument) {
    return LLVM.LLVMIsNull(LLVM.LLVMGetOperand(call, argument)) == 0;
  }

  /** Whether the compiler surely gives up on an address that is no constant offset from a name. */
  private static boolean unknown(LLVMValueRef address, boolean dynamic) {
    if (isAddressComputation(address)) {
      return unknown(LLVM.LLVMGetOperand(address, 0), dynamic);
    }
    boolean named =
        LLVM.LLVMIsConstant(address) != 0 || Llvm.exists(LLVM.LLVMIsAAllocaInst(address));
    return Llvm.exists(LLVM.LLVMIsALoadInst(address)) || named && !dynamic;
  }

  /** Bytes from an address to the end of its object. */
  private static OptionalLong bytesFrom(LLVMValueRef address, TypeReader types) {
    if (isAddressComputation(address)) {
      AddressReader parts = AddressReader.read(address, types);
      OptionalLong whole = bytesFrom(parts.base(), types);
      return whole.isEmpty() || !parts.indices().isEmpty()
          ? OptionalLong.empty()
          : OptionalLong.of(Math.max(0, whole.getAsLong() - parts.constantBytes()));
    }
    if (Llvm.exists(LLVM.LLVMIsAGlobalVariable(address))) {
      return LLVM.LLVMIsDeclaration(address) != 0
          ? OptionalLong.empty()
          : OptionalLong.of(types.allocatedBytes(LLVM.LLVMGlobalGetValueType(address)));
    }
    if (Llvm.exists(LLVM.LLVMIsAAllocaInst(address))) {
      LLVMValueRef count = LLVM.LLVMIsAConstantInt(LLVM.LLVMGetOperand(address, 0));
      long element = types.allocatedBytes(LLVM.LLVMGetAllocatedType(address));
      return Llvm.exists(count)
          ? OptionalLong.of(element * LLVM.LLVMConstIntGetZExtValue(count))
          : OptionalLong.empty();
    }
    return OptionalLong.empty();
  }

  private static boolean isAddressComputation(LLVMValueRef value) {
    return switch (LLVM.LLVMGetValueKind(value)) {
      case LLVM.LLVMInstructionValueKind ->
          LLVM.LLVMGetInstructionOpcode(value) == LLVM.LLVMGetElementPtr;
      case LLVM.LLVMConstantExprValueKind ->
          LLVM.LLVMGetConstOpcode(value) == LLVM.LLVMGetElementPtr;
      default -> false;
    };
  }
}
