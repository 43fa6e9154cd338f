package org.farkas.proof;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.PointerNumbers;
import org.farkas.criteria.Target;
import org.farkas.exec.library.ForeignCode;
import org.farkas.exec.library.LibraryModels;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.model.NamedAssumption;
import org.farkas.model.NamedAssumption.Name;
import org.farkas.proof.query.Unit;
import org.farkas.proof.walk.CheckedLayout;
import org.farkas.proof.walk.Marks;
import org.farkas.source.CType;
import org.farkas.source.WeakDefinitions;
import org.jspecify.annotations.NullMarked;

/**
 * What a unit's proofs could assume of the surroundings, and what no formula of its paths shows.
 */
@NullMarked
public final class SurroundingsCheck {
  private final Unit unit;
  private final ForeignCode foreign;
  private final CallGraph calls;

  /** The functions with a body that the unit or its precondition may run. */
  private final List<Function> bodies;

  public SurroundingsCheck(Unit unit) {
    this.unit = unit;
    this.foreign = unit.foreignCode();
    this.calls = CallGraph.of(unit.module());
    this.bodies = unit.bodies();
  }

  /** The assumptions that can matter. Those about the whole unit come first. */
  public List<NamedAssumption> candidates() {
    Set<Name> ofUnit = EnumSet.noneOf(Name.class);
    Set<NamedAssumption> others = new LinkedHashSet<>(weakVariables());
    if (unit.declaresArrays()) {
      ofUnit.add(Name.DECLARED_ARRAYS);
    }
    for (Function function : bodies) {
      calls.callees(function.name()).forEach(it -> foreign.excludedBy(it).ifPresent(others::add));
      if (calls.callsIndirectly(function.name())) {
        ofUnit.add(Name.LOCAL_CALLBACKS);
      }
      for (Instruction instruction : function.instructions().toList()) {
        if (PointerNumbers.looksAtAddress(instruction)) {
          ofUnit.add(Name.VALID_POINTERS);
        }
        if (ForeignCode.isVolatile(instruction)) {
          ofUnit.add(Name.NO_INTERRUPTS);
          foreign.object(function, instruction).ifPresent(others::add);
        }
      }
    }
    return Stream.concat(ofUnit.stream().map(foreign::ofUnit), others.stream()).distinct().toList();
  }

  /** Why targets, by their ids, cannot be proved whatever the unit's own paths do. */
  Map<String, String> obstacles(List<Target> targets) {
    Optional<String> weak =
        weakVariables().stream()
            .filter(each -> !unit.surroundings().assumes(each))
            .map(each -> "another file may override the weak `%s`".formatted(each.subject()))
            .findFirst();
    Set<String> calledBack = unit.surroundings().ownCallsOnly() ? Set.of() : calledBack();
    Map<String, String> obstacles = new LinkedHashMap<>();
    for (Target target : targets) {
      weak.or(() -> calledBack(target, calledBack)).ifPresent(it -> obstacles.put(target.id(), it));
    }
    return obstacles;
  }

  private Optional<String> calledBack(Target target, Set<String> functions) {
    return !functions.isEmpty()
            && Marks.places(unit.module(), unit.source(), List.of(target)).stream()
                .anyMatch(each -> functions.contains(each.function()))
        ? Optional.of("a function without source may call back and reach it")
        : Optional.empty();
  }

  /** The functions that foreign code may run without a call of the unit. */
  private Set<String> calledBack() {
    if (!callsForeignCode()) {
      return Set.of();
    }
    Deque<String> pending = new ArrayDeque<>(calls.addressTaken());
    unit.module().functions().values().stream()
        .filter(each -> !each.internal() || foreign.overrides(each.name()))
        .map(Function::name)
        .filter(name -> !LibraryModels.owns(name))
        .forEach(pending::add);
    Set<String> reached = new HashSet<>();
    while (!pending.isEmpty()) {
      String next = pending.remove();
      if (!foreign.isUnit(next) && reached.add(next)) {
        pending.addAll(calls.callees(next));
      }
    }
    return reached;
  }

  private boolean callsForeignCode() {
    boolean direct =
        bodies.stream()
            .flatMap(each -> calls.callees(each.name()).stream())
            .anyMatch(foreign::runsAt);
    return direct
        || (!foreign.assumes(Name.LOCAL_CALLBACKS)
            && bodies.stream().anyMatch(each -> calls.callsIndirectly(each.name()))
            && CheckedLayout.mayHoldFunction(unit));
  }

  /** The weak variables whose value, size or identity the unit may depend on. */
  private List<NamedAssumption> weakVariables() {
    WeakDefinitions weak = unit.source().weakDefinitions();
    if (weak.equals(WeakDefinitions.NONE)) {
      return List.of();
    }
    Set<String> used = new TreeSet<>();
    Deque<Value> pending = new ArrayDeque<>();
    bodies.forEach(
        body -> body.blocks().forEach(block -> Operands.of(block).forEach(pending::add)));
    while (!pending.isEmpty()) {
      Operands.variablesIn(pending.remove())
          .filter(used::add)
          .flatMap(name -> Stream.ofNullable(unit.module().globals().get(name)))
          .flatMap(global -> global.initialiser().stream())
          .forEach(each -> each.relocations().forEach(it -> pending.add(it.target())));
    }
    return used.stream()
        .filter(name -> weak.concern(name) && !isPlainInput(name))
        .map(weak::weakName)
        .map(name -> new NamedAssumption(Name.NOT_OVERRIDDEN, foreign.variableName(name)))
        .toList();
  }

  private boolean isPlainInput(String variable) {
    return unit.shapes().globalsAreInputs()
        && unit.variables().contains(variable)
        && !unit.source().weakDefinitions().aliases().containsValue(variable)
        && unit.source().variables().stream()
            .noneMatch(it -> it.irName().equals(variable) && it.type() instanceof CType.Array);
  }
}
