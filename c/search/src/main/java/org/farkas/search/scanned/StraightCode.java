package org.farkas.search.scanned;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Instruction;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/** Collects the instructions of a block, and gives new ones their registers. */
@NullMarked
final class StraightCode {
  private final List<Instruction> instructions = new ArrayList<>();
  private int registers;
  private SourceSpan where = SourceSpan.UNKNOWN;

  StraightCode(int registers) {
    this.registers = registers;
  }

  static Value constant(Type type, long value) {
    Type.Int integer = (Type.Int) type;
    return new Value.IntConstant(
        integer, BigInteger.valueOf(value).mod(BigInteger.ONE.shiftLeft(integer.bits())));
  }

  int registers() {
    return registers;
  }

  /** Sets the place of the next instructions. */
  void at(SourceSpan place) {
    where = place;
  }

  /** The instructions since the last call. */
  List<Instruction> take() {
    List<Instruction> all = List.copyOf(instructions);
    instructions.clear();
    return all;
  }

  void add(Instruction instruction) {
    instructions.add(instruction);
  }

  Value load(Type type, Value address) {
    return define(type, result -> new Instruction.Load(result, address, 1, false, where));
  }

  void store(Value value, Value address) {
    add(new Instruction.Store(value, address, 1, false, where));
  }

  /** An operation that wraps around. */
  Value binary(Instruction.BinaryOperator operator, Value left, long right) {
    Value other = constant(left.type(), right);
    return define(
        left.type(),
        result ->
            new Instruction.Binary(result, operator, left, other, false, false, false, where));
  }

  Value compare(Instruction.Predicate predicate, Value left, Value right) {
    return define(Type.BOOL, to -> new Instruction.Compare(to, predicate, left, right, where));
  }

  Value select(Value condition, Value one, Value other) {
    return define(one.type(), to -> new Instruction.Select(to, condition, one, other, where));
  }

  Value widened(Value value, Type type) {
    return define(
        type, to -> new Instruction.Convert(to, Instruction.Conversion.ZERO_EXTEND, value, where));
  }

  Value element(Value array, Value index, int elementBytes) {
    var scaled = List.of(new Instruction.ScaledIndex(index, elementBytes));
    return define(
        Type.POINTER, to -> new Instruction.PointerAdd(to, array, 0, scaled, true, where));
  }

  Value plus(Value pointer, int bytes) {
    return bytes == 0 ? pointer : element(pointer, constant(Type.I32, bytes), 1);
  }

  private Value define(Type type, java.util.function.Function<Value.Register, Instruction> made) {
    Value.Register result = new Value.Register(registers++, type, "");
    add(made.apply(result));
    return result;
  }
}
