package org.farkas.cfg.regions;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.NotNull;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;

/**
 * The {@link Region} of each pointer, and which regions may share memory. A local <em>escapes</em>
 * where its address may get into a pointer that is not known to be derived from it: through memory,
 * a number, a result, a choice among objects, or a function without a body. For one thread.
 */
public final class MemoryRegions {
  /** More elements than any object has. */
  public static final long INDEX_LIMIT = 1L << 62;

  /** No object lies in the first or the last page of the address space. */
  public static final long NULL_PAGE_BYTES = 4_096;

  private final Module module;
  private final Map<String, PointerOrigins> origins = new HashMap<>();

  /** By functions' names: the parameters and locals that escape, by their registers. */
  private final Map<String, BitSet> escaping = new HashMap<>();

  private final Optional<InputTypes> types;

  /** Inputs may overlap in any way. */
  public MemoryRegions(Module module) {
    this.module = module;
    this.types = Optional.empty();
  }

  /** The inputs of a unit lie apart where their types differ: the assumption "effective types". */
  public MemoryRegions(Module module, SourceModel source, FunctionInfo unit) {
    this.module = module;
    this.types = Optional.of(new InputTypes(this, module, source, unit));
  }

  private PointerOrigins origins(Function function) {
    return origins.computeIfAbsent(function.name(), _ -> new PointerOrigins(function));
  }

  /** The instruction that defines a register; empty for parameters and phis. */
  public Optional<Instruction> definition(Function function, int register) {
    return origins(function).definition(register);
  }

  /** Where accesses through a pointer of an activation stay. */
  public Region of(Activation activation, Value pointer) {
    Optional<Value> origin = origins(activation.function()).of(pointer);
    if (origin.isEmpty()) {
      return Region.ANYWHERE;
    }
    if (origin.get() instanceof Value.GlobalAddress global) {
      return new Region.Variable(global.name());
    }
    int register = ((Value.Register) origin.get()).index();
    if (isLocal(activation, register)) {
      return new Region.Local(activation, register);
    }
    return activation
        .argument(register)
        .map(argument -> of(activation.caller().orElseThrow(), argument))
        .orElse(Region.INPUTS);
  }

  /** The same for the load or store of one scalar, of which more may be known. */
  public Region of(Activation activation, Value pointer, int bytes) {
    Region whole = of(activation, pointer);
    return types
        .filter(_ -> constant(whole).isEmpty())
        .flatMap(known -> known.of(activation, pointer, bytes))
        .<Region>map(type -> new Region.Typed(whole, type))
        .orElse(whole);
  }

  /** The parameter, local object or variable that a pointer is derived from, if there is one. */
  public Optional<Value> origin(Function function, Value pointer) {
    return origins(function).of(pointer);
  }

  /** Whether a register holds the address of a local object that does not escape. */
  public boolean isPrivate(Function function, int register) {
    return definition(function, register).orElse(null) instanceof Instruction.Allocate made
        && origin(function, made.result()).isPresent()
        && !escaping(function).get(register);
  }

  /** Whether a register holds the address of an object that exists once in the activation. */
  public boolean isLocal(Activation activation, int register) {
    PointerOrigins known = origins(activation.function());
    return activation.copiedBytes(register) > 0
        || known
            .definition(register)
            .filter(
                i -> i instanceof Instruction.Allocate made && known.of(made.result()).isPresent())
            .isPresent();
  }

  /**
   * The pointer that must not be NULL for an access to be defined: {@code p} for {@code p->member}.
   * An index is looked through only behind parameters, for programs do reach device registers as
   * elements of an array at address 0.
   */
  public Value dereferenced(Activation activation, Value address) {
    boolean input = of(activation, address).equals(Region.INPUTS);
    Value pointer = address;
    long offset = 0;
    while (pointer instanceof Value.Register register
        && definition(activation.function(), register.index()).orElse(null)
            instanceof Instruction.PointerAdd add) {
      offset += add.constantBytes();
      if (offset < 0 || offset >= NULL_PAGE_BYTES || !input && !add.indices().isEmpty()) {
        break;
      }
      pointer = add.base();
    }
    return pointer;
  }

  /**
   * The 64-bit indexes by which an address was made last. No object is nearly as large as the
   * address space, so where the address is accessed they are, with sign, below {@link
   * #INDEX_LIMIT}.
   */
  public List<Value> wideIndexes(Function function, Value address) {
    return address instanceof Value.Register register
            && definition(function, register.index()).orElse(null)
                instanceof Instruction.PointerAdd add
            && add.inBounds()
        ? add.indices().stream()
            .filter(each -> each.scaleBytes() != 0)
            .map(Instruction.ScaledIndex::index)
            .filter(index -> index.type() instanceof Type.Int(int bits) && bits == Long.SIZE)
            .toList()
        : List.of();
  }

  /**
   * The two addresses, as numbers, if an instruction counts the elements between pointers. They lie
   * in one object then, so the sign of their difference says which one is greater (C11 6.5.6p9).
   */
  public List<Value> subtracted(Function function, Instruction.Binary division) {
    return division.exact()
            && division.operator() == Instruction.BinaryOperator.SDIV
            && division.left() instanceof Value.Register bytes
            && definition(function, bytes.index()).orElse(null)
                instanceof Instruction.Binary difference
            && difference.operator() == Instruction.BinaryOperator.SUB
            && Operands.of(difference).stream()
                .allMatch(
                    each ->
                        each instanceof Value.Register number
                            && definition(function, number.index()).orElse(null)
                                instanceof Instruction.Convert convert
                            && convert.conversion() == Instruction.Conversion.POINTER_TO_INT)
        ? Operands.of(difference)
        : List.of();
  }

  /** The constant that a region is; nothing may write there. */
  public Optional<Global> constant(Region region) {
    return region instanceof Region.Variable(String name)
        ? Optional.ofNullable(module.globals().get(name)).filter(Global::constant)
        : Optional.empty();
  }

  /** Whether a write to one region may change what is read from the other. */
  public boolean mayOverlap(Region one, Region other) {
    if (one instanceof Region.Typed(Region within, int type)) {
      boolean apart =
          other instanceof Region.Typed typed
              && types.filter(known -> !known.mayShare(type, typed.type())).isPresent();
      return !apart && mayOverlap(other, within);
    }
    if (other instanceof Region.Typed) {
      return mayOverlap(other, one);
    }
    return constant(one).isEmpty()
        && constant(other).isEmpty()
        && (one.equals(other) || contains(one, other) || contains(other, one));
  }

  private boolean contains(Region outer, Region inner) {
    return switch (outer) {
      case Region.Local _, Region.Variable _, Region.Typed _ -> false;
      case Region.Inputs _ -> inner instanceof Region.Variable;
      case Region.Anywhere _ ->
          !(inner instanceof Region.Local(Activation activation, int register))
              || escaping(activation.function()).get(register);
    };
  }

  private BitSet escaping(Function function) {
    BitSet known = escaping.get(function.name());
    if (known != null) {
      return known;
    }
    BitSet all = new BitSet();
    all.set(0, function.registerCount());
    escaping.put(function.name(), all); // what a recursive call sees
    List<Value> shown = new ArrayList<>(origins(function).mixed().toList());
    for (Block block : function.blocks()) {
      block.instructions().forEach(instruction -> shown.addAll(shownBy(instruction)));
      shown.addAll(Operands.of(block.terminator()));
    }
    BitSet result = new BitSet();
    for (Value value : shown) {
      if (origins(function).of(value).orElse(null) instanceof Value.Register register) {
        result.set(register.index());
      }
    }
    // An unsupported construct does not list its operands.
    escaping.put(function.name(), function.holdsUnsupported() ? all : result);
    return escaping.get(function.name());
  }

  /** The operands that escape by an instruction. */
  private List<Value> shownBy(Instruction instruction) {
    return switch (instruction) {
      case Instruction.Load _,
          Instruction.PointerAdd _,
          Instruction.Compare _,
          Instruction.Select _ ->
          List.of();
      case Instruction.Store store -> List.of(store.value());
      case Instruction.Call call ->
          IntStream.range(0, call.arguments().size())
              .filter(i -> keeps(call, i))
              .mapToObj(call.arguments()::get)
              .toList();
      default -> Operands.of(instruction);
    };
  }

  private boolean keeps(Instruction.Call call, int argument) {
    if (!(call.callee() instanceof Value.FunctionAddress(String name))) {
      return true;
    }
    Function callee = module.functions().get(name);
    if (callee == null || callee.declaration()) {
      return !(name.startsWith("llvm.mem")
          || name.startsWith("llvm.lifetime")
          || name.equals(NotNull.REQUIRED)
          || name.equals(NotNull.PROMISED));
    }
    return argument >= callee.parameters().size()
        || !(callee.parameters().get(argument).type() instanceof Type.Pointer)
        || escaping(callee).get(argument);
  }
}
