package org.farkas.cfg.regions;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Type;
import org.farkas.ir.Value;

/**
 * For each pointer register of one function, the one value that it is derived from by additions and
 * choices, whichever way control takes: a parameter, a local object, or a variable's address.
 */
final class PointerOrigins {
  /** Stands for none in particular. */
  private static final Value UNKNOWN = new Value.Undefined(Type.POINTER, false);

  private final Map<Integer, Instruction> definitions = new HashMap<>();

  /** By register; absent as long as nothing but NULL is seen to flow there. */
  private final Map<Integer, Value> origins = new HashMap<>();

  /** By register: the values that it is a copy of, or a fixed or variable distance away from. */
  private final Map<Value.Register, Collection<Value>> sources = new LinkedHashMap<>();

  PointerOrigins(Function function) {
    function.parameters().forEach(parameter -> origins.put(parameter.index(), parameter));
    for (Block block : function.blocks()) {
      for (Block.Phi phi : block.phis()) {
        if (phi.result().type() instanceof Type.Pointer) {
          sources.put(phi.result(), phi.incoming().values());
        }
      }
      for (Instruction instruction : block.instructions()) {
        instruction.defines().ifPresent(result -> define(block, instruction, result));
      }
    }
    propagate();
    // What is made of NULL and a number may be any address.
    sources.keySet().forEach(register -> origins.putIfAbsent(register.index(), UNKNOWN));
    propagate();
  }

  private void define(Block block, Instruction instruction, Value.Register result) {
    definitions.put(result.index(), instruction);
    if (instruction instanceof Instruction.PointerAdd add) {
      sources.put(result, List.of(add.base()));
    } else if (instruction instanceof Instruction.Select select) {
      sources.put(result, List.of(select.whenTrue(), select.whenFalse()));
    } else {
      boolean once = instruction instanceof Instruction.Allocate made && madeOnce(block, made);
      origins.put(result.index(), once ? result : UNKNOWN);
    }
  }

  /** Whether an object is part of the frame itself. */
  static boolean madeOnce(Block block, Instruction.Allocate made) {
    return block.index() == 0 && made.count() instanceof Value.IntConstant;
  }

  private void propagate() {
    for (boolean changed = true; changed; ) {
      changed = false;
      for (Map.Entry<Value.Register, Collection<Value>> each : sources.entrySet()) {
        for (Value source : each.getValue()) {
          changed |= soFar(source).map(origin -> join(each.getKey().index(), origin)).orElse(false);
        }
      }
    }
  }

  private boolean join(int register, Value origin) {
    Value before = origins.get(register);
    return !origins
        .merge(register, origin, (one, other) -> one.equals(other) ? one : UNKNOWN)
        .equals(before);
  }

  private Optional<Value> soFar(Value value) {
    return switch (value) {
      case Value.Register register -> Optional.ofNullable(origins.get(register.index()));
      case Value.GlobalAddress global -> Optional.of(new Value.GlobalAddress(global.name(), 0));
      case Value.Null _ -> Optional.empty();
      case Value.IntConstant _,
          Value.FloatConstant _,
          Value.FunctionAddress _,
          Value.Undefined _,
          Value.AggregateConstant _ ->
          Optional.of(UNKNOWN);
    };
  }

  /** A parameter, a local object's register or a variable's address; empty if there is no one. */
  Optional<Value> of(Value pointer) {
    return soFar(pointer).filter(origin -> !origin.equals(UNKNOWN));
  }

  /** The values that flow into registers without a single origin. */
  Stream<Value> mixed() {
    return sources.entrySet().stream()
        .filter(each -> of(each.getKey()).isEmpty())
        .flatMap(each -> each.getValue().stream());
  }

  /** The instruction that defines a register; empty for parameters and phis. */
  Optional<Instruction> definition(int register) {
    return Optional.ofNullable(definitions.get(register));
  }
}
