package org.farkas.frontend.clang.bitcode;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.bytedeco.llvm.global.LLVM;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;

/** The last instruction of a block. */
final class TerminatorReader {
  private final FunctionContext function;

  TerminatorReader(FunctionContext function) {
    this.function = function;
  }

  /**
   * Reads a terminator.
   *
   * @param out receives the instructions that make its operands
   */
  Terminator read(LLVMValueRef instruction, List<Instruction> out) {
    SourceSpan where = function.where(instruction);
    int opcode = LLVM.LLVMGetInstructionOpcode(instruction);
    return switch (opcode) {
      case LLVM.LLVMRet ->
          new Terminator.Return(
              LLVM.LLVMGetNumOperands(instruction) == 0
                  ? Optional.empty()
                  : Optional.of(function.operand(instruction, 0, out)),
              where);
      case LLVM.LLVMBr ->
          LLVM.LLVMIsConditional(instruction) == 0
              ? new Terminator.Jump(successor(instruction, 0), where)
              : new Terminator.Branch(
                  function.operand(LLVM.LLVMGetCondition(instruction), where, out),
                  successor(instruction, 0),
                  successor(instruction, 1),
                  where);
      case LLVM.LLVMSwitch -> choice(instruction, where, out);
      case LLVM.LLVMUnreachable -> new Terminator.Unreachable(where);
      default -> unsupported(instruction, Obstacles.name(opcode), out);
    };
  }

  /**
   * An unsupported instruction that chooses among the successors: the edges stay in the graph, so
   * that no analysis takes what lies behind them for dead.
   */
  private Terminator unsupported(LLVMValueRef instruction, String reason, List<Instruction> out) {
    SourceSpan where = function.where(instruction);
    int successors = LLVM.LLVMGetNumSuccessors(instruction);
    if (successors == 0) {
      return new Terminator.Unsupported(reason, where);
    }
    Value.Register chosen = function.fresh(new Type.Int(Integer.SIZE));
    out.add(function.unsupported(instruction, reason));
    out.add(new Instruction.Unsupported(Optional.of(chosen), reason, where));
    List<Terminator.SwitchCase> cases =
        IntStream.range(1, successors)
            .mapToObj(
                i -> new Terminator.SwitchCase(BigInteger.valueOf(i), successor(instruction, i)))
            .toList();
    return new Terminator.Switch(chosen, cases, successor(instruction, 0), where);
  }

  private Terminator choice(LLVMValueRef instruction, SourceSpan where, List<Instruction> out) {
    Value operand = function.operand(instruction, 0, out);
    if (!(operand.type() instanceof Type.Int type)) {
      return unsupported(instruction, "a switch on " + operand.type(), out);
    }
    List<Terminator.SwitchCase> cases = new ArrayList<>();
    for (int i = 1; i < LLVM.LLVMGetNumSuccessors(instruction); i++) {
      // Operands: value, default, then pairs of constant and block.
      LLVMValueRef constant = LLVM.LLVMGetOperand(instruction, 2 * i);
      cases.add(
          new Terminator.SwitchCase(
              Numbers.integer(constant, type).value(), successor(instruction, i)));
    }
    return new Terminator.Switch(operand, cases, successor(instruction, 0), where);
  }

  private int successor(LLVMValueRef instruction, int index) {
    return function.block(LLVM.LLVMGetSuccessor(instruction, index));
  }
}
