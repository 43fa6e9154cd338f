package org.farkas.frontend.clang.bitcode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.javacpp.SizeTPointer;
import org.bytedeco.llvm.LLVM.LLVMBasicBlockRef;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;

/** LLVM-C's linked lists and strings as Java's. */
public final class Llvm {
  /** Allocating one takes longer than reading a name. */
  private static final ThreadLocal<SizeTPointer> LENGTH =
      ThreadLocal.withInitial(() -> new SizeTPointer(1).retainReference());

  private Llvm() {}

  public static List<LLVMValueRef> functions(LLVMModuleRef module) {
    return chain(LLVM.LLVMGetFirstFunction(module), f -> LLVM.LLVMGetNextFunction(f));
  }

  public static List<LLVMValueRef> globals(LLVMModuleRef module) {
    return chain(LLVM.LLVMGetFirstGlobal(module), g -> LLVM.LLVMGetNextGlobal(g));
  }

  public static List<LLVMValueRef> aliases(LLVMModuleRef module) {
    return chain(LLVM.LLVMGetFirstGlobalAlias(module), a -> LLVM.LLVMGetNextGlobalAlias(a));
  }

  /** The functions, variables and aliases. */
  public static List<LLVMValueRef> symbols(LLVMModuleRef module) {
    return Stream.of(functions(module), globals(module), aliases(module))
        .flatMap(List::stream)
        .toList();
  }

  public static List<LLVMBasicBlockRef> blocks(LLVMValueRef function) {
    return chain(LLVM.LLVMGetFirstBasicBlock(function), b -> LLVM.LLVMGetNextBasicBlock(b));
  }

  /** What uses a value now: the list stays as it is while users are replaced. */
  public static List<LLVMValueRef> users(LLVMValueRef value) {
    return chain(LLVM.LLVMGetFirstUse(value), u -> LLVM.LLVMGetNextUse(u)).stream()
        .map(LLVM::LLVMGetUser)
        .toList();
  }

  public static List<LLVMValueRef> instructions(LLVMBasicBlockRef block) {
    return chain(LLVM.LLVMGetFirstInstruction(block), i -> LLVM.LLVMGetNextInstruction(i));
  }

  public static List<LLVMValueRef> instructions(LLVMValueRef function) {
    List<LLVMValueRef> all = new ArrayList<>();
    blocks(function).forEach(block -> all.addAll(instructions(block)));
    return all;
  }

  public static List<LLVMValueRef> operands(LLVMValueRef user) {
    return IntStream.range(0, LLVM.LLVMGetNumOperands(user))
        .mapToObj(i -> LLVM.LLVMGetOperand(user, i))
        .toList();
  }

  /** A copy of a list, so the module may change under a loop. */
  private static <T extends Pointer> List<T> chain(T first, UnaryOperator<T> successor) {
    List<T> all = new ArrayList<>();
    for (T each = first; exists(each); each = successor.apply(each)) {
      all.add(each);
    }
    return all;
  }

  public static boolean exists(Pointer pointer) {
    return pointer != null && !pointer.isNull();
  }

  /** A value's name, or the empty string. */
  public static String name(LLVMValueRef value) {
    SizeTPointer length = LENGTH.get();
    return text(LLVM.LLVMGetValueName2(value, length), length.get());
  }

  public static void rename(LLVMValueRef value, String name) {
    LLVM.LLVMSetValueName2(value, name, name.getBytes(StandardCharsets.UTF_8).length);
  }

  public static boolean isUsed(LLVMValueRef value) {
    return exists(LLVM.LLVMGetFirstUse(value));
  }

  /** The name of the function that an instruction calls; empty if it calls none directly. */
  public static String callee(LLVMValueRef instruction) {
    int opcode = LLVM.LLVMGetInstructionOpcode(instruction);
    if (opcode != LLVM.LLVMCall && opcode != LLVM.LLVMInvoke) {
      return "";
    }
    LLVMValueRef called = LLVM.LLVMGetCalledValue(instruction);
    return LLVM.LLVMIsConstant(called) != 0 ? name(called) : "";
  }

  public static int attribute(String name) {
    return LLVM.LLVMGetEnumAttributeKindForName(name, name.length());
  }

  public static String text(BytePointer characters, long length) {
    if (length == 0 || !exists(characters)) {
      return "";
    }
    byte[] bytes = new byte[Math.toIntExact(length)];
    characters.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** A value as LLVM prints it; slow. */
  public static String print(LLVMValueRef value) {
    return take(LLVM.LLVMPrintValueToString(value));
  }

  public static String print(LLVMTypeRef type) {
    return take(LLVM.LLVMPrintTypeToString(type));
  }

  /** The text of a message, which is freed. */
  public static String take(BytePointer message) {
    if (message.isNull()) {
      return "";
    }
    String text = message.getString();
    LLVM.LLVMDisposeMessage(message);
    return text;
  }
}
