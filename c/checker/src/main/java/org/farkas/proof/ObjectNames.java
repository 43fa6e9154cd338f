package org.farkas.proof;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.exec.library.ForeignCode;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Value;
import org.farkas.proof.query.Unit;
import org.jspecify.annotations.NullMarked;

/** Names the memory that foreign code can change, in the words of the source. */
@NullMarked
final class ObjectNames {
  private final Unit unit;
  private final ForeignCode foreign;
  private final MemoryRegions regions;

  ObjectNames(Unit unit) {
    this.unit = unit;
    this.foreign = unit.foreignCode();
    this.regions = new MemoryRegions(unit.module());
  }

  /**
   * The object at an address, and the pointer through which a callee can reach it. Empty for
   * constants, and for locals whose address does not escape.
   *
   * @param arguments those that the caller passes to the callee
   */
  Optional<String> of(Function reader, Value address, Function caller, List<Value> arguments) {
    Optional<Value> origin = regions.origin(reader, address);
    if (origin.isEmpty()) {
      return Optional.of("`%s`".formatted(scalarAt(reader, address)))
          .filter(it -> !it.contains("?"));
    }
    if (isOutOfReach(reader, origin.get())) {
      return Optional.empty();
    }
    boolean local =
        reader.name().equals(caller.name()) || origin.get() instanceof Value.GlobalAddress;
    String through =
        local
            ? holder(caller, origin.get(), arguments).map(" through `%s`"::formatted).orElse("")
            : "";
    return Optional.of("`%s`%s".formatted(scalarAt(reader, address), through))
        .filter(it -> !it.contains("?"));
  }

  private boolean isOutOfReach(Function function, Value origin) {
    if (origin instanceof Value.GlobalAddress variable) {
      Global global = unit.module().globals().get(variable.name());
      return global == null || global.constant();
    }
    return origin instanceof Value.Register local && foreign.isPrivate(function, local);
  }

  /** The place in an argument's object to which the caller stores the address of an object. */
  private Optional<String> holder(Function caller, Value object, List<Value> arguments) {
    List<Value> passed =
        arguments.stream().flatMap(each -> regions.origin(caller, each).stream()).toList();
    return caller
        .instructions()
        .flatMap(each -> each instanceof Instruction.Store it ? Stream.of(it) : Stream.empty())
        .filter(store -> regions.origin(caller, store.value()).equals(Optional.of(object)))
        .filter(
            store -> regions.origin(caller, store.address()).filter(passed::contains).isPresent())
        .map(store -> scalarAt(caller, store.address()))
        .filter(it -> !it.contains("?"))
        .findFirst();
  }

  /** An expression for the number or pointer at an address. */
  private String scalarAt(Function function, Value address) {
    String whole = path(function, address);
    return address instanceof Value.Register register
            && regions.definition(function, register.index()).orElse(null)
                instanceof Instruction.Allocate local
        ? part(whole, local.firstMember())
        : whole;
  }

  /** An expression for the object at an address; an unknown part is a question mark. */
  private String path(Function function, Value address) {
    if (address instanceof Value.GlobalAddress variable) {
      return foreign.variableName(variable.name());
    }
    if (!(address instanceof Value.Register register)) {
      return "?";
    }
    return switch (regions.definition(function, register.index()).orElse(null)) {
      case Instruction.Allocate local -> local.variable().isEmpty() ? "?" : local.variable();
      case Instruction.PointerAdd part -> part(path(function, part.base()), register.name());
      case Instruction.Load pointer -> "*" + scalarAt(function, pointer.address());
      case null -> function.parameters().contains(register) ? "*" + register.name() : "?";
      default -> "?";
    };
  }

  /** Clang names the address of a member after it, with a number if that name is taken. */
  private static String part(String whole, String register) {
    String member = register.replaceFirst("\\d+$", "");
    if (member.isEmpty() || member.contains(".") || member.startsWith("array")) {
      return whole;
    }
    return whole.startsWith("*") ? whole.substring(1) + "->" + member : whole + "." + member;
  }
}
