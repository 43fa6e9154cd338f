package org.farkas.harness.script;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Block;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects the blocks of one function of the IR. */
@NullMarked
final class BlockWriter {
  private static final class Open {

    final List<Instruction> instructions = new ArrayList<>();
    @Nullable Terminator end;
  }

  final SourceSpan where;
  private final List<Open> blocks = new ArrayList<>(List.of(new Open()));
  private int current;
  private int registers;

  BlockWriter(SourceSpan where) {
    this.where = where;
  }

  Value.Register register(Type type) {
    return new Value.Register(registers++, type, "");
  }

  int registers() {
    return registers;
  }

  int newBlock() {
    blocks.add(new Open());
    return blocks.size() - 1;
  }

  void moveTo(int block) {
    current = block;
  }

  void add(Instruction instruction) {
    blocks.get(current).instructions.add(instruction);
  }

  void end(Terminator terminator) {
    blocks.get(current).end = terminator;
  }

  void jump(int block) {
    end(new Terminator.Jump(block, where));
  }

  /** Goes to a block if the condition holds, and else continues in a new one. */
  void leaveIf(Value condition, int block) {
    int next = newBlock();
    end(new Terminator.Branch(condition, block, next, where));
    moveTo(next);
  }

  static Value number(Type type, long value) {
    Type.Int integer = (Type.Int) type;
    return new Value.IntConstant(
        integer, BigInteger.valueOf(value).mod(BigInteger.ONE.shiftLeft(integer.bits())));
  }

  private Value defined(Instruction instruction) {
    add(instruction);
    return instruction.defines().orElseThrow();
  }

  Value binary(Instruction.BinaryOperator operator, Value left, Value right) {
    return defined(
        new Instruction.Binary(
            register(left.type()), operator, left, right, false, false, false, where));
  }

  /** Adds to a number or an address. */
  Value plus(Value value, long more) {
    if (more == 0) {
      return value;
    }
    return value.type() instanceof Type.Pointer
        ? defined(
            new Instruction.PointerAdd(register(Type.POINTER), value, more, List.of(), true, where))
        : binary(Instruction.BinaryOperator.ADD, value, number(value.type(), more));
  }

  /** A pointer is compared with null. */
  Value compare(Instruction.Predicate predicate, Value left, long right) {
    return compare(
        predicate,
        left,
        left.type() instanceof Type.Pointer ? new Value.Null() : number(left.type(), right));
  }

  Value compare(Instruction.Predicate predicate, Value left, Value right) {
    return defined(new Instruction.Compare(register(Type.BOOL), predicate, left, right, where));
  }

  Value allocate(String name, long bytes, int alignBytes) {
    return defined(
        new Instruction.Allocate(
            register(Type.POINTER), number(Type.I32, 1), bytes, alignBytes, name, false, where));
  }

  Value load(Type type, Value address) {
    return defined(new Instruction.Load(register(type), address, 1, false, where));
  }

  void store(Value value, Value address) {
    add(new Instruction.Store(value, address, 1, false, where));
  }

  /** A block without an end returns. */
  List<Block> finish() {
    List<Block> finished = new ArrayList<>();
    for (Open each : blocks) {
      finished.add(
          new Block(
              finished.size(),
              "b" + finished.size(),
              List.of(),
              each.instructions,
              each.end == null ? new Terminator.Return(Optional.empty(), where) : each.end));
    }
    return finished;
  }
}
