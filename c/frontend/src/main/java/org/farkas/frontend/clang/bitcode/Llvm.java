package org.farkas.frontend.clang.bitcode;

import java.nio.charset.StandardCharsets;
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
final class Llvm {
  private Llvm() {}

  static List<LLVMValueRef> functions(LLVMModuleRef module) {
    return chain(LLVM.LLVMGetFirstFunction(module), f -> LLVM.LLVMGetNextFunction(f));
  }

  static List<LLVMValueRef> globals(LLVMModuleRef module) {
    return chain(LLVM.LLVMGetFirstGlobal(module), g -> LLVM.LLVMGetNextGlobal(g));
  }

  static List<LLVMValueRef> aliases(LLVMModuleRef module) {
    return chain(LLVM.LLVMGetFirstGlobalAlias(module), a -> LLVM.LLVMGetNextGlobalAlias(a));
  }

  static List<LLVMBasicBlockRef> blocks(LLVMValueRef function) {
    return chain(LLVM.LLVMGetFirstBasicBlock(function), b -> LLVM.LLVMGetNextBasicBlock(b));
  }

  /** What uses a value now: the list stays as it is while users are replaced. */
  static List<LLVMValueRef> users(LLVMValueRef value) {
    return chain(LLVM.LLVMGetFirstUse(value), u -> LLVM.LLVMGetNextUse(u)).stream()
        .map(LLVM::LLVMGetUser)
        .toList();
  }

  static List<LLVMValueRef> instructions(LLVMBasicBlockRef block) {
    return chain(LLVM.LLVMGetFirstInstruction(block), i -> LLVM.LLVMGetNextInstruction(i));
  }

  static List<LLVMValueRef> instructions(LLVMValueRef function) {
    return blocks(function).stream().flatMap(block -> instructions(block).stream()).toList();
  }

  static List<LLVMValueRef> operands(LLVMValueRef user) {
    return IntStream.range(0, LLVM.LLVMGetNumOperands(user))
        .mapToObj(i -> LLVM.LLVMGetOperand(user, i))
        .toList();
  }

  /** A copy of a list, so the module may change under a loop. */
  private static <T extends Pointer> List<T> chain(T first, UnaryOperator<T> successor) {
    return Stream.iterate(first, Llvm::exists, successor).toList();
  }

  static boolean exists(Pointer pointer) {
    return pointer != null && !pointer.isNull();
  }

  /** A value's name, or the empty string. */
  static String name(LLVMValueRef value) {
    try (SizeTPointer length = new SizeTPointer(1)) {
      return text(LLVM.LLVMGetValueName2(value, length), length.get());
    }
  }

  static String text(BytePointer characters, long length) {
    if (length == 0 || !exists(characters)) {
      return "";
    }
    byte[] bytes = new byte[Math.toIntExact(length)];
    characters.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** A value as LLVM prints it; slow. */
  static String print(LLVMValueRef value) {
    return take(LLVM.LLVMPrintValueToString(value));
  }

  static String print(LLVMTypeRef type) {
    return take(LLVM.LLVMPrintTypeToString(type));
  }

  /** The text of a message, which is freed. */
  static String take(BytePointer message) {
    if (message.isNull()) {
      return "";
    }
    String text = message.getString();
    LLVM.LLVMDisposeMessage(message);
    return text;
  }
}
