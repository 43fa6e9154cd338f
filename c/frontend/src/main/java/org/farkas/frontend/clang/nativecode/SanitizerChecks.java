package org.farkas.frontend.clang.nativecode;

import java.util.List;
import java.util.regex.Pattern;
import org.bytedeco.javacpp.IntPointer;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.frontend.clang.bitcode.Llvm;
import org.farkas.frontend.clang.bitcode.NativeChecks;
import org.jspecify.annotations.NullMarked;

/**
 * Prepares a function for AddressSanitizer, and adds those checks of UBSan that are too frequent to
 * be in every build. The hooks are in {@code sanitizer.h}.
 */
@NullMarked
record SanitizerChecks(Hooks hooks, NativeChecks checks) {
  private static final int FUNCTION = -1;

  /** Clang's variables for parameters and exceptions. */
  private static final Pattern WRITTEN_FIRST = Pattern.compile(".*\\.(addr|slot)\\d*");

  void addTo(LLVMValueRef function) {
    LLVM.LLVMAddAttributeAtIndex(
        function,
        FUNCTION,
        LLVM.LLVMCreateEnumAttribute(hooks.context, Llvm.attribute("sanitize_address"), 0));
    boolean users = isUsers(function);
    boolean moves = movesIterator(function);
    List<LLVMValueRef> instructions = Llvm.instructions(function);
    if (users) {
      new Lifetimes(hooks).mark(instructions);
    }
    for (LLVMValueRef each : instructions) {
      if (!checks.contain(each)) {
        hooks.checkOverflow(each, "__farkas_check_overflow");
        if (users || moves) {
          add(each);
        }
      }
    }
  }

  /**
   * Adds only those checks, and fills the local variables. The hooks are in {@code recording.h}.
   */
  void addForRecordings(LLVMValueRef function) {
    for (LLVMValueRef each :
        isUsers(function) || movesIterator(function)
            ? Llvm.instructions(function)
            : List.<LLVMValueRef>of()) {
      if (LLVM.LLVMGetInstructionOpcode(each) == LLVM.LLVMAlloca) {
        if (!WRITTEN_FIRST.matcher(Llvm.name(each)).matches()
            && LLVM.LLVMGetOperand(each, 0).equals(hooks.integer(Integer.SIZE, 1))) {
          hooks.after(each);
          hooks.call("__farkas_paint_local", each, hooks.bytesOf(each));
        }
      } else if (!checks.contain(each)) {
        hooks.checkOverflow(each, "__farkas_check_overflow");
        add(each);
      }
    }
  }

  /** Checks of pointers in the library and in generated code would double the time to compile. */
  private static boolean isUsers(LLVMValueRef function) {
    try (IntPointer length = new IntPointer(1).put(0)) {
      String file = Llvm.text(LLVM.LLVMGetDebugLocFilename(function, length), length.get());
      return !file.contains("include/c++/")
          && !Llvm.name(function).contains("__farkas_")
          && !file.matches("farkas-[^.]*");
    }
  }

  /** The iterators of an empty vector are null pointers. */
  private static boolean movesIterator(LLVMValueRef function) {
    return Llvm.name(function)
        .matches("_ZNK?9__gnu_cxx17__normal_iterator.*E(pp|mm|pL|mI|pl|mi)E[vil]");
  }

  private void add(LLVMValueRef instruction) {
    switch (LLVM.LLVMGetInstructionOpcode(instruction)) {
      case LLVM.LLVMLoad -> pointer(instruction, 0, LLVM.LLVMGetAlignment(instruction));
      case LLVM.LLVMStore -> pointer(instruction, 1, LLVM.LLVMGetAlignment(instruction));
      case LLVM.LLVMGetElementPtr -> {
        if (LLVM.LLVMGetNumOperands(instruction) > 2) {
          pointer(instruction, 0, 1);
        } else if (LLVM.LLVMIsInBounds(instruction) != 0 && Hooks.isPlain(instruction)) {
          hooks.after(instruction);
          hooks.call("__farkas_check_offset", LLVM.LLVMGetOperand(instruction, 0), instruction);
        }
      }
      case LLVM.LLVMCall, LLVM.LLVMInvoke -> { // references and this
        for (int i = 0; i < LLVM.LLVMGetNumArgOperands(instruction); i++) {
          if (Llvm.exists(
              LLVM.LLVMGetCallSiteEnumAttribute(instruction, i + 1, Llvm.attribute("nonnull")))) {
            pointer(instruction, i, 1);
          }
        }
      }
      case LLVM.LLVMUnreachable -> { // after a trap, it stands for a missing return
        LLVMValueRef last = LLVM.LLVMGetPreviousInstruction(instruction);
        hooks.before(
            Llvm.exists(last) && Llvm.callee(last).equals("llvm.trap") ? last : instruction);
        hooks.call(NativeChecks.HANDLER + "builtin_unreachable");
      }
      default -> {}
    }
  }

  private void pointer(LLVMValueRef user, int operand, int alignBytes) {
    LLVMValueRef pointer = LLVM.LLVMGetOperand(user, operand);
    if (Hooks.isComputed(pointer) || (Hooks.isPlain(pointer) && LLVM.LLVMIsNull(pointer) != 0)) {
      hooks.before(user);
      hooks.call("__farkas_check_pointer", pointer, hooks.integer(Integer.SIZE, alignBytes));
    }
  }
}
