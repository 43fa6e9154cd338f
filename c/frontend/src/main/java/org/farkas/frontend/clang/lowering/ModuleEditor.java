package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMAddFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMAppendBasicBlockInContext;
import static org.bytedeco.llvm.global.LLVM.LLVMBasicBlockAsValue;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildCall2;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildICmp;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildLoad2;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildRet;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildRetVoid;
import static org.bytedeco.llvm.global.LLVM.LLVMCall;
import static org.bytedeco.llvm.global.LLVM.LLVMConstInt;
import static org.bytedeco.llvm.global.LLVM.LLVMConstNull;
import static org.bytedeco.llvm.global.LLVM.LLVMCreateBuilderInContext;
import static org.bytedeco.llvm.global.LLVM.LLVMDisposeBuilder;
import static org.bytedeco.llvm.global.LLVM.LLVMFunctionType;
import static org.bytedeco.llvm.global.LLVM.LLVMGetCalledValue;
import static org.bytedeco.llvm.global.LLVM.LLVMGetEnumAttributeKindForName;
import static org.bytedeco.llvm.global.LLVM.LLVMGetFirstBasicBlock;
import static org.bytedeco.llvm.global.LLVM.LLVMGetFirstFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetFirstGlobal;
import static org.bytedeco.llvm.global.LLVM.LLVMGetFirstInstruction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetFirstUse;
import static org.bytedeco.llvm.global.LLVM.LLVMGetInstructionOpcode;
import static org.bytedeco.llvm.global.LLVM.LLVMGetInstructionParent;
import static org.bytedeco.llvm.global.LLVM.LLVMGetModuleContext;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedGlobal;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNextBasicBlock;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNextFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNextGlobal;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNextInstruction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNextUse;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNumOperands;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNumSuccessors;
import static org.bytedeco.llvm.global.LLVM.LLVMGetOperand;
import static org.bytedeco.llvm.global.LLVM.LLVMGetReturnType;
import static org.bytedeco.llvm.global.LLVM.LLVMGetSuccessor;
import static org.bytedeco.llvm.global.LLVM.LLVMGetTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMGetUser;
import static org.bytedeco.llvm.global.LLVM.LLVMGetValueName2;
import static org.bytedeco.llvm.global.LLVM.LLVMGlobalGetValueType;
import static org.bytedeco.llvm.global.LLVM.LLVMInsertBasicBlockInContext;
import static org.bytedeco.llvm.global.LLVM.LLVMInsertIntoBuilderWithName;
import static org.bytedeco.llvm.global.LLVM.LLVMInstructionEraseFromParent;
import static org.bytedeco.llvm.global.LLVM.LLVMInstructionGetDebugLoc;
import static org.bytedeco.llvm.global.LLVM.LLVMInstructionRemoveFromParent;
import static org.bytedeco.llvm.global.LLVM.LLVMInt32TypeInContext;
import static org.bytedeco.llvm.global.LLVM.LLVMIntNE;
import static org.bytedeco.llvm.global.LLVM.LLVMInvoke;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAInstruction;
import static org.bytedeco.llvm.global.LLVM.LLVMPositionBuilderAtEnd;
import static org.bytedeco.llvm.global.LLVM.LLVMPositionBuilderBefore;
import static org.bytedeco.llvm.global.LLVM.LLVMReplaceAllUsesWith;
import static org.bytedeco.llvm.global.LLVM.LLVMSetCurrentDebugLocation2;
import static org.bytedeco.llvm.global.LLVM.LLVMSetSuccessor;
import static org.bytedeco.llvm.global.LLVM.LLVMVoidTypeInContext;
import static org.bytedeco.llvm.global.LLVM.LLVMVoidTypeKind;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.javacpp.SizeTPointer;
import org.bytedeco.llvm.LLVM.LLVMBasicBlockRef;
import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMContextRef;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Walks and changes one LLVM module. Lists are copies, so the module may change under a loop. */
@NullMarked
final class ModuleEditor implements AutoCloseable {
  /** The prefix of the functions and variables of {@code runtime.cpp}. */
  static final String RUNTIME = "__farkas_cxx_";

  /** LLVM-C's index of a function's own attributes. */
  static final int FUNCTION = -1;

  /** Allocating one takes longer than reading a name. */
  private static final ThreadLocal<SizeTPointer> LENGTH =
      ThreadLocal.withInitial(() -> new SizeTPointer(1).retainReference());

  final LLVMModuleRef module;
  final LLVMContextRef context;
  final LLVMBuilderRef builder;

  ModuleEditor(LLVMModuleRef module) {
    this.module = module;
    this.context = LLVMGetModuleContext(module);
    this.builder = LLVMCreateBuilderInContext(context);
  }

  static boolean exists(@Nullable Pointer pointer) {
    return pointer != null && !pointer.isNull();
  }

  static <T extends Pointer> List<T> chain(T first, UnaryOperator<T> next) {
    List<T> all = new ArrayList<>();
    for (T each = first; exists(each); each = next.apply(each)) {
      all.add(each);
    }
    return all;
  }

  List<LLVMValueRef> functions() {
    return chain(LLVMGetFirstFunction(module), each -> LLVMGetNextFunction(each));
  }

  List<LLVMValueRef> globals() {
    return chain(LLVMGetFirstGlobal(module), each -> LLVMGetNextGlobal(each));
  }

  static List<LLVMValueRef> instructions(LLVMBasicBlockRef block) {
    return chain(LLVMGetFirstInstruction(block), each -> LLVMGetNextInstruction(each));
  }

  static List<LLVMValueRef> instructions(LLVMValueRef function) {
    return chain(LLVMGetFirstBasicBlock(function), each -> LLVMGetNextBasicBlock(each)).stream()
        .flatMap(block -> instructions(block).stream())
        .toList();
  }

  static List<LLVMValueRef> users(LLVMValueRef value) {
    return chain(LLVMGetFirstUse(value), each -> LLVMGetNextUse(each)).stream()
        .map(use -> LLVMGetUser(use))
        .distinct()
        .toList();
  }

  static List<LLVMValueRef> operands(LLVMValueRef user) {
    return IntStream.range(0, LLVMGetNumOperands(user))
        .mapToObj(i -> LLVMGetOperand(user, i))
        .toList();
  }

  static String name(LLVMValueRef value) {
    SizeTPointer length = LENGTH.get();
    BytePointer text = LLVMGetValueName2(value, length);
    return length.get() == 0 ? "" : text.limit(length.get()).getString(StandardCharsets.UTF_8);
  }

  static boolean is(LLVMValueRef value, int opcode) {
    return exists(LLVMIsAInstruction(value)) && LLVMGetInstructionOpcode(value) == opcode;
  }

  static boolean isCall(LLVMValueRef value) {
    return is(value, LLVMCall) || is(value, LLVMInvoke);
  }

  static int attribute(String name) {
    return LLVMGetEnumAttributeKindForName(name, name.length());
  }

  /** The calls that name a function. */
  static List<LLVMValueRef> callsOf(LLVMValueRef function) {
    return users(function).stream()
        .filter(each -> isCall(each) && function.equals(LLVMGetCalledValue(each)))
        .toList();
  }

  /** Lets the builder insert before an instruction, with its place in the source. */
  void before(LLVMValueRef instruction) {
    LLVMPositionBuilderBefore(builder, instruction);
    LLVMSetCurrentDebugLocation2(builder, LLVMInstructionGetDebugLoc(instruction));
  }

  static void replace(LLVMValueRef instruction, LLVMValueRef value) {
    if (exists(LLVMGetFirstUse(instruction))) {
      LLVMReplaceAllUsesWith(instruction, value);
    }
    LLVMInstructionEraseFromParent(instruction);
  }

  LLVMValueRef integer(int value) {
    return LLVMConstInt(LLVMInt32TypeInContext(context), value, 1);
  }

  LLVMValueRef call(LLVMTypeRef type, LLVMValueRef callee, LLVMValueRef... arguments) {
    PointerPointer<LLVMValueRef> list = new PointerPointer<>(arguments.length + 1L);
    return LLVMBuildCall2(builder, type, callee, list.put(arguments), arguments.length, "");
  }

  /** Calls a function of {@code runtime.cpp}. */
  LLVMValueRef runtime(String name, LLVMValueRef... arguments) {
    LLVMValueRef function = LLVMGetNamedFunction(module, RUNTIME + name);
    return call(LLVMGlobalGetValueType(function), function, arguments);
  }

  /** Tests whether an exception is under way. */
  LLVMValueRef unwinding() {
    LLVMValueRef flag = LLVMGetNamedGlobal(module, RUNTIME + "unwinding");
    LLVMValueRef value = LLVMBuildLoad2(builder, LLVMGlobalGetValueType(flag), flag, "");
    return LLVMBuildICmp(builder, LLVMIntNE, value, integer(0), "");
  }

  /** Inserts what the reader turns into an unsupported instruction. */
  void unsupported(String reason) {
    String name = CppLowering.UNSUPPORTED + reason;
    LLVMTypeRef type =
        LLVMFunctionType(LLVMVoidTypeInContext(context), new PointerPointer<>(1), 0, 0);
    LLVMValueRef known = LLVMGetNamedFunction(module, name);
    call(type, exists(known) ? known : LLVMAddFunction(module, name, type));
  }

  /** Ends the builder's block with a return of a value that nobody reads. */
  void leave(LLVMValueRef function) {
    LLVMTypeRef result = LLVMGetReturnType(LLVMGlobalGetValueType(function));
    if (LLVMGetTypeKind(result) == LLVMVoidTypeKind) {
      LLVMBuildRetVoid(builder);
    } else {
      LLVMBuildRet(builder, LLVMConstNull(result));
    }
  }

  /** Lets the builder append to a new block of a function. */
  LLVMBasicBlockRef append(LLVMValueRef function) {
    LLVMBasicBlockRef block = LLVMAppendBasicBlockInContext(context, function, "");
    LLVMPositionBuilderAtEnd(builder, block);
    return block;
  }

  /**
   * Moves an instruction and those before it to a new block, which has no terminator yet. The old
   * block keeps its terminator, so the phis of its successors stay right.
   */
  LLVMBasicBlockRef splitAfter(LLVMValueRef last) {
    LLVMBasicBlockRef tail = LLVMGetInstructionParent(last);
    LLVMBasicBlockRef head = LLVMInsertBasicBlockInContext(context, tail, "");
    for (LLVMValueRef user : users(LLVMBasicBlockAsValue(tail))) {
      for (int i = 0; exists(LLVMIsAInstruction(user)) && i < LLVMGetNumSuccessors(user); i++) {
        if (LLVMGetSuccessor(user, i).equals(tail)) {
          LLVMSetSuccessor(user, i, head);
        }
      }
    }
    LLVMPositionBuilderAtEnd(builder, head);
    for (LLVMValueRef each : instructions(tail)) {
      LLVMSetCurrentDebugLocation2(builder, LLVMInstructionGetDebugLoc(each));
      String name = name(each);
      LLVMInstructionRemoveFromParent(each);
      LLVMInsertIntoBuilderWithName(builder, each, name);
      if (each.equals(last)) {
        break;
      }
    }
    return head;
  }

  @Override
  public void close() {
    LLVMDisposeBuilder(builder);
  }
}
