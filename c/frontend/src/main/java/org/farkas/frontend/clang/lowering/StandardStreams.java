package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.*;
import static org.farkas.frontend.clang.lowering.ModuleEditor.*;

import java.util.List;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.farkas.exec.library.StreamFunctions;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a C++ program read {@code stdin} through the models of C. With any other stream these
 * functions would be stubs, which need the types of C, so such a call is unsupported.
 */
@NullMarked
final class StandardStreams {
  /** The variables of the C library that point to its streams. */
  static final List<String> VARIABLES = List.of("stdin", "stdout", "stderr");

  private final ModuleEditor editor;

  StandardStreams(ModuleEditor editor) {
    this.editor = editor;
  }

  /** Whether a function reads the stream that it is given, and all its uses can be checked. */
  static boolean canRead(LLVMValueRef function) {
    String name = name(function);
    if (!StreamFunctions.contains(name) || StreamFunctions.moves(name)) {
      return false;
    }
    List<LLVMValueRef> calls = callsOf(function);
    return calls.size() == users(function).size()
        && (!StreamFunctions.takesDescriptor(name)
            || calls.stream().allMatch(call -> LLVMIsNull(LLVMGetOperand(call, 0)) != 0));
  }

  /** Puts the checks of {@code input.cpp} before each call that reads. */
  void check() {
    boolean console =
        exists(LLVMGetNamedGlobal(editor.module, "_ZSt3cin"))
            && exists(LLVMGetNamedFunction(editor.module, RUNTIME + "after_cin"));
    for (LLVMValueRef function : editor.functions()) {
      String name = name(function);
      if (LLVMIsDeclaration(function) == 0
          || !(StreamFunctions.readsOnlyInput(name) || canRead(function))) {
        continue;
      }
      for (LLVMValueRef call : callsOf(function)) {
        editor.before(call);
        if (StreamFunctions.contains(name) && !StreamFunctions.takesDescriptor(name)) {
          requireInput(LLVMGetOperand(call, StreamFunctions.argument(name)));
        }
        if (console) {
          editor.runtime("after_cin");
        }
      }
    }
  }

  private void requireInput(LLVMValueRef stream) {
    LLVMValueRef input = LLVMGetNamedGlobal(editor.module, "stdin");
    if (!exists(input)) {
      editor.unsupported("input from a FILE other than stdin");
    } else if (!is(stream, LLVMLoad) || !LLVMGetOperand(stream, 0).equals(input)) {
      editor.runtime(
          "require_stdin", stream, LLVMBuildLoad2(editor.builder, LLVMTypeOf(stream), input, ""));
    }
  }
}
