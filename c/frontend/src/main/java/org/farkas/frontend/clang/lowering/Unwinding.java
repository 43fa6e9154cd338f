package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMAddCallSiteAttribute;
import static org.bytedeco.llvm.global.LLVM.LLVMArrayTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildBr;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildCondBr;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildExtractValue;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildICmp;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildInsertValue;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildSelect;
import static org.bytedeco.llvm.global.LLVM.LLVMCall;
import static org.bytedeco.llvm.global.LLVM.LLVMConstNull;
import static org.bytedeco.llvm.global.LLVM.LLVMCreateEnumAttribute;
import static org.bytedeco.llvm.global.LLVM.LLVMGetBasicBlockParent;
import static org.bytedeco.llvm.global.LLVM.LLVMGetCallSiteEnumAttribute;
import static org.bytedeco.llvm.global.LLVM.LLVMGetCalledFunctionType;
import static org.bytedeco.llvm.global.LLVM.LLVMGetCalledValue;
import static org.bytedeco.llvm.global.LLVM.LLVMGetClause;
import static org.bytedeco.llvm.global.LLVM.LLVMGetInstructionOpcode;
import static org.bytedeco.llvm.global.LLVM.LLVMGetInstructionParent;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNormalDest;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNumArgOperands;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNumClauses;
import static org.bytedeco.llvm.global.LLVM.LLVMGetOperand;
import static org.bytedeco.llvm.global.LLVM.LLVMGetTypeKind;
import static org.bytedeco.llvm.global.LLVM.LLVMGetUnwindDest;
import static org.bytedeco.llvm.global.LLVM.LLVMHasPersonalityFn;
import static org.bytedeco.llvm.global.LLVM.LLVMInstructionEraseFromParent;
import static org.bytedeco.llvm.global.LLVM.LLVMIntEQ;
import static org.bytedeco.llvm.global.LLVM.LLVMInvoke;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAInlineAsm;
import static org.bytedeco.llvm.global.LLVM.LLVMIsNull;
import static org.bytedeco.llvm.global.LLVM.LLVMLandingPad;
import static org.bytedeco.llvm.global.LLVM.LLVMPositionBuilderAtEnd;
import static org.bytedeco.llvm.global.LLVM.LLVMResume;
import static org.bytedeco.llvm.global.LLVM.LLVMSetPersonalityFn;
import static org.bytedeco.llvm.global.LLVM.LLVMTypeOf;
import static org.farkas.frontend.clang.lowering.ModuleEditor.FUNCTION;
import static org.farkas.frontend.clang.lowering.ModuleEditor.RUNTIME;
import static org.farkas.frontend.clang.lowering.ModuleEditor.attribute;
import static org.farkas.frontend.clang.lowering.ModuleEditor.callsOf;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.instructions;
import static org.farkas.frontend.clang.lowering.ModuleEditor.is;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;
import static org.farkas.frontend.clang.lowering.ModuleEditor.operands;
import static org.farkas.frontend.clang.lowering.ModuleEditor.replace;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bytedeco.llvm.LLVM.LLVMAttributeRef;
import org.bytedeco.llvm.LLVM.LLVMBasicBlockRef;
import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/**
 * Turns exceptions into ordinary control flow. A {@code throw} sets a flag and returns. Each call
 * that may throw is followed by a test of the flag, which leads to the call's landing pad or
 * returns in turn. A landing pad clears the flag, and {@code resume} sets it again.
 */
@NullMarked
final class Unwinding {
  private final ModuleEditor editor;
  private final LLVMBuilderRef builder;
  private final ExceptionTypes types = new ExceptionTypes();
  private final Set<LLVMValueRef> throwing = new HashSet<>();

  Unwinding(ModuleEditor editor) {
    this.editor = editor;
    this.builder = editor.builder;
  }

  void lower() {
    LLVMValueRef raise = LLVMGetNamedFunction(editor.module, "__cxa_throw");
    if (exists(raise)) {
      callsOf(raise).forEach(this::lowerThrow);
    }
    Map<LLVMValueRef, List<LLVMValueRef>> bodies = new LinkedHashMap<>();
    editor.functions().forEach(each -> bodies.put(each, instructions(each)));
    findThrowing(bodies);
    bodies.forEach((function, body) -> body.forEach(each -> lower(function, each)));
    for (LLVMValueRef function : bodies.keySet()) {
      if (LLVMHasPersonalityFn(function) != 0) {
        LLVMSetPersonalityFn(function, null);
      }
    }
  }

  private void lowerThrow(LLVMValueRef call) {
    LLVMValueRef type = LLVMGetOperand(call, 1);
    editor.before(call);
    if (!types.addThrown(type)) {
      editor.unsupported(
          "an exception that is a pointer to no text, or has virtual or unknown base classes");
    }
    LLVMValueRef raised =
        editor.runtime(
            "throw",
            LLVMGetOperand(call, 0),
            editor.integer(types.number(type)),
            LLVMGetOperand(call, 2));
    if (is(call, LLVMInvoke)) {
      LLVMBuildBr(builder, LLVMGetUnwindDest(call));
      LLVMAddCallSiteAttribute(
          raised, FUNCTION, LLVMCreateEnumAttribute(editor.context, attribute("nounwind"), 0));
    }
    LLVMInstructionEraseFromParent(call);
  }

  private void findThrowing(Map<LLVMValueRef, List<LLVMValueRef>> bodies) {
    for (String name : List.of("throw", "__cxa_rethrow")) {
      throwing.add(LLVMGetNamedFunction(editor.module, RUNTIME + name));
    }
    bodies.keySet().stream().filter(Unknowns::hasNoMeaning).forEach(throwing::add);
    Deque<LLVMValueRef> found = new ArrayDeque<>(throwing);
    bodies.forEach(
        (function, body) -> {
          if (body.stream()
                  .anyMatch(each -> is(each, LLVMResume) || (is(each, LLVMCall) && mayThrow(each)))
              && throwing.add(function)) {
            found.add(function);
          }
        });
    while (!found.isEmpty()) {
      for (LLVMValueRef call : callsOf(found.remove())) {
        LLVMValueRef caller = LLVMGetBasicBlockParent(LLVMGetInstructionParent(call));
        if (is(call, LLVMCall) && mayThrow(call) && throwing.add(caller)) {
          found.add(caller);
        }
      }
    }
  }

  private boolean mayThrow(LLVMValueRef call) {
    LLVMValueRef callee = LLVMGetCalledValue(call);
    boolean unknown = !exists(LLVMIsAFunction(callee)) && !exists(LLVMIsAInlineAsm(callee));
    return !exists(LLVMGetCallSiteEnumAttribute(call, FUNCTION, attribute("nounwind")))
        && (unknown || throwing.contains(callee));
  }

  private void lower(LLVMValueRef function, LLVMValueRef instruction) {
    switch (LLVMGetInstructionOpcode(instruction)) {
      case LLVMInvoke -> lowerInvoke(instruction);
      case LLVMLandingPad -> lowerLandingPad(instruction);
      case LLVMResume -> {
        editor.before(instruction);
        editor.runtime(
            "resume", LLVMBuildExtractValue(builder, LLVMGetOperand(instruction, 0), 0, ""));
        editor.leave(function);
        LLVMInstructionEraseFromParent(instruction);
      }
      case LLVMCall -> lowerCall(function, instruction);
      default -> {}
    }
  }

  private void lowerCall(LLVMValueRef function, LLVMValueRef call) {
    if (name(LLVMGetCalledValue(call)).startsWith("llvm.eh.typeid.for")) {
      replace(call, editor.integer(types.number(LLVMGetOperand(call, 0))));
    } else if (mayThrow(call)) {
      LLVMBasicBlockRef rest = LLVMGetInstructionParent(call);
      LLVMBasicBlockRef head = editor.splitAfter(call);
      LLVMBasicBlockRef exit = editor.append(function);
      editor.leave(function);
      LLVMPositionBuilderAtEnd(builder, head);
      LLVMBuildCondBr(builder, editor.unwinding(), exit, rest);
    }
  }

  private void lowerInvoke(LLVMValueRef invoke) {
    editor.before(invoke);
    int count = LLVMGetNumArgOperands(invoke);
    LLVMValueRef call =
        editor.call(
            LLVMGetCalledFunctionType(invoke),
            LLVMGetCalledValue(invoke),
            operands(invoke).subList(0, count).toArray(LLVMValueRef[]::new));
    for (int index = 1; index <= count; index++) {
      for (String name : List.of("byval", "sret")) {
        LLVMAttributeRef kept = LLVMGetCallSiteEnumAttribute(invoke, index, attribute(name));
        if (exists(kept)) {
          LLVMAddCallSiteAttribute(call, index, kept);
        }
      }
    }
    LLVMBuildCondBr(
        builder, editor.unwinding(), LLVMGetUnwindDest(invoke), LLVMGetNormalDest(invoke));
    replace(invoke, call);
  }

  /** The selector is the number of the first clause's type that matches, or 0. */
  private void lowerLandingPad(LLVMValueRef pad) {
    editor.before(pad);
    LLVMValueRef exception = editor.runtime("land");
    LLVMValueRef type = editor.runtime("type", exception);
    LLVMValueRef selector = editor.integer(0);
    LLVMValueRef offset = editor.integer(0);
    for (int i = LLVMGetNumClauses(pad) - 1; i >= 0; i--) {
      LLVMValueRef clause = LLVMGetClause(pad, i);
      if (LLVMGetTypeKind(LLVMTypeOf(clause)) == LLVMArrayTypeKind) {
        editor.unsupported("a dynamic exception specification");
      } else if (LLVMIsNull(clause) == 0) {
        for (Map.Entry<Integer, Integer> thrown : types.caughtBy(clause).entrySet()) {
          LLVMValueRef same =
              LLVMBuildICmp(builder, LLVMIntEQ, type, editor.integer(thrown.getKey()), "");
          offset = LLVMBuildSelect(builder, same, editor.integer(thrown.getValue()), offset, "");
          selector =
              LLVMBuildSelect(builder, same, editor.integer(types.number(clause)), selector, "");
        }
      }
    }
    LLVMValueRef pair =
        LLVMBuildInsertValue(builder, LLVMConstNull(LLVMTypeOf(pad)), exception, 0, "");
    replace(
        pad,
        LLVMBuildInsertValue(
            builder, pair, editor.runtime("selector", exception, selector, offset), 1, ""));
  }
}
