package org.farkas.exec.library;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.ir.Barrier;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.farkas.model.NamedAssumption;
import org.farkas.model.NamedAssumption.Name;
import org.farkas.source.CppFunction;
import org.farkas.source.CppStub;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Says where code that Farkas cannot see may run during a unit: in a call without source, in place
 * of a weak function, and at a volatile or atomic access or a barrier. Such code may change all
 * memory that it can reach. It may also call the file's functions, and so change its static
 * variables. For one thread.
 */
@NullMarked
public final class ForeignCode {
  private final Module module;
  private final SourceModel source;
  private final FunctionInfo unit;
  private final Surroundings surroundings;
  private final MemoryRegions regions;
  private final Map<String, Boolean> selfContained = new HashMap<>();

  /**
   * For one proof.
   *
   * @param entry the function that is run: the unit, or one that Farkas has added to call it
   */
  public ForeignCode(
      Module module, SourceModel source, FunctionInfo entry, Surroundings surroundings) {
    this.module = module;
    this.source = source;
    this.unit = source.function(EntryKind.of(entry.name()).unit()).orElse(entry);
    this.surroundings = surroundings;
    this.regions = new MemoryRegions(module);
  }

  /** The assumption of this name about the unit as a whole. */
  public NamedAssumption ofUnit(Name name) {
    return new NamedAssumption(name, unit.qualifiedName());
  }

  public boolean assumes(Name aboutUnit) {
    return surroundings.assumes(ofUnit(aboutUnit));
  }

  /** Whether every function without source is assumed to do only what a test's stub does. */
  public boolean asInTests() {
    return surroundings.general().contains(Name.LOCAL_EFFECTS);
  }

  /** Whether a function of the IR is the unit, or an entry that only calls it. */
  public boolean isUnit(String function) {
    return EntryKind.of(function).unit().equals(unit.name())
        || unit.cpp().map(CppFunction::symbol).filter(function::equals).isPresent();
  }

  /** Whether a call of a function must be treated as a call without source, despite its body. */
  public boolean overrides(String function) {
    return module.defines(function) && runsAt(function);
  }

  /** Whether a call of a function may run foreign code. */
  public boolean runsAt(String callee) {
    return excludedBy(callee).filter(each -> !surroundings.assumes(each)).isPresent();
  }

  /** The assumption that keeps a call of a function from running foreign code, if it needs one. */
  public Optional<NamedAssumption> excludedBy(String callee) {
    if (module.defines(callee)) {
      return source.weakDefinitions().concern(callee) && !isUnit(callee)
          ? Optional.of(
              new NamedAssumption(
                  Name.NOT_OVERRIDDEN, shown(source.weakDefinitions().weakName(callee))))
          : Optional.empty();
    }
    if (onlyReads(callee) || isSelfContained(callee)) {
      return Optional.empty();
    }
    return Optional.of(
        source.function(callee).isPresent()
            ? new NamedAssumption(Name.LOCAL_EFFECTS, shown(callee))
            : ofUnit(Name.LOCAL_CALLBACKS));
  }

  private boolean isSelfContained(String callee) {
    return selfContained.computeIfAbsent(
        callee,
        name ->
            SelfContainedFunctions.contains(name, source)
                && !SelfContainedFunctions.printsToFile(name, module));
  }

  /** Whether a function without a body is declared {@code const} or {@code pure}. */
  public boolean onlyReads(String callee) {
    Function function = module.functions().get(callee);
    return CppStub.makesChoice(callee)
        || (function != null
            && function.declaration()
            && (function.promises().contains(Function.Promise.CONST)
                || function.promises().contains(Function.Promise.PURE)));
  }

  private String shown(String function) {
    String name = LibraryNames.spelled(function);
    return name.startsWith(CppStub.PREFIX) ? name.substring(CppStub.PREFIX.length()) : name;
  }

  /** Whether an instruction is a barrier or a volatile access that is not assumed to be stable. */
  public boolean isUnstable(Function function, Instruction instruction) {
    return isVolatile(instruction)
        && !assumes(Name.NO_INTERRUPTS)
        && object(function, instruction).filter(surroundings::assumes).isEmpty();
  }

  /**
   * Whether foreign code may run at an instruction that calls no function of the program. Code that
   * waits for a flag then reads what the flag's writer has left in other memory.
   */
  public boolean runsAt(Function function, Instruction instruction) {
    return isUnstable(function, instruction)
        && !(origin(function, instruction).orElse(null) instanceof Value.Register local
            && isPrivate(function, local));
  }

  /** Whether a register holds the address of a local that foreign code cannot reach. */
  public boolean isPrivate(Function function, Value.Register register) {
    return regions.isPrivate(function, register.index());
  }

  /** Whether it is a volatile or atomic access, or a barrier. */
  public static boolean isVolatile(Instruction instruction) {
    return (instruction instanceof Instruction.Load load && load.isVolatile())
        || (instruction instanceof Instruction.Store store && store.isVolatile())
        || (instruction instanceof Instruction.Call call && isVolatile(call));
  }

  private static boolean isVolatile(Instruction.Call call) {
    return call.callee() instanceof Value.FunctionAddress(String name)
        && (name.equals(Barrier.NAME)
            || (name.startsWith("llvm.mem")
                && call.arguments().getLast() instanceof Value.IntConstant flag
                && flag.value().signum() != 0));
  }

  /** The assumption about the variable that a volatile access names, if it names one. */
  public Optional<NamedAssumption> object(Function function, Instruction access) {
    return origin(function, access).orElse(null) instanceof Value.GlobalAddress variable
        ? Optional.of(new NamedAssumption(Name.STABLE_VOLATILE, variableName(variable.name())))
        : Optional.empty();
  }

  /** How the source spells a variable of the IR. */
  public String variableName(String irName) {
    return source.variables().stream()
        .filter(each -> each.irName().equals(irName))
        .map(VariableInfo::name)
        .findFirst()
        .orElse(irName);
  }

  private Optional<Value> origin(Function function, Instruction access) {
    return switch (access) {
      case Instruction.Load load -> regions.origin(function, load.address());
      case Instruction.Store store -> regions.origin(function, store.address());
      default -> Optional.empty();
    };
  }
}
