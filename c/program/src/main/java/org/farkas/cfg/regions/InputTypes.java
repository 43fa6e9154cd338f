package org.farkas.cfg.regions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.CallGraph;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.SharedChoices;

/**
 * The C types of the inputs that accesses go to, for the assumption "effective types": a store to
 * {@code q->items[i]}, an {@code int}, leaves a {@code *q} without such members alone. Only plain
 * accesses have a type here: to an element of what an input points to, or at a fixed place in one.
 */
final class InputTypes {
  private final MemoryRegions regions;
  private final List<CType> parameters;
  private final Map<String, CType> variables = new LinkedHashMap<>();

  /** Whether pointers that are read from inputs are still those that the caller put there. */
  private final boolean pointersStay;

  /** Numbered in the order in which parameters, then variables, lead to them. */
  private final List<CType> types = new ArrayList<>();

  /** So many bytes into some element of an array of a type. */
  private record Position(CType element, long offset) {}

  InputTypes(MemoryRegions regions, Module module, SourceModel source, FunctionInfo unit) {
    this.regions = regions;
    this.parameters = unit.passedAsWritten() ? unit.type().parameters() : List.of();
    source.variables().stream()
        .filter(each -> !each.fromSystemHeader() && !each.constant())
        .forEach(each -> variables.put(each.irName(), elementOf(each.type())));
    this.pointersStay =
        CallGraph.of(module).reachableFrom(List.of(unit.name())).stream()
            .filter(module.functions()::containsKey)
            .flatMap(name -> module.functions().get(name).blocks().stream())
            .flatMap(block -> block.instructions().stream())
            .noneMatch(InputTypes::mayMovePointer);
    parameters.forEach(this::number);
    variables.values().forEach(this::number);
    for (int i = 0; i < types.size(); i++) {
      if (types.get(i) instanceof CType.Pointer pointer) {
        number(pointer.pointee());
      } else if (types.get(i) instanceof CType.Record record && record.complete()) {
        record.fields().forEach(field -> number(field.type()));
      }
    }
  }

  private static boolean mayMovePointer(Instruction instruction) {
    return switch (instruction) {
      case Instruction.Store store ->
          !(store.value().type() instanceof Type.Int || store.value().type() instanceof Type.Float);
      case Instruction.Convert convert ->
          convert.conversion() == Instruction.Conversion.POINTER_TO_INT;
      case Instruction.Call call ->
          call.callee() instanceof Value.FunctionAddress(String name)
              && (name.contains("memcpy") || name.contains("memmove"));
      default -> false;
    };
  }

  private void number(CType type) {
    if (!types.contains(elementOf(type))) {
      types.add(elementOf(type));
    }
  }

  private static CType elementOf(CType type) {
    return type instanceof CType.Array array ? elementOf(array.element()) : type;
  }

  /** The number of the type of the input within which so many bytes are accessed. */
  Optional<Integer> of(Activation activation, Value address, long bytes) {
    return position(activation, address)
        .filter(at -> at.offset() + bytes <= at.element().sizeBytes())
        .map(at -> types.indexOf(at.element()));
  }

  /** Whether inputs of two types may share memory; yes for numbers of no types. */
  boolean mayShare(int one, int other) {
    return Math.min(one, other) < 0
        || Math.max(one, other) >= types.size()
        || one == other
        || SharedChoices.mayShare(types.get(one), types.get(other));
  }

  private Optional<Position> position(Activation activation, Value pointer) {
    if (pointer instanceof Value.GlobalAddress(String name, long offset)) {
      return Optional.ofNullable(variables.get(name)).flatMap(type -> within(type, offset));
    }
    if (!(pointer instanceof Value.Register register)) {
      return Optional.empty();
    }
    if (activation.caller().isEmpty() && register.index() < parameters.size()) {
      return behind(parameters.get(register.index()));
    }
    return switch (regions.definition(activation.function(), register.index()).orElse(null)) {
      case Instruction.PointerAdd add ->
          position(activation, add.base())
              .filter(
                  at ->
                      add.indices().stream()
                          .allMatch(
                              index ->
                                  at.offset() == 0
                                      && index.scaleBytes() == at.element().sizeBytes()))
              .flatMap(at -> within(at.element(), at.offset() + add.constantBytes()));
      case Instruction.Load load when pointersStay ->
          position(activation, load.address())
              .flatMap(InputTypes::member)
              .flatMap(InputTypes::behind);
      case null, default ->
          activation
              .argument(register.index())
              .flatMap(argument -> position(activation.caller().orElseThrow(), argument));
    };
  }

  private static Optional<Position> behind(CType type) {
    return type instanceof CType.Pointer pointer
        ? within(elementOf(pointer.pointee()), 0)
        : Optional.empty();
  }

  /** What lies before or behind an element may be the rest of a structure that holds it. */
  private static Optional<Position> within(CType element, long offset) {
    boolean plain =
        element.isScalar()
            || element instanceof CType.Record record && record.complete() && !record.flexible();
    return plain && offset >= 0 && offset < element.sizeBytes()
        ? Optional.of(new Position(element, offset))
        : Optional.empty();
  }

  /** The innermost member that begins at a position; none within a union. */
  private static Optional<CType> member(Position at) {
    if (!(at.element() instanceof CType.Record record)) {
      return Optional.of(at.element()).filter(_ -> at.offset() == 0);
    }
    return record.fields().stream()
        .filter(field -> !record.union() && !field.bitField())
        .flatMap(
            field ->
                within(field.type(), at.offset() - field.offsetBits() / 8)
                    .flatMap(InputTypes::member)
                    .stream())
        .findFirst();
  }
}
