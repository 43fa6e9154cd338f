package org.farkas.frontend.clang.bitcode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.javacpp.IntPointer;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.llvm.LLVM.LLVMBasicBlockRef;
import org.bytedeco.llvm.LLVM.LLVMMetadataRef;
import org.bytedeco.llvm.LLVM.LLVMModuleRef;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;

/** Names and lines of local variables, taken from debug information by the local's stack slot. */
final class LocalNames {
  private static final int DECLARED_ADDRESS = 0;
  private static final int VARIABLE = 1;
  private static final int NAME_OF_VARIABLE = 1;

  private final Map<LLVMValueRef, Local> bySlot;

  private LocalNames(Map<LLVMValueRef, Local> bySlot) {
    this.bySlot = bySlot;
  }

  /** A local variable as declared. */
  record Local(String name, int line, boolean inLoop) {}

  /** Reads the module's {@code llvm.dbg.declare} calls. */
  static LocalNames of(LLVMModuleRef module) {
    Map<LLVMValueRef, Local> bySlot = new HashMap<>();
    LLVMValueRef declare = LLVM.LLVMGetNamedFunction(module, "llvm.dbg.declare");
    if (Llvm.exists(declare)) {
      Set<LLVMBasicBlockRef> inLoops = new HashSet<>();
      Llvm.functions(module).forEach(function -> inLoops.addAll(blocksInLoops(function)));
      for (LLVMValueRef call : Llvm.users(declare)) {
        boolean inLoop = inLoops.contains(LLVM.LLVMGetInstructionParent(call));
        operand(LLVM.LLVMGetOperand(call, DECLARED_ADDRESS), 0)
            .ifPresent(
                slot -> bySlot.put(slot, local(LLVM.LLVMGetOperand(call, VARIABLE), inLoop)));
      }
    }
    return new LocalNames(bySlot);
  }

  /** The variable that lives in a stack slot, if it has one. */
  Optional<Local> at(LLVMValueRef slot) {
    return Optional.ofNullable(bySlot.get(slot));
  }

  /** The blocks that a backward jump spans. Clang lays blocks out in the order of the source. */
  private static List<LLVMBasicBlockRef> blocksInLoops(LLVMValueRef function) {
    List<LLVMBasicBlockRef> blocks = Llvm.blocks(function);
    Map<LLVMBasicBlockRef, Integer> positions = new HashMap<>();
    blocks.forEach(block -> positions.put(block, positions.size()));
    List<LLVMBasicBlockRef> spanned = new ArrayList<>();
    int firstTarget = blocks.size();
    for (int i = blocks.size() - 1; i >= 0; i--) {
      LLVMValueRef jump = LLVM.LLVMGetBasicBlockTerminator(blocks.get(i));
      for (int k = 0; k < LLVM.LLVMGetNumSuccessors(jump); k++) {
        firstTarget = Math.min(firstTarget, positions.get(LLVM.LLVMGetSuccessor(jump, k)));
      }
      if (firstTarget <= i) {
        spanned.add(blocks.get(i));
      }
    }
    return spanned;
  }

  private static Local local(LLVMValueRef variable, boolean inLoop) {
    LLVMMetadataRef metadata = LLVM.LLVMValueAsMetadata(variable);
    return new Local(
        operand(variable, NAME_OF_VARIABLE).map(LocalNames::text).orElse(""),
        LLVM.LLVMDIVariableGetLine(metadata),
        inLoop);
  }

  /** An operand of a metadata node, if the node has it. */
  static Optional<LLVMValueRef> operand(LLVMValueRef node, int index) {
    int count = LLVM.LLVMGetMDNodeNumOperands(node);
    if (index >= count) {
      return Optional.empty();
    }
    try (PointerPointer<LLVMValueRef> operands = new PointerPointer<>(count)) {
      LLVM.LLVMGetMDNodeOperands(node, operands);
      LLVMValueRef result = operands.get(LLVMValueRef.class, index);
      return Llvm.exists(result) ? Optional.of(result) : Optional.empty();
    }
  }

  private static String text(LLVMValueRef string) {
    try (IntPointer length = new IntPointer(1)) {
      return Llvm.text(LLVM.LLVMGetMDString(string, length), length.get());
    }
  }
}
