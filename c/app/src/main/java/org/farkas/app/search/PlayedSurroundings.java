package org.farkas.app.search;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.exec.library.LibraryModels;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Operands;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.model.NamedAssumption;
import org.farkas.model.NamedAssumption.Name;
import org.farkas.search.UnitCode;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.Played;
import org.jspecify.annotations.NullMarked;

/**
 * Finds what the tests of a unit can play. They keep to the assumptions that the user has accepted.
 */
@NullMarked
record PlayedSurroundings(UnitCode unit, GenerateOptions options) {
  private static final int MAX_SENTINELS = 6;

  /** No object has an address so close to zero. */
  private static final long SENTINELS_BELOW = 4_096;

  Played find() {
    SourceModel source = unit.source();
    Set<String> cppFiles =
        source.functions().stream()
            .filter(it -> it.cpp().isPresent())
            .map(it -> it.where().file())
            .collect(Collectors.toSet());
    List<Function> code =
        unit.functions().stream()
            .flatMap(it -> Stream.ofNullable(unit.module().functions().get(it)))
            .filter(
                it ->
                    source.definesItself(it.name())
                        || source.otherFunctions().contains(it.name())
                        || cppFiles.contains(it.where().file()))
            .toList();
    return new Played(
        (cppFiles.isEmpty()
                ? code.stream()
                : unit.functions().stream()
                    .flatMap(it -> Stream.ofNullable(unit.module().functions().get(it))))
            .flatMap(Function::instructions)
            .flatMap(
                it ->
                    it instanceof Instruction.Call call
                            && call.callee() instanceof Value.FunctionAddress(String name)
                        ? source.function(name).stream()
                        : Stream.empty())
            .filter(this::mayAct)
            .map(FunctionInfo::name)
            .collect(Collectors.toSet()),
        options.source().entries().volatileReads() == 0
            && !isAssumed(Name.NO_INTERRUPTS)
            && code.stream()
                .flatMap(Function::instructions)
                .anyMatch(it -> it instanceof Instruction.Load load && load.isVolatile()),
        source.variables().stream()
            .filter(it -> it.threadLocal() || isAssumed(Name.STABLE_VOLATILE, it.name()))
            .map(VariableInfo::name)
            .collect(Collectors.toSet()),
        isAssumed(Name.VALID_POINTERS)
            ? List.of()
            : code.stream().flatMap(this::sentinels).distinct().limit(MAX_SENTINELS).toList());
  }

  private boolean mayAct(FunctionInfo callee) {
    String name = callee.name();
    if (unit.function().cpp().isPresent()) {
      return name.startsWith(CppStub.PREFIX)
          && !CppStub.makesChoice(name)
          && !isAssumed(Name.LOCAL_EFFECTS, name.substring(CppStub.PREFIX.length()))
          && unit.source().variables().stream()
              .anyMatch(
                  it ->
                      !it.fileLocal()
                          && !it.constant()
                          && !it.foreignConstant()
                          && !it.fromSystemHeader()
                          && it.type().isNumber()
                          && unit.variables().contains(it.irName()));
    }
    if (Played.isWeak(name, unit.source())) {
      return !isAssumed(Name.NOT_OVERRIDDEN, name)
          && !name.equals(EntryKind.of(unit.function().name()).unit());
    }
    Function declared = unit.module().functions().get(name);
    boolean reachesMemory =
        callee.type().parameters().stream()
                .anyMatch(
                    it ->
                        it instanceof CType.Pointer pointer
                            && (!callee.fromSystemHeader() || pointer.pointee().containsPointer()))
            || (!callee.fromSystemHeader() && !unit.variables().isEmpty());
    return reachesMemory
        && declared != null
        && declared.declaration()
        && !declared.noReturn()
        && Set.of(Function.Promise.NOT_NULL).containsAll(declared.promises())
        && !name.startsWith("__")
        && LibraryModels.treatment(name) == LibraryModels.Treatment.STUB
        && !unit.source().stubs().of(name).acts()
        && !isAssumed(Name.LOCAL_EFFECTS, name);
  }

  private boolean isAssumed(Name name) {
    return unit.functions().stream().anyMatch(it -> isAssumed(name, it));
  }

  private boolean isAssumed(Name name, String subject) {
    return options.contract().assumed().reason(new NamedAssumption(name, subject)).isPresent();
  }

  /** The small numbers that a function makes pointers of, or compares addresses with. */
  private Stream<Long> sentinels(Function function) {
    Set<Value> addresses = new HashSet<>();
    List<BigInteger> found = new ArrayList<>();
    for (Block block : function.blocks()) {
      for (Instruction each : block.instructions()) {
        if (each instanceof Instruction.Convert it) {
          if (it.conversion() == Instruction.Conversion.POINTER_TO_INT
              || addresses.contains(it.operand())) {
            addresses.add(it.result());
          } else if (it.result().type() instanceof Type.Pointer
              && it.operand() instanceof Value.IntConstant number) {
            found.add(number.value());
          }
        } else if (each instanceof Instruction.Compare it
            && !Collections.disjoint(Operands.of(it), addresses)) {
          Operands.of(it).stream()
              .filter(Value.IntConstant.class::isInstance)
              .forEach(number -> found.add(((Value.IntConstant) number).value()));
        }
      }
      if (block.terminator() instanceof Terminator.Switch it && addresses.contains(it.operand())) {
        it.cases().forEach(label -> found.add(label.value()));
      }
    }
    long mask = -1L >>> (Long.SIZE - Byte.SIZE * unit.source().pointerBytes());
    return found.stream()
        .map(it -> (long) it.intValue())
        .filter(it -> it != 0 && Math.abs(it) < SENTINELS_BELOW)
        .map(it -> it & mask);
  }
}
