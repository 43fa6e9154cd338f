package org.farkas.search.assume;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.cfg.PointerNumbers;
import org.farkas.exec.library.LibraryModels;
import org.farkas.exec.library.LibraryNames;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.search.Precondition;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.CompilerChoices;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.FurtherArguments;
import org.farkas.source.SourceModel;
import org.farkas.source.VolatileReads;
import org.farkas.source.WeakDefinitions;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.SequenceState;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.UntypedOverlaps;

/** What every verdict of a unit takes for granted: what the user fixed, and what C leaves open. */
public final class VerdictAssumptions {

  private VerdictAssumptions() {}

  public static List<Assumption> of(UnitTask task) {
    return of(task.code());
  }

  /** The same of a unit that nothing is searched for in. */
  public static List<Assumption> of(UnitCode unit) {
    return ofAllFunctions(CppAssumptions.withLiveFunctions(unit));
  }

  private static List<Assumption> ofAllFunctions(UnitCode unit) {
    List<Assumption> result = new ArrayList<>();
    result.add(AssumptionTemplate.NO_UNDEFINED_BEHAVIOUR.of());
    result.add(unit.source().dataModel().assumption());
    Set<String> stubs = stubs(unit);
    name(stubs, AssumptionTemplate.STUB_EFFECTS, result);
    result.addAll(CppAssumptions.of(unit.function(), stubs));
    declaredArrays(unit, result);
    if (looksAtAddresses(unit)) {
      result.add(AssumptionTemplate.POINTER_VALUES.of());
    }
    if (instructions(unit).anyMatch(VerdictAssumptions::readsVolatile)) {
      result.add(volatileObjects(unit));
    }
    if (keptApartByTypes(unit)) {
      result.add(AssumptionTemplate.EFFECTIVE_TYPES.of());
    }
    CompilerChoices choices = unit.source().compilerChoices();
    if (unit.functions().stream().anyMatch(choices.evaluationOrder()::contains)) {
      result.add(AssumptionTemplate.EVALUATION_ORDER.of());
    }
    if (unit.functions().stream().anyMatch(choices.wideEnumerators()::contains)) {
      result.add(AssumptionTemplate.ENUMERATORS.of());
    }
    if (unit.functions().stream().anyMatch(choices.padding()::contains)) {
      result.add(AssumptionTemplate.PADDING.of());
    }
    if (unit.functions().stream().anyMatch(choices.wideBitFields()::contains)) {
      result.add(AssumptionTemplate.BIT_FIELDS.of());
    }
    result.addAll(ProcessorAssumptions.of(unit));
    name(PollingLoops.in(unit), AssumptionTemplate.NO_RACE_IN_LOOP, result);
    name(weakDefinitions(unit), AssumptionTemplate.WEAK_DEFINITIONS, result);
    result.addAll(LibraryAssumptions.of(unit));
    name(BrokenPromises.in(unit), AssumptionTemplate.NO_REMOVED_CALLS, result);
    result.addAll(
        fixedByUser(unit.source(), unit.function().name(), unit.options(), unit.precondition()));
    return result;
  }

  /**
   * What follows from what the user fixed; of a parameter in several calls it is said once.
   *
   * @param function that is run: the unit, or a sequence of its calls
   * @param options for that
   */
  public static List<Assumption> fixedByUser(
      SourceModel source,
      String function,
      ShapeOptions options,
      Optional<Precondition> precondition) {
    Set<Assumption> given = new LinkedHashSet<>();
    options
        .ranges()
        .forEach(
            (path, range) ->
                given.add(fixed(Assumption.Kind.RANGE, path, range.low() + ".." + range.high())));
    options
        .lengths()
        .forEach(
            (path, length) ->
                given.add(fixed(Assumption.Kind.CAPACITY, path, length + " elements")));
    options
        .strings()
        .forEach(
            (path, length) ->
                given.add(
                    fixed(
                        Assumption.Kind.STRING_CAPACITY,
                        path,
                        "at most " + length + " characters")));
    options.notNull().forEach(path -> given.add(fixed(Assumption.Kind.NOT_NULL, path, "")));
    options.aliases().stream()
        .filter(Aliases.Alias::equal)
        .forEach(
            alias ->
                given.add(
                    fixed(
                        Assumption.Kind.SHARING,
                        alias.one(),
                        "is the same pointer as " + CallSequence.withoutNumbers(alias.other()))));
    source
        .function(EntryKind.of(function).unit())
        .filter(unit -> !FurtherArguments.of(unit).isEmpty())
        .ifPresent(
            unit ->
                given.add(
                    fixed(Assumption.Kind.VARIABLE_ARGUMENTS, "", FurtherArguments.text(unit))));
    SequenceState.assumption(function, options).ifPresent(given::add);
    precondition.map(Precondition::assumption).ifPresent(given::add);
    return List.copyOf(given);
  }

  /** Whether the unit writes where, but for types, it could notice that inputs share memory. */
  public static boolean keptApartByTypes(UnitCode unit) {
    return unit.source().effectiveTypes()
        && SharingSensitivity.of(unit.module(), unit.functions())
        && !UntypedOverlaps.of(
                LayoutBuilder.build(
                    unit.source(),
                    unit.function(),
                    unit.variables(),
                    unit.options(),
                    ShapeGuess.FIRST),
                Set.of())
            .isEmpty();
  }

  /** Adds an assumption about these functions or variables, if there are any. */
  static void name(Set<String> names, AssumptionTemplate template, List<Assumption> result) {
    if (!names.isEmpty()) {
      result.add(template.of(String.join(", ", names)));
    }
  }

  private static void declaredArrays(UnitCode unit, List<Assumption> result) {
    for (FunctionInfo.Parameter parameter : unit.function().parameters()) {
      if (parameter.declaredType() instanceof CType.Array array && array.count() > 0) {
        Assumption declared =
            AssumptionTemplate.DECLARED_ARRAY.of(
                CallSequence.withoutNumbers(parameter.name()), String.valueOf(array.count()));
        if (!result.contains(declared)) { // it is said once of all calls of a sequence
          result.add(declared);
        }
      }
    }
  }

  private static Stream<Instruction> instructions(UnitCode unit) {
    return instructions(unit.module(), unit.functions());
  }

  private static Stream<Instruction> instructions(Module module, Set<String> functions) {
    return functions.stream()
        .flatMap(name -> module.functions().get(name).blocks().stream())
        .flatMap(block -> block.instructions().stream());
  }

  /** Whether more of a pointer than what it leads to, and whether it is NULL, can matter. */
  public static boolean looksAtAddresses(UnitCode unit) {
    return instructions(unit).anyMatch(PointerNumbers::looksAtAddress);
  }

  private static Assumption volatileObjects(UnitCode unit) {
    int reads = VolatileReads.of(unit.function().name(), unit.source());
    return reads == 0
        ? AssumptionTemplate.CONSTANT_VOLATILES.of()
        : AssumptionTemplate.VOLATILE_READS.of(reads == 1 ? "read" : reads + " reads");
  }

  private static boolean readsVolatile(Instruction instruction) {
    return instruction instanceof Instruction.Load load && load.isVolatile()
        || instruction instanceof Instruction.Call call && copiesVolatile(call);
  }

  /** Whether it is the copy of a volatile structure. */
  private static boolean copiesVolatile(Instruction.Call call) {
    return call.callee() instanceof Value.FunctionAddress address
        && (address.name().startsWith("llvm.memcpy") || address.name().startsWith("llvm.memmove"))
        && call.arguments().getLast() instanceof Value.IntConstant isVolatile
        && isVolatile.value().signum() != 0;
  }

  /** Functions without source that the unit names, and those that it may only have pointers to. */
  private static Set<String> stubs(UnitCode unit) {
    Set<String> stubs = new TreeSet<>();
    if (instructions(unit)
        .anyMatch(
            i ->
                i instanceof Instruction.Call call
                    && !(call.callee() instanceof Value.FunctionAddress))) {
      stubs.add(AssumptionTemplate.POINTED_TO);
    }
    instructions(unit)
        .flatMap(instruction -> Operands.of(instruction).stream())
        .forEach(
            operand -> {
              if (operand instanceof Value.FunctionAddress address
                  && isStub(unit.module().functions().get(address.name()), address.name())) {
                stubs.add(address.name());
              }
            });
    stubs.addAll(OtherStreams.readers(unit));
    return stubs.stream().map(LibraryNames::spelled).collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * The weak functions that the unit runs, the weak variables that have no values of the inputs',
   * weak other names of functions that it runs, and those of all variables, which pointers may lead
   * to: another file's would be something of its own.
   */
  private static Set<String> weakDefinitions(UnitCode unit) {
    WeakDefinitions all = unit.source().weakDefinitions();
    if (all.equals(WeakDefinitions.NONE)) {
      return Set.of();
    }
    Set<String> variables = new HashSet<>();
    instructions(unit)
        .flatMap(instruction -> Operands.of(instruction).stream())
        .forEach(
            operand -> {
              if (operand instanceof Value.GlobalAddress address) {
                variables.add(address.name());
              }
            });
    Set<String> used = new TreeSet<>(variables);
    used.removeIf(
        name -> unit.options().globalsAreInputs() && !unit.module().globals().get(name).constant());
    used.addAll(unit.functions());
    used.retainAll(all.names());
    all.aliases()
        .forEach(
            (alias, aliasee) -> {
              if (unit.functions().contains(aliasee)
                  || unit.module().globals().containsKey(aliasee)) {
                used.add(alias);
              }
            });
    return used;
  }

  private static boolean isStub(Function function, String name) {
    return (function == null || function.declaration())
        && !name.startsWith("__farkas_")
        && !name.startsWith("llvm.")
        && LibraryModels.treatment(name) == LibraryModels.Treatment.STUB;
  }

  private static Assumption fixed(Assumption.Kind kind, String path, String detail) {
    return new Assumption(kind, CallSequence.withoutNumbers(path), detail, true);
  }
}
