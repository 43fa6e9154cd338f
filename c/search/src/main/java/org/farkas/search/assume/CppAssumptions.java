package org.farkas.search.assume;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.cfg.LiveCalls;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.search.UnitCode;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppStub;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Which objects the proofs of a C++ unit are about. */
@NullMarked
final class CppAssumptions {
  private CppAssumptions() {}

  /**
   * A C++ unit without the functions whose address only other entries take. No path of a proof runs
   * them, and they vary with the entries that a command plans.
   */
  static UnitCode withLiveFunctions(UnitCode unit) {
    if (!unit.source().language().has(Language.Trait.GENERATED_ENTRIES)) {
      return unit;
    }
    String entry = unit.function().name();
    Set<String> live = new LinkedHashSet<>(unit.functions());
    live.retainAll(new LiveCalls(unit.module()).reachableFrom(List.of(entry), entry));
    return new UnitCode(
        unit.module(),
        unit.source(),
        unit.function(),
        live,
        unit.variables(),
        unit.options(),
        unit.precondition());
  }

  /**
   * What a unit's proofs assume.
   *
   * @param stubs the functions without source that it may call
   */
  static List<Assumption> of(FunctionInfo unit, Set<String> stubs) {
    Set<Assumption> all = new LinkedHashSet<>();
    unit.entry().stream()
        .flatMap(entry -> entry.instances().stream())
        .filter(each -> each.beyond().isEmpty())
        .filter(each -> each.recipes().stream().anyMatch(CppAssumptions::isOfClass))
        .forEach(each -> all.add(objects(each)));
    if (unit.entry().stream()
        .flatMap(entry -> entry.unit().arguments().stream())
        .anyMatch(CppAssumptions::isOfLibrary)) {
      all.add(
          new Assumption(
              Assumption.Kind.OBJECTS, "", "those of library types overlap no other input", false));
    }
    if (EntryKind.of(unit.name()).isAnyState()) {
      unit.parameters().stream()
          .filter(
              each ->
                  each.declaredType() instanceof CType.Pointer it
                      && it.pointee() instanceof CType.Record)
          .forEach(
              each ->
                  all.add(
                      AssumptionTemplate.OBJECT_CLASSES.of(
                          each.name(), "an object whose members have any values")));
    }
    if (stubs.stream().anyMatch(each -> each.startsWith(CppStub.PREFIX))
        && stubs.stream().noneMatch(each -> each.endsWith(".throws"))) {
      all.add(new Assumption(Assumption.Kind.ENVIRONMENT, "", "stubs throw no exception", false));
    }
    return List.copyOf(all);
  }

  private static boolean isOfLibrary(CppArgument argument) {
    return (argument instanceof CppArgument.Composite it && it.composed().beyond().isEmpty())
        || (argument instanceof CppArgument.Instance object
            && object.recipes().stream().noneMatch(CppAssumptions::isOfClass));
  }

  private static boolean isOfClass(CppArgument.Recipe recipe) {
    return recipe.construction().choices().getFirst().form() != CppCall.Form.VALUE;
  }

  private static Assumption objects(CppArgument.Instance instance) {
    String classes =
        instance.recipes().stream()
            .map(
                each ->
                    each.fake()
                        ? "a class that implements only the pure virtual methods of %s, as stubs"
                            .formatted(instance.type())
                        : "class " + each.type())
            .collect(Collectors.joining(", or of "));
    return AssumptionTemplate.OBJECT_CLASSES.of(
        instance.name(),
        (instance.passing().nullable() ? "null, or " : "") + "one separate object of " + classes);
  }
}
