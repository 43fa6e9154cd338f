package org.farkas.proof.query;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.cfg.CallGraph;
import org.farkas.exec.library.ForeignCode;
import org.farkas.exec.library.Surroundings;
import org.farkas.ir.Function;
import org.farkas.ir.Module;
import org.farkas.model.NamedAssumption;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * A function as the certificate checker takes it.
 *
 * @param variables IR names of the mutable variables with static storage duration that it uses
 * @param precondition a function with the same parameters that does not return 0 for the inputs
 */
@NullMarked
public record Unit(
    Module module,
    SourceModel source,
    FunctionInfo function,
    Set<String> variables,
    ShapeOptions shapes,
    Optional<String> precondition,
    Surroundings surroundings) {

  /** The same in other surroundings. */
  public Unit in(Surroundings other) {
    return new Unit(module, source, function, variables, shapes, precondition, other);
  }

  /** The same with other code. */
  public Unit with(Module other) {
    return new Unit(other, source, function, variables, shapes, precondition, surroundings);
  }

  public ForeignCode foreignCode() {
    return new ForeignCode(module, source, function, surroundings);
  }

  /**
   * Whether the user has declared a parameter as an array. The arrays of a C++ entry stand for
   * references and containers, whose sizes the language guarantees.
   */
  public boolean declaresArrays() {
    return !source.language().has(Language.Trait.GENERATED_ENTRIES)
        && function.parameters().stream()
            .anyMatch(each -> each.declaredType() instanceof CType.Array it && it.count() > 0);
  }

  /** The function as callers must treat it: an array parameter is a pointer like any other. */
  public FunctionInfo signature() {
    if (!declaresArrays()) {
      return function;
    }
    boolean asDeclared = foreignCode().assumes(NamedAssumption.Name.DECLARED_ARRAYS);
    return function.withParameters(
        function.parameters().stream()
            .map(
                each ->
                    new FunctionInfo.Parameter(
                        each.name(),
                        asDeclared
                            ? each.declaredType()
                            : LayoutBuilder.decayed(each.declaredType(), source.pointerBytes()),
                        each.variableRows()))
            .toList());
  }

  /** The functions with a body that it or its precondition may run. */
  public List<Function> bodies() {
    List<String> roots = Stream.concat(Stream.of(function.name()), precondition.stream()).toList();
    return CallGraph.of(module).reachableFrom(roots).stream()
        .flatMap(name -> Stream.ofNullable(module.functions().get(name)))
        .filter(each -> !each.declaration())
        .toList();
  }
}
