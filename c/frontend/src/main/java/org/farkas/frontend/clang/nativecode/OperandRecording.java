package org.farkas.frontend.clang.nativecode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.bytedeco.llvm.LLVM.LLVMBasicBlockRef;
import org.bytedeco.llvm.LLVM.LLVMTypeRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.frontend.clang.bitcode.Llvm;
import org.farkas.frontend.clang.bitcode.NativeChecks;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a function tell the run-time the operands of its comparisons, including those of {@code
 * strcmp} and {@code memcmp}, the addresses that it accesses, and its jumps backwards. Clang's own
 * {@code trace-cmp} leaves floats out.
 *
 * @param marked whether its conditions have marks; if not, its blocks report themselves
 */
@NullMarked
record OperandRecording(Hooks hooks, NativeChecks checks, boolean marked) {
  private static final Set<String> BYTES =
      Set.of("strcmp", "strncmp", "strcasecmp", "strncasecmp", "memcmp", "bcmp");

  /** Operators and {@code compare} of a {@code std::string} with another one or with a C string. */
  private static final Pattern STRINGS =
      Pattern.compile(
          "_ZSt(eq|ne|lt)Ic\\w*basic_string\\w+|_ZNKSt7__cxx1112basic_stringIc\\w+7compareE(PKc|RKS4_)");

  /** The flags of {@code coverage.h}. */
  private static final int SIGNED = 1;

  private static final int UNSIGNED = 2;
  private static final int LITERAL = 4;
  private static final int NO_BRANCH = 8;

  void addTo(LLVMValueRef function) {
    Set<LLVMBasicBlockRef> earlier = new HashSet<>();
    for (LLVMBasicBlockRef block : Llvm.blocks(function)) {
      earlier.add(block);
      for (LLVMValueRef instruction : Llvm.instructions(block)) {
        if (!checks.contain(instruction)) {
          add(instruction, earlier);
          hooks.checkOverflow(instruction, "__farkas_count_overflow");
        }
      }
    }
  }

  private void add(LLVMValueRef instruction, Set<LLVMBasicBlockRef> earlier) {
    switch (LLVM.LLVMGetInstructionOpcode(instruction)) {
      case LLVM.LLVMAlloca -> clear(instruction);
      case LLVM.LLVMLoad -> access(instruction, LLVM.LLVMGetOperand(instruction, 0));
      case LLVM.LLVMStore -> access(instruction, LLVM.LLVMGetOperand(instruction, 1));
      case LLVM.LLVMGetElementPtr -> offset(instruction);
      case LLVM.LLVMICmp, LLVM.LLVMFCmp -> compare(instruction);
      case LLVM.LLVMCall, LLVM.LLVMInvoke -> call(instruction);
      case LLVM.LLVMBr, LLVM.LLVMSwitch -> {
        hooks.before(instruction);
        if (LLVM.LLVMGetNumSuccessors(instruction) == 1
            && earlier.contains(LLVM.LLVMGetSuccessor(instruction, 0))) {
          hooks.call("__farkas_loop");
        }
        if (!marked) {
          hooks.call("__farkas_block");
        }
      }
      default -> {}
    }
  }

  /**
   * Runs share a process, and must not see what earlier ones left on the stack. Parameters and
   * temporaries have a dot in their names.
   */
  private void clear(LLVMValueRef local) {
    if (!Llvm.name(local).contains(".")) {
      hooks.after(local);
      LLVMTypeRef type = LLVM.LLVMGetAllocatedType(local);
      int kind = LLVM.LLVMGetTypeKind(type);
      LLVMValueRef count = hooks.widened(LLVM.LLVMGetOperand(local, 0), Long.SIZE, false);
      if (kind != LLVM.LLVMArrayTypeKind
          && kind != LLVM.LLVMStructTypeKind
          && count.equals(hooks.integer(Long.SIZE, 1))) {
        LLVM.LLVMSetAlignment(
            LLVM.LLVMBuildStore(hooks.builder, LLVM.LLVMConstNull(type), local), 1);
      } else {
        LLVM.LLVMBuildMemSet(
            hooks.builder,
            local,
            hooks.integer(Byte.SIZE, 0),
            LLVM.LLVMBuildMul(hooks.builder, count, hooks.bytesOf(local), ""),
            1);
      }
    }
  }

  private void access(LLVMValueRef instruction, LLVMValueRef pointer) {
    if (Hooks.isComputed(pointer)) {
      hooks.before(instruction);
      hooks.call("__farkas_access", pointer);
    }
  }

  private void offset(LLVMValueRef address) {
    LLVMValueRef base = LLVM.LLVMGetOperand(address, 0);
    if (LLVM.LLVMGetNumOperands(address) == 2
        && LLVM.LLVMIsInBounds(address) != 0
        && Hooks.isComputed(base)) {
      LLVMValueRef step = LLVM.LLVMIsAConstantInt(LLVM.LLVMGetOperand(address, 1));
      if (!Llvm.exists(step) || LLVM.LLVMConstIntGetSExtValue(step) < 0) {
        hooks.after(address);
        hooks.call("__farkas_offset", base, address);
      }
    }
  }

  private void compare(LLVMValueRef comparison) {
    // Distances are symmetric, so a literal can always be the second operand.
    int first = LLVM.LLVMIsConstant(LLVM.LLVMGetOperand(comparison, 0));
    LLVMValueRef left = LLVM.LLVMGetOperand(comparison, first);
    LLVMValueRef right = LLVM.LLVMGetOperand(comparison, 1 - first);
    int kind = LLVM.LLVMGetTypeKind(LLVM.LLVMTypeOf(left));
    boolean integer =
        kind == LLVM.LLVMIntegerTypeKind
            && LLVM.LLVMGetIntTypeWidth(LLVM.LLVMTypeOf(left)) <= Long.SIZE;
    if (!integer
        && kind != LLVM.LLVMFloatTypeKind
        && kind != LLVM.LLVMDoubleTypeKind
        && kind != LLVM.LLVMX86_FP80TypeKind) {
      return;
    }
    int predicate = integer ? LLVM.LLVMGetICmpPredicate(comparison) : LLVM.LLVMIntEQ;
    int order = predicate >= LLVM.LLVMIntSGT ? SIGNED : predicate >= LLVM.LLVMIntUGT ? UNSIGNED : 0;
    LLVMValueRef next = LLVM.LLVMGetNextInstruction(comparison);
    boolean branches =
        LLVM.LLVMGetInstructionOpcode(next) == LLVM.LLVMBr
            && LLVM.LLVMGetOperand(next, 0).equals(comparison);
    int flags =
        order | (LLVM.LLVMIsConstant(right) != 0 ? LITERAL : 0) | (branches ? 0 : NO_BRANCH);
    boolean narrow = integer && LLVM.LLVMGetIntTypeWidth(LLVM.LLVMTypeOf(left)) <= Integer.SIZE;
    UnaryOperator<LLVMValueRef> wide =
        value ->
            integer
                ? hooks.widened(value, narrow ? Integer.SIZE : Long.SIZE, order != UNSIGNED)
                : LLVM.LLVMBuildFPCast(
                    hooks.builder, value, LLVM.LLVMDoubleTypeInContext(hooks.context), "");
    hooks.after(comparison);
    hooks.call(
        "__farkas_compare_" + (narrow ? "narrow" : integer ? "integers" : "floats"),
        wide.apply(left),
        wide.apply(right),
        hooks.integer(Integer.SIZE, flags),
        hooks.widened(comparison, Integer.SIZE, false));
  }

  private void call(LLVMValueRef call) {
    int count = LLVM.LLVMGetNumArgOperands(call);
    String name = count < 2 ? "" : Llvm.callee(call);
    boolean copies = name.startsWith("llvm.mem");
    boolean strings = count == 2 && STRINGS.matcher(name).matches();
    if (!copies && !strings && !BYTES.contains(name)) {
      return;
    }
    hooks.before(call);
    List<LLVMValueRef> pointers = Llvm.operands(call).subList(0, 2);
    boolean sized =
        count > 2
            && LLVM.LLVMGetTypeKind(LLVM.LLVMTypeOf(LLVM.LLVMGetOperand(call, 2)))
                == LLVM.LLVMIntegerTypeKind;
    LLVMValueRef size =
        sized
            ? hooks.widened(LLVM.LLVMGetOperand(call, 2), Long.SIZE, false)
            : hooks.integer(Long.SIZE, -1);
    if (copies) {
      pointers.stream()
          .filter(Hooks::isComputed)
          .forEach(each -> hooks.call("__farkas_access_bytes", each, size));
    } else if (pointers.stream().allMatch(Hooks::isPlain)) {
      // Inside the library, all comparisons of strings would be one site.
      hooks.call(
          "__farkas_compare_bytes",
          characters(call, 0, strings),
          characters(call, 1, strings),
          size,
          hooks.integer(Integer.SIZE, strings || name.startsWith("str") ? 1 : 0));
    }
  }

  /** A reference is a {@code std::string}, which begins with the address of its characters. */
  private LLVMValueRef characters(LLVMValueRef call, int argument, boolean strings) {
    LLVMValueRef pointer = LLVM.LLVMGetOperand(call, argument);
    return strings
            && Llvm.exists(
                LLVM.LLVMGetCallSiteEnumAttribute(
                    call, argument + 1, Llvm.attribute("dereferenceable")))
        ? LLVM.LLVMBuildLoad2(hooks.builder, LLVM.LLVMTypeOf(pointer), pointer, "")
        : pointer;
  }
}
