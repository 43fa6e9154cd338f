package org.farkas.frontend.clang.lowering;

import static org.farkas.frontend.clang.lowering.ModuleEditor.callsOf;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;

import java.util.Map;
import java.util.regex.Pattern;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/** Names the parts of C++ that have no model, by the functions that they use. */
@NullMarked
final class UnsupportedFeatures {
  private static final Map<Pattern, String> FEATURES =
      Map.of(
          Pattern.compile("llvm\\.coro\\.id"), "a coroutine",
          Pattern.compile("_ZNSt(6thread|7jthread)C[12]I.*|pthread_create"), "threads",
          Pattern.compile(
                  "_ZNSt18condition_variable4wait.*unique_lockISt5mutexE|pthread_cond_\\w*wait"),
              "waiting for another thread",
          Pattern.compile("_ZNK?St7__cxx1111basic_regex.*"), "a regular expression",
          Pattern.compile("_ZNK?St6locale.*"), "a locale",
          // These are inline, and the model of std::cin does not have the members that they use.
          Pattern.compile("_ZNK?St8ios_base\\d+[a-z_].*"), "the format of a stream");

  private UnsupportedFeatures() {}

  /** Puts an unsupported instruction before each call of such a function. */
  static void mark(ModuleEditor editor) {
    for (LLVMValueRef function : editor.functions()) {
      String symbol = name(function);
      FEATURES.forEach(
          (pattern, feature) -> {
            if (pattern.matcher(symbol).matches()) {
              for (LLVMValueRef call : callsOf(function)) {
                editor.before(call);
                editor.unsupported(feature);
              }
            }
          });
    }
  }
}
