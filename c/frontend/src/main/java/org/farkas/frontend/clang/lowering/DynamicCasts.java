package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMBuildAnd;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildICmp;
import static org.bytedeco.llvm.global.LLVM.LLVMBuildSelect;
import static org.bytedeco.llvm.global.LLVM.LLVMCall;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedFunction;
import static org.bytedeco.llvm.global.LLVM.LLVMGetNamedGlobal;
import static org.bytedeco.llvm.global.LLVM.LLVMGetOperand;
import static org.bytedeco.llvm.global.LLVM.LLVMIntEQ;
import static org.bytedeco.llvm.global.LLVM.LLVMIsDeclaration;
import static org.farkas.frontend.clang.lowering.ModuleEditor.RUNTIME;
import static org.farkas.frontend.clang.lowering.ModuleEditor.callsOf;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.is;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;
import static org.farkas.frontend.clang.lowering.ModuleEditor.replace;

import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/** Turns each {@code dynamic_cast} into a choice among the classes that the file knows. */
@NullMarked
final class DynamicCasts {
  /** What {@code __farkas_cxx_cast} gets instead of a distance. */
  private static final int FAILS = Integer.MAX_VALUE;

  private static final int UNKNOWN = Integer.MIN_VALUE;

  private final ModuleEditor editor;
  private final LLVMBuilderRef builder;

  DynamicCasts(ModuleEditor editor) {
    this.editor = editor;
    this.builder = editor.builder;
  }

  void lower() {
    LLVMValueRef cast = LLVMGetNamedFunction(editor.module, "__dynamic_cast");
    if (exists(cast)) {
      callsOf(cast).stream().filter(each -> is(each, LLVMCall)).forEach(this::lower);
    }
  }

  private void lower(LLVMValueRef call) {
    editor.before(call);
    LLVMValueRef object = LLVMGetOperand(call, 0);
    String from = name(LLVMGetOperand(call, 1));
    String to = name(LLVMGetOperand(call, 2));
    LLVMValueRef type = editor.runtime("dynamic_type", object);
    LLVMValueRef offset = editor.runtime("offset_in_object", object);
    LLVMValueRef distance = editor.integer(UNKNOWN);
    if (!to.startsWith("_ZTISt")) {
      LLVMValueRef library = LLVMGetNamedGlobal(editor.module, RUNTIME + "library_type");
      distance = choose(same(type, library), FAILS, distance);
    }
    for (LLVMValueRef typeInfo : editor.globals()) {
      if (!name(typeInfo).startsWith("_ZTI") || LLVMIsDeclaration(typeInfo) != 0) {
        continue;
      }
      Subobject whole = Subobject.of(typeInfo);
      for (Subobject part : whole.all().toList()) {
        if (part.type().equals(from) && whole.isComplete()) {
          LLVMValueRef here = same(offset, editor.integer((int) part.offsetBytes()));
          distance =
              choose(
                  LLVMBuildAnd(builder, same(type, typeInfo), here, ""),
                  whole
                      .cast(part, to)
                      .map(each -> (int) (each.offsetBytes() - part.offsetBytes()))
                      .orElse(FAILS),
                  distance);
        }
      }
    }
    replace(call, editor.runtime("cast", object, distance));
  }

  private LLVMValueRef same(LLVMValueRef one, LLVMValueRef other) {
    return LLVMBuildICmp(builder, LLVMIntEQ, one, other, "");
  }

  private LLVMValueRef choose(LLVMValueRef condition, int value, LLVMValueRef otherwise) {
    return LLVMBuildSelect(builder, condition, editor.integer(value), otherwise, "");
  }
}
