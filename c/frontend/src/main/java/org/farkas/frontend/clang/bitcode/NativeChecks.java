package org.farkas.frontend.clang.bitcode;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.bytedeco.llvm.LLVM.LLVMBasicBlockRef;
import org.bytedeco.llvm.LLVM.LLVMBuilderRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.jspecify.annotations.NullMarked;

/**
 * The checks of UBSan that bitcode has for native programs. Each is a branch with {@code
 * !nosanitize}. Its first successor continues the code, and its second calls a handler or traps.
 */
@NullMarked
public final class NativeChecks {
  /** The names of the checks that trap; any other has the name of its handler. */
  public static final String NULL_ARGUMENT = "nonnull_arg";

  public static final String SHIFT_EXPONENT = "shift_exponent";

  public static final String HANDLER = "__ubsan_handle_";
  public static final String MINIMAL = "_minimal";

  private static final String TRAP = "llvm.ubsantrap";

  /** By the trap's argument, which is clang's {@code SanitizerHandler}. */
  private static final Map<Long, String> TRAPS = Map.of(16L, NULL_ARGUMENT, 20L, SHIFT_EXPONENT);

  private final BitcodeFile file;
  private final int tag;

  /**
   * One check.
   *
   * @param report the call of the handler, or the trap
   */
  public record Check(String name, LLVMValueRef branch, LLVMValueRef report) {}

  public NativeChecks(BitcodeFile file) {
    this.file = file;
    this.tag = LLVM.LLVMGetMDKindIDInContext(file.context(), "nosanitize", "nosanitize".length());
  }

  /** Whether an instruction is part of a check. */
  public boolean contain(LLVMValueRef instruction) {
    return Llvm.exists(LLVM.LLVMGetMetadata(instruction, tag));
  }

  public List<Check> all() {
    List<Check> all = new ArrayList<>();
    for (LLVMValueRef function : Llvm.functions(file.module())) {
      String symbol = Llvm.name(function);
      if (!symbol.equals(TRAP) && !symbol.startsWith(HANDLER)) {
        continue;
      }
      for (LLVMValueRef report : Llvm.users(function)) {
        String name =
            symbol.equals(TRAP)
                ? TRAPS.get(LLVM.LLVMConstIntGetZExtValue(LLVM.LLVMGetOperand(report, 0)))
                : symbol.replace(HANDLER, "").replace(MINIMAL, "");
        if (name != null && Llvm.exists(LLVM.LLVMIsAInstruction(report)) && contain(report)) {
          Llvm.users(LLVM.LLVMBasicBlockAsValue(LLVM.LLVMGetInstructionParent(report)))
              .forEach(branch -> all.add(new Check(name, branch, report)));
        }
      }
    }
    return all;
  }

  /**
   * Leaves the code that clang writes without some checks. Blocks and instructions must be the
   * same, because stored certificates refer to them by number.
   */
  public void remove(Predicate<String> names) {
    Set<LLVMValueRef> functions = new LinkedHashSet<>();
    LLVMBuilderRef builder = LLVM.LLVMCreateBuilderInContext(file.context());
    try {
      for (Check check : all()) {
        if (names.test(check.name())) {
          functions.add(
              LLVM.LLVMGetBasicBlockParent(LLVM.LLVMGetInstructionParent(check.branch())));
          remove(check, builder);
        }
      }
      for (LLVMValueRef function : functions) {
        for (LLVMValueRef each : Llvm.instructions(function).reversed()) {
          if (contain(each)
              && !Llvm.isUsed(each)
              && LLVM.LLVMGetTypeKind(LLVM.LLVMTypeOf(each)) != LLVM.LLVMVoidTypeKind) {
            LLVM.LLVMInstructionEraseFromParent(each);
          }
        }
        joinBlocks(function, builder);
      }
    } finally {
      LLVM.LLVMDisposeBuilder(builder);
    }
    for (LLVMValueRef function : Llvm.functions(file.module())) {
      if (!functions.isEmpty()
          && !Llvm.isUsed(function)
          && LLVM.LLVMIsDeclaration(function) != 0
          && (LLVM.LLVMGetIntrinsicID(function) != 0 || Llvm.name(function).startsWith(HANDLER))) {
        LLVM.LLVMDeleteFunction(function);
      }
    }
    for (LLVMValueRef global : Llvm.globals(file.module())) {
      // Clang describes the files and types of checks even if no handler gets them.
      String name = Llvm.name(global);
      if ((name.isEmpty() || name.startsWith(".src")) && isDead(global)) {
        LLVM.LLVMDeleteGlobal(global);
      }
    }
  }

  /** Makes a check of pointer arithmetic fail for {@code NULL + 0} too, as in C23 and clang 19. */
  public void forbidNullBase(Check check) {
    LLVMBuilderRef builder = LLVM.LLVMCreateBuilderInContext(file.context());
    for (LLVMValueRef each = check.branch();
        Llvm.exists(each) && contain(each);
        each = LLVM.LLVMGetPreviousInstruction(each)) {
      // It asks whether base and result are both null or both not.
      if (LLVM.LLVMGetICmpPredicate(each) == LLVM.LLVMIntEQ
          && LLVM.LLVMGetICmpPredicate(LLVM.LLVMGetOperand(each, 0)) == LLVM.LLVMIntNE) {
        LLVM.LLVMPositionBuilderBefore(builder, each);
        LLVMValueRef both =
            LLVM.LLVMBuildAnd(
                builder, LLVM.LLVMGetOperand(each, 0), LLVM.LLVMGetOperand(each, 1), "");
        LLVM.LLVMReplaceAllUsesWith(each, both);
      }
    }
    LLVM.LLVMDisposeBuilder(builder);
  }

  private static boolean isDead(LLVMValueRef constant) {
    return Llvm.users(constant).stream()
        .allMatch(
            user ->
                LLVM.LLVMIsConstant(user) != 0
                    && !Llvm.exists(LLVM.LLVMIsAGlobalValue(user))
                    && isDead(user));
  }

  private void remove(Check check, LLVMBuilderRef builder) {
    LLVMValueRef holds = LLVM.LLVMGetCondition(check.branch());
    // The check of a shift's base has a block that runs only for a valid exponent.
    if (Llvm.exists(LLVM.LLVMIsAPHINode(holds)) && contain(holds)) {
      bypass(LLVM.LLVMGetBasicBlockTerminator(LLVM.LLVMGetIncomingBlock(holds, 0)), builder);
    }
    bypass(check.branch(), builder);
    LLVM.LLVMDeleteBasicBlock(LLVM.LLVMGetInstructionParent(check.report()));
  }

  /** Replaces a branch by a jump to its first successor. */
  private void bypass(LLVMValueRef branch, LLVMBuilderRef builder) {
    LLVM.LLVMPositionBuilderAtEnd(builder, LLVM.LLVMGetInstructionParent(branch));
    LLVMValueRef jump = LLVM.LLVMBuildBr(builder, LLVM.LLVMGetSuccessor(branch, 0));
    LLVM.LLVMSetMetadata(jump, tag, LLVM.LLVMGetMetadata(branch, tag));
    LLVM.LLVMInstructionEraseFromParent(branch);
  }

  private void joinBlocks(LLVMValueRef function, LLVMBuilderRef builder) {
    LLVMBasicBlockRef block = LLVM.LLVMGetFirstBasicBlock(function);
    while (Llvm.exists(block)) {
      LLVMValueRef jump = LLVM.LLVMGetBasicBlockTerminator(block);
      if (!contain(jump)
          || LLVM.LLVMGetNumSuccessors(jump) != 1
          || Llvm.users(LLVM.LLVMGetOperand(jump, 0)).size() != 1) {
        block = LLVM.LLVMGetNextBasicBlock(block);
        continue;
      }
      LLVMBasicBlockRef next = LLVM.LLVMGetSuccessor(jump, 0);
      LLVM.LLVMInstructionEraseFromParent(jump);
      // This also corrects the phis of its successors.
      LLVM.LLVMReplaceAllUsesWith(
          LLVM.LLVMBasicBlockAsValue(next), LLVM.LLVMBasicBlockAsValue(block));
      LLVM.LLVMPositionBuilderAtEnd(builder, block);
      for (LLVMValueRef each : Llvm.instructions(next)) {
        String name = Llvm.name(each);
        LLVM.LLVMInstructionRemoveFromParent(each);
        LLVM.LLVMInsertIntoBuilderWithName(builder, each, name);
      }
      LLVM.LLVMDeleteBasicBlock(next);
    }
  }
}
