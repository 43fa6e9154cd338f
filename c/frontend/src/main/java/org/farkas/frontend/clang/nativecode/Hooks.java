package org.farkas.frontend.clang.nativecode;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMContextRef;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.bitcode.Llvm;
import org.jspecify.annotations.NullMarked;

/** Inserts calls of the native run-time into a module. */
@NullMarked
final class Hooks implements AutoCloseable {
  final LLVMBuilderRef builder;
  final LLVMContextRef context;
  private final LLVMModuleRef module;
  private final Map<String, LLVMValueRef> declared = new HashMap<>();
  private final PointerPointer<Pointer> list = new PointerPointer<>(4);

  Hooks(BitcodeFile file) {
    this.context = file.context();
    this.module = file.module();
    this.builder = LLVM.LLVMCreateBuilderInContext(context);
  }

  void before(LLVMValueRef instruction) {
    LLVM.LLVMPositionBuilderBefore(builder, instruction);
    LLVM.LLVMSetCurrentDebugLocation2(builder, LLVM.LLVMInstructionGetDebugLoc(instruction));
  }

  void after(LLVMValueRef instruction) {
    LLVM.LLVMPositionBuilderBefore(builder, LLVM.LLVMGetNextInstruction(instruction));
    LLVM.LLVMSetCurrentDebugLocation2(builder, LLVM.LLVMInstructionGetDebugLoc(instruction));
  }

  /** Calls a function without a result, with up to four arguments. */
  void call(String name, LLVMValueRef... arguments) {
    call(declared.computeIfAbsent(name, _ -> declare(name, arguments)), arguments);
  }

  private LLVMValueRef call(LLVMValueRef function, LLVMValueRef... arguments) {
    // Clang has declared the handlers of UBSan without parameters.
    LLVMTypeRef type = LLVM.LLVMGlobalGetValueType(function);
    if (LLVM.LLVMCountParamTypes(type) != arguments.length) {
      type = typeOf(arguments);
    }
    return LLVM.LLVMBuildCall2(builder, type, function, list.put(arguments), arguments.length, "");
  }

  /** Lets a test change a volatile object before it is read, and override a weak function. */
  void letTestsPlay(LLVMValueRef instruction) {
    int opcode = LLVM.LLVMGetInstructionOpcode(instruction);
    if ((opcode == LLVM.LLVMLoad
            && (LLVM.LLVMGetVolatile(instruction) != 0
                || LLVM.LLVMGetOrdering(instruction) != LLVM.LLVMAtomicOrderingNotAtomic))
        || opcode == LLVM.LLVMAtomicRMW
        || opcode == LLVM.LLVMAtomicCmpXchg) {
      if (isPlain(LLVM.LLVMGetOperand(instruction, 0))) {
        before(instruction);
        call("__farkas_read", LLVM.LLVMGetOperand(instruction, 0));
      }
    } else if (opcode == LLVM.LLVMCall) {
      LLVMValueRef callee = LLVM.LLVMGetCalledValue(instruction);
      if (Llvm.exists(LLVM.LLVMIsAFunction(callee))
          && LLVM.LLVMGetLinkage(callee) == LLVM.LLVMWeakAnyLinkage) {
        LLVMTypeRef pointer = LLVM.LLVMTypeOf(callee);
        LLVMValueRef choice =
            declared.computeIfAbsent(
                "__farkas_weak",
                name ->
                    LLVM.LLVMAddFunction(
                        module, name, LLVM.LLVMFunctionType(pointer, list.put(0, pointer), 1, 0)));
        before(instruction);
        LLVM.LLVMSetOperand(
            instruction, LLVM.LLVMGetNumOperands(instruction) - 1, call(choice, callee));
      }
    }
  }

  private LLVMValueRef declare(String name, LLVMValueRef... arguments) {
    LLVMValueRef known = LLVM.LLVMGetNamedFunction(module, name);
    return Llvm.exists(known) ? known : LLVM.LLVMAddFunction(module, name, typeOf(arguments));
  }

  private LLVMTypeRef typeOf(LLVMValueRef... arguments) {
    list.put(Stream.of(arguments).map(LLVM::LLVMTypeOf).toArray(Pointer[]::new));
    return LLVM.LLVMFunctionType(LLVM.LLVMVoidTypeInContext(context), list, arguments.length, 0);
  }

  LLVMValueRef integer(int bits, long value) {
    return LLVM.LLVMConstInt(LLVM.LLVMIntTypeInContext(context, bits), value, 1);
  }

  LLVMValueRef widened(LLVMValueRef value, int bits, boolean signed) {
    return LLVM.LLVMBuildIntCast2(
        builder, value, LLVM.LLVMIntTypeInContext(context, bits), signed ? 1 : 0, "");
  }

  /** The size of one element of a local variable. */
  LLVMValueRef bytesOf(LLVMValueRef local) {
    return integer(
        Long.SIZE,
        LLVM.LLVMABISizeOfType(
            LLVM.LLVMGetModuleDataLayout(module), LLVM.LLVMGetAllocatedType(local)));
  }

  /** Whether a pointer is computed, and not just the address of a variable. */
  static boolean isComputed(LLVMValueRef pointer) {
    return LLVM.LLVMIsConstant(pointer) == 0
        && !Llvm.exists(LLVM.LLVMIsAAllocaInst(pointer))
        && isPlain(pointer);
  }

  /** Whether a value is one pointer of the usual address space. */
  static boolean isPlain(LLVMValueRef pointer) {
    LLVMTypeRef type = LLVM.LLVMTypeOf(pointer);
    return LLVM.LLVMGetTypeKind(type) == LLVM.LLVMPointerTypeKind
        && LLVM.LLVMGetPointerAddressSpace(type) == 0;
  }

  /** If an instruction is signed arithmetic, tells a hook whether it overflows. */
  void checkOverflow(LLVMValueRef instruction, String hook) {
    int opcode = LLVM.LLVMGetInstructionOpcode(instruction);
    boolean signed =
        switch (opcode) {
          case LLVM.LLVMAdd, LLVM.LLVMSub, LLVM.LLVMMul -> LLVM.LLVMGetNSW(instruction) != 0;
          case LLVM.LLVMSDiv, LLVM.LLVMSRem ->
              LLVM.LLVMIsConstant(LLVM.LLVMGetOperand(instruction, 1)) == 0
                  || LLVM.LLVMGetOperand(instruction, 1)
                      .equals(LLVM.LLVMConstAllOnes(LLVM.LLVMTypeOf(instruction)));
          case LLVM.LLVMCall ->
              Llvm.callee(instruction).startsWith("llvm.abs.")
                  && LLVM.LLVMIsNull(LLVM.LLVMGetOperand(instruction, 1)) == 0;
          default -> false;
        };
    if (signed && LLVM.LLVMGetTypeKind(LLVM.LLVMTypeOf(instruction)) == LLVM.LLVMIntegerTypeKind) {
      before(instruction);
      call(
          hook,
          widened(
              overflows(
                  opcode, LLVM.LLVMGetOperand(instruction, 0), LLVM.LLVMGetOperand(instruction, 1)),
              Integer.SIZE,
              false));
    }
  }

  private LLVMValueRef overflows(int opcode, LLVMValueRef left, LLVMValueRef right) {
    LLVMTypeRef type = LLVM.LLVMTypeOf(left);
    return switch (opcode) {
      case LLVM.LLVMAdd -> overflows("sadd", left, right);
      case LLVM.LLVMSub -> overflows("ssub", left, right);
      case LLVM.LLVMMul -> overflows("smul", left, right);
      case LLVM.LLVMCall -> overflows("ssub", LLVM.LLVMConstNull(type), left);
      default ->
          LLVM.LLVMBuildAnd(
              builder,
              overflows("ssub", LLVM.LLVMConstNull(type), left),
              LLVM.LLVMBuildICmp(builder, LLVM.LLVMIntEQ, right, LLVM.LLVMConstAllOnes(type), ""),
              "");
    };
  }

  private LLVMValueRef overflows(String operation, LLVMValueRef left, LLVMValueRef right) {
    String name = "llvm." + operation + ".with.overflow";
    LLVMValueRef function =
        LLVM.LLVMGetIntrinsicDeclaration(
            module,
            LLVM.LLVMLookupIntrinsicID(name, name.length()),
            list.put(0, LLVM.LLVMTypeOf(left)),
            1);
    return LLVM.LLVMBuildExtractValue(builder, call(function, left, right), 1, "");
  }

  @Override
  public void close() {
    LLVM.LLVMDisposeBuilder(builder);
  }
}
