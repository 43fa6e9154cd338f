package org.farkas.harness.script;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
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
    final SequencedMap<Value.Register, Map<Integer, Value>> phis = new LinkedHashMap<>();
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

  /** Gives a phi of another block its value on the way from this one. */
  void pass(int block, Value.Register phi, Value value) {
    blocks.get(block).phis.computeIfAbsent(phi, _ -> new HashMap<>()).put(current, value);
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

  Value element(Value array, Value index, int bytes) {
    List<Instruction.ScaledIndex> scaled = List.of(new Instruction.ScaledIndex(index, bytes));
    return defined(
        new Instruction.PointerAdd(register(Type.POINTER), array, 0, scaled, true, where));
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

  Value select(Value condition, Value whenTrue, Value whenFalse) {
    return defined(
        new Instruction.Select(register(whenTrue.type()), condition, whenTrue, whenFalse, where));
  }

  /** A signed number with another width. */
  Value resized(Value value, Type type) {
    int more = ((Type.Int) type).bits() - ((Type.Int) value.type()).bits();
    Instruction.Conversion how =
        more < 0 ? Instruction.Conversion.TRUNCATE : Instruction.Conversion.SIGN_EXTEND;
    return more == 0 ? value : defined(new Instruction.Convert(register(type), how, value, where));
  }

  Value allocate(String name, long bytes, int alignBytes) {
    return defined(
        new Instruction.Allocate(
            register(Type.POINTER), number(Type.I32, 1), bytes, alignBytes, name, false, where));
  }

  Value load(Type type, Value address) {
    return type.equals(Type.BOOL)
        ? resized(load(Type.I8, address), type)
        : defined(new Instruction.Load(register(type), address, 1, false, where));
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
              each.phis.entrySet().stream()
                  .map(it -> new Block.Phi(it.getKey(), it.getValue()))
                  .toList(),
              each.instructions,
              each.end == null ? new Terminator.Return(Optional.empty(), where) : each.end));
    }
    return finished;
  }
}
