package org.farkas.frontend.clang.bitcode;

import java.util.List;
import java.util.regex.Pattern;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;

/** Which of the compiler's built-in functions matter. */
final class Intrinsics {
  /** Hints for debuggers, optimisers and the processor: a single thread sees no effect. */
  private static final List<String> WITHOUT_MEANING =
      List.of(
          "llvm.dbg.",
          "llvm.lifetime.",
          "llvm.var.annotation",
          "llvm.invariant.",
          "llvm.experimental.noalias.scope.decl",
          "llvm.prefetch",
          "llvm.donothing",
          "llvm.clear_cache",
          "llvm.eh.unwind.init",
          "llvm.x86.sse.sfence",
          "llvm.x86.sse2.lfence",
          "llvm.x86.sse2.mfence",
          "llvm.x86.sse2.pause",
          "llvm.sideeffect",
          "llvm.pseudoprobe",
          "llvm.codeview.annotation");

  private static final Pattern PREFIX_AND_TYPES =
      Pattern.compile("^llvm\\.|(\\.(v\\d+)?[fip]\\d+)+$");

  private Intrinsics() {}

  /** The name of the intrinsic that a call calls, or the empty string. */
  static String name(LLVMValueRef call) {
    LLVMValueRef callee = LLVM.LLVMIsAFunction(LLVM.LLVMGetCalledValue(call));
    return Llvm.exists(callee) && LLVM.LLVMGetIntrinsicID(callee) != 0 ? Llvm.name(callee) : "";
  }

  /** That name without prefix and types: {@code sadd.sat} for {@code llvm.sadd.sat.i32}. */
  static String operation(LLVMValueRef call) {
    return PREFIX_AND_TYPES.matcher(name(call)).replaceAll("");
  }

  static boolean withoutMeaning(String name) {
    return WITHOUT_MEANING.stream().anyMatch(name::startsWith);
  }
}
