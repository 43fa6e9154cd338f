package org.farkas.frontend.clang.bitcode;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.exec.library.LibraryModels;

/**
 * Replaces instructions by simpler ones and by calls of library models before a module is read, so
 * that machine, formulas and checker need no meaning of their own for them. The native program is
 * not changed: every confirmed run compares the two.
 */
final class Lowering {
  private final BitcodeFile file;
  private final LLVMBuilderRef builder;

  private Lowering(BitcodeFile file, LLVMBuilderRef builder) {
    this.file = file;
    this.builder = builder;
  }

  static void apply(BitcodeFile file) {
    LLVMBuilderRef builder = LLVM.LLVMCreateBuilderInContext(file.context());
    try {
      Lowering lowering = new Lowering(file, builder);
      for (LLVMValueRef function : Llvm.functions(file.module())) {
        // Each step may leave work for the later ones.
        lowering.replace(function, each -> VectorOperations.reduction(lowering, each));
        if (VectorOperations.occurIn(function)) {
          file.run("scalarizer", function);
        }
        lowering.replace(function, new IntrinsicExpansions(lowering)::lowered);
        lowering.replace(function, new ExtendedOperations(lowering)::lowered);
      }
    } finally {
      LLVM.LLVMDisposeBuilder(builder);
    }
  }

  /** Builds what stands for an instruction; empty if that stays. */
  private interface Rule {
    Optional<LLVMValueRef> lowered(LLVMValueRef instruction);
  }

  private void replace(LLVMValueRef function, Rule rule) {
    for (LLVMValueRef instruction : Llvm.instructions(function)) {
      LLVM.LLVMPositionBuilderBefore(builder, instruction);
      LLVM.LLVMSetCurrentDebugLocation2(builder, LLVM.LLVMInstructionGetDebugLoc(instruction));
      Optional<LLVMValueRef> replacement = rule.lowered(instruction);
      if (replacement.isPresent()) {
        LLVM.LLVMReplaceAllUsesWith(instruction, replacement.get());
        LLVM.LLVMInstructionEraseFromParent(instruction);
      }
    }
  }

  /** Stands before the instruction that is being replaced, and has its place in the source. */
  LLVMBuilderRef builder() {
    return builder;
  }

  LLVMTypeRef integer(int bits) {
    return LLVM.LLVMIntTypeInContext(file.context(), bits);
  }

  /** A constant of type {@code int}. */
  LLVMValueRef constant(int value) {
    return LLVM.LLVMConstInt(integer(Integer.SIZE), value, 1);
  }

  /** Calls a function, which is declared if need be. */
  LLVMValueRef call(String name, LLVMTypeRef result, LLVMValueRef... arguments) {
    LLVMTypeRef[] parameters =
        Stream.of(arguments).map(LLVM::LLVMTypeOf).toArray(LLVMTypeRef[]::new);
    LLVMTypeRef type =
        LLVM.LLVMFunctionType(result, new PointerPointer<>(parameters), parameters.length, 0);
    LLVMValueRef function = LLVM.LLVMGetNamedFunction(file.module(), name);
    if (!Llvm.exists(function)) {
      function = LLVM.LLVMAddFunction(file.module(), name, type);
    }
    return LLVM.LLVMBuildCall2(
        builder, type, function, new PointerPointer<>(arguments), arguments.length, "");
  }

  /** Calls an intrinsic whose operands and result have one type. */
  LLVMValueRef intrinsic(String operation, LLVMValueRef left, LLVMValueRef right) {
    String name = "llvm." + operation;
    LLVMTypeRef[] types = {LLVM.LLVMTypeOf(left)};
    LLVMValueRef function =
        LLVM.LLVMGetIntrinsicDeclaration(
            file.module(),
            LLVM.LLVMLookupIntrinsicID(name, name.length()),
            new PointerPointer<>(types),
            1);
    return call(Llvm.name(function), types[0], left, right);
  }

  /** Whether a name means the C library's function, not something of the file's own. */
  boolean isOfLibrary(String name) {
    LLVMValueRef function = LLVM.LLVMGetNamedFunction(file.module(), name);
    return LibraryModels.treatment(name) != LibraryModels.Treatment.STUB
        && (!Llvm.exists(function) || LLVM.LLVMIsDeclaration(function) != 0)
        && !Llvm.exists(LLVM.LLVMGetNamedGlobal(file.module(), name));
  }

  static LLVMValueRef[] arguments(LLVMValueRef call) {
    return IntStream.range(0, LLVM.LLVMGetNumArgOperands(call))
        .mapToObj(i -> LLVM.LLVMGetOperand(call, i))
        .toArray(LLVMValueRef[]::new);
  }

  static int typeKind(LLVMValueRef value) {
    return LLVM.LLVMGetTypeKind(LLVM.LLVMTypeOf(value));
  }
}
