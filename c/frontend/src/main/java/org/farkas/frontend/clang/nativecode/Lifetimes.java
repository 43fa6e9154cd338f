package org.farkas.frontend.clang.nativecode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.LLVM.LLVMMetadataRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.frontend.clang.bitcode.Llvm;
import org.jspecify.annotations.NullMarked;

/**
 * Tells AddressSanitizer where local objects die. Clang's own markers would add branches to the
 * code that the machine reads. A variable dies where control has left its block, and a temporary
 * after its destructor; one without a destructor lives on. Each use by name revives an object.
 */
@NullMarked
record Lifetimes(Hooks hooks) {
  private static final Pattern DESTRUCTOR = Pattern.compile("_Z.*D[012]Ev");

  /** The operand of a scope's debug information that is the scope around it. */
  private static final int OUTER = 1;

  /** Marks the objects of one function. */
  void mark(List<LLVMValueRef> instructions) {
    Map<LLVMValueRef, List<LLVMValueRef>> ends = new LinkedHashMap<>();
    for (LLVMValueRef call : instructions) {
      String callee = LLVM.LLVMGetInstructionOpcode(call) == LLVM.LLVMCall ? Llvm.callee(call) : "";
      if (callee.equals("llvm.dbg.declare")
          && LLVM.LLVMGetNumOperands(LLVM.LLVMGetOperand(call, 0)) == 1) {
        LLVMValueRef local = LLVM.LLVMGetOperand(LLVM.LLVMGetOperand(call, 0), 0);
        List<LLVMMetadataRef> blocks = blocksAround(call);
        if (!blocks.isEmpty() && escapes(local) && !Llvm.name(local).equals("retval")) {
          ends.put(local, exits(call, blocks.getFirst()));
        }
      } else if (DESTRUCTOR.matcher(callee).matches()) {
        LLVMValueRef local = LLVM.LLVMGetOperand(call, 0);
        if (escapes(local) && Llvm.name(local).contains(".tmp")) {
          ends.computeIfAbsent(local, _ -> new ArrayList<>())
              .add(LLVM.LLVMGetNextInstruction(call));
        }
      }
    }
    ends.forEach(
        (local, places) -> {
          List<LLVMValueRef> uses = Llvm.users(local);
          places.forEach(each -> mark("end", local, each));
          uses.forEach(each -> mark("start", local, each));
        });
  }

  private void mark(String event, LLVMValueRef local, LLVMValueRef before) {
    hooks.before(before);
    hooks.call("llvm.lifetime." + event + ".p0", hooks.bytesOf(local), local);
  }

  private static boolean escapes(LLVMValueRef local) {
    return Llvm.exists(LLVM.LLVMIsAAllocaInst(local))
        && Llvm.users(local).stream().noneMatch(user -> Llvm.exists(LLVM.LLVMIsAPHINode(user)))
        && Llvm.users(local).stream()
            .anyMatch(
                user ->
                    switch (LLVM.LLVMGetInstructionOpcode(user)) {
                      case LLVM.LLVMLoad -> false;
                      case LLVM.LLVMStore -> LLVM.LLVMGetOperand(user, 0).equals(local);
                      default -> true;
                    });
  }

  /** The first instructions of statements outside a block, on each path from a declaration. */
  private List<LLVMValueRef> exits(LLVMValueRef declaration, LLVMMetadataRef block) {
    List<LLVMValueRef> exits = new ArrayList<>();
    Set<LLVMValueRef> seen = new HashSet<>();
    Deque<LLVMValueRef> due = new ArrayDeque<>(List.of(declaration));
    while (!due.isEmpty()) {
      LLVMValueRef at = due.pop();
      if (!seen.add(at)) {
        continue;
      }
      if (isOfStatement(at) && !blocksAround(at).contains(block)) {
        exits.add(at);
      } else if (Llvm.exists(LLVM.LLVMGetNextInstruction(at))) {
        due.push(LLVM.LLVMGetNextInstruction(at));
      } else {
        for (int i = 0; i < LLVM.LLVMGetNumSuccessors(at); i++) {
          due.push(LLVM.LLVMGetFirstInstruction(LLVM.LLVMGetSuccessor(at, i)));
        }
      }
    }
    return exits;
  }

  /** The code that destroys a block's objects has the scope around it, so it must not count. */
  private static boolean isOfStatement(LLVMValueRef instruction) {
    if (LLVM.LLVMGetDebugLocLine(instruction) == 0) {
      return false;
    }
    if (LLVM.LLVMGetInstructionOpcode(instruction) == LLVM.LLVMLoad) {
      return Llvm.name(LLVM.LLVMGetOperand(instruction, 0))
          .matches("(?!nrvo|saved_stack)\\w+(\\.addr)?");
    }
    return !Llvm.callee(instruction).isEmpty()
        && LLVM.LLVMGetTypeKind(LLVM.LLVMTypeOf(instruction)) != LLVM.LLVMVoidTypeKind;
  }

  /** The innermost first, and without the function's body. */
  private List<LLVMMetadataRef> blocksAround(LLVMValueRef instruction) {
    List<LLVMMetadataRef> blocks = new ArrayList<>();
    LLVMMetadataRef scope =
        LLVM.LLVMDILocationGetScope(LLVM.LLVMInstructionGetDebugLoc(instruction));
    while (LLVM.LLVMGetMetadataKind(scope) != LLVM.LLVMDISubprogramMetadataKind) {
      if (LLVM.LLVMGetMetadataKind(scope) == LLVM.LLVMDILexicalBlockMetadataKind) {
        blocks.add(scope);
      }
      scope =
          LLVM.LLVMValueAsMetadata(
              LLVM.LLVMGetOperand(LLVM.LLVMMetadataAsValue(hooks.context, scope), OUTER));
    }
    return blocks;
  }
}
