package org.farkas.frontend.clang.bitcode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bytedeco.javacpp.SizeTPointer;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.lowering.CppLowering;
import org.farkas.ir.Barrier;
import org.farkas.ir.Instruction;
import org.farkas.ir.Value;

/** Calls, also of the compiler's built-in functions and of assembler text. */
final class CallReader {
  private final FunctionContext function;

  CallReader(FunctionContext function) {
    this.function = function;
  }

  void read(LLVMValueRef call, List<Instruction> out) {
    SourceSpan where = function.where(call);
    Optional<LocalNames.Local> local = function.module().uninitialised().variableOf(call);
    if (local.isPresent()) {
      out.add(
          new Instruction.Uninitialised(
              function.register(call),
              local.get().name(),
              function.module().lineInFunction(function.function(), local.get().line())));
      return;
    }
    LLVMValueRef callee = LLVM.LLVMGetCalledValue(call);
    if (Llvm.exists(LLVM.LLVMIsAInlineAsm(callee))) {
      assembler(call, callee, out);
      return;
    }
    String name = Llvm.name(callee);
    if (name.startsWith(CppLowering.UNSUPPORTED)) {
      out.add(function.unsupported(call, name.substring(CppLowering.UNSUPPORTED.length())));
      return;
    }
    String intrinsic = Intrinsics.name(call);
    if (Intrinsics.withoutMeaning(intrinsic)) {
      return;
    }
    if (intrinsic.startsWith(CompilerKnowledge.OBJECT_SIZE)) {
      out.add(function.unsupported(call, "an object size that the compiler computes"));
      return;
    }
    Value target = function.operand(callee, where, out);
    List<Value> arguments = new ArrayList<>();
    List<Long> byValueBytes = new ArrayList<>();
    for (int i = 0; i < LLVM.LLVMGetNumArgOperands(call); i++) {
      arguments.add(function.operand(call, i, out));
      byValueBytes.add(function.module().argumentTypeBytes(call, i, "byval").orElse(0));
    }
    out.add(
        new Instruction.Call(
            function.result(call),
            target,
            arguments,
            byValueBytes,
            LLVM.LLVMIsFunctionVarArg(LLVM.LLVMGetCalledFunctionType(call)) != 0,
            where));
  }

  /** An empty assembler text without operands only holds back the optimiser. */
  private void assembler(LLVMValueRef call, LLVMValueRef text, List<Instruction> out) {
    boolean operands = LLVM.LLVMGetNumArgOperands(call) > 0 || function.result(call).isPresent();
    if (operands || !text(text).isBlank()) {
      out.add(function.unsupported(call, Instruction.Unsupported.ASSEMBLER));
    } else {
      out.add(Barrier.at(function.where(call)));
    }
  }

  private static String text(LLVMValueRef assembler) {
    try (SizeTPointer length = new SizeTPointer(1)) {
      return Llvm.text(LLVM.LLVMGetInlineAsmAsmString(assembler, length), length.get());
    }
  }
}
