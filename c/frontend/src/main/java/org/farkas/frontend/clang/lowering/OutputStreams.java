package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMGetCalledValue;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNumArgOperands;
import static org.bytedeco.llvm.global.LLVM.LLVMGetOperand;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAGlobalVariable;
import static org.bytedeco.llvm.global.LLVM.LLVMIsDeclaration;
import static org.farkas.frontend.clang.lowering.ModuleEditor.RUNTIME;
import static org.farkas.frontend.clang.lowering.ModuleEditor.callsOf;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.isCall;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;
import static org.farkas.frontend.clang.lowering.ModuleEditor.operands;
import static org.farkas.frontend.clang.lowering.ModuleEditor.replace;

import java.util.Map;
import java.util.regex.Pattern;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/** Removes the insertions into a {@code std::ostream}, or binds them to {@code output.cpp}. */
@NullMarked
record OutputStreams(ModuleEditor editor) {
  /** The operators and methods that write, and that return their stream. */
  private static final Pattern OUTPUT =
      Pattern.compile(
          "_ZNSolsE([a-z]|PKv|PFRSoS_E|PFRSt8ios_baseS0_E)|_ZStlsI.*St13basic_ostream.*"
              + "|_ZSt16__ostream_insertIc.*|_ZNSo(3putEc|5writeEPKc[il]|5flushEv)");

  private static final String FREE = "_ZStlsISt11char_traitsIcEERSt13basic_ostreamIcT_ES5_";

  /** The models that get the same arguments, by the patterns of symbols. */
  private static final Map<String, String> MODELS =
      Map.of(
          FREE + "[cha]|_ZNSo3putEc",
          "character",
          FREE + "PK[cha]",
          "text",
          "_ZStlsIcSt11char_traitsIcESaIcEE.*St7__cxx1112basic_string.*",
          "string",
          "_ZSt16__ostream_insertIc.*|_ZNSo5writeE.*",
          "block",
          "_ZNSolsE([bstijlmxy])",
          "$1");

  /** Must follow {@link Unwinding}, which leaves only plain calls. */
  void lower() {
    boolean modelled = exists(LLVMGetNamedFunction(editor.module, RUNTIME + "insert_other"));
    for (LLVMValueRef function : editor.functions()) {
      if (isOutput(function)) {
        for (LLVMValueRef call : callsOf(function)) {
          if (modelled && !isStandard(LLVMGetOperand(call, 0))) {
            collect(call, name(function));
          }
          replace(call, LLVMGetOperand(call, 0));
        }
      }
    }
  }

  private static boolean isOutput(LLVMValueRef function) {
    return OUTPUT.matcher(name(function)).matches() && LLVMIsDeclaration(function) != 0;
  }

  /** Output to {@code std::cout} and its like needs no code at all. */
  private static boolean isStandard(LLVMValueRef stream) {
    return isCall(stream)
        ? isOutput(LLVMGetCalledValue(stream)) && isStandard(LLVMGetOperand(stream, 0))
        : exists(LLVMIsAGlobalVariable(stream)) && LLVMIsDeclaration(stream) != 0;
  }

  private void collect(LLVMValueRef call, String symbol) {
    editor.before(call);
    LLVMValueRef[] arguments =
        operands(call).subList(0, LLVMGetNumArgOperands(call)).toArray(LLVMValueRef[]::new);
    for (Map.Entry<String, String> each : MODELS.entrySet()) {
      if (symbol.matches(each.getKey())) {
        editor.runtime("insert_" + symbol.replaceFirst(each.getKey(), each.getValue()), arguments);
        return;
      }
    }
    String manipulator = name(arguments[arguments.length - 1]);
    if (!symbol.equals("_ZNSo5flushEv") && !manipulator.startsWith("_ZSt5flush")) {
      editor.runtime(
          manipulator.startsWith("_ZSt4endl") ? "insert_line_end" : "insert_other", arguments[0]);
    }
  }
}
