package org.farkas.search.assume;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.ExtendedFloat;
import org.farkas.search.UnitCode;
import org.farkas.source.CType;
import org.farkas.source.FixedMemory;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PointeeTypes;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;

/**
 * Whether a {@code long double} of the x87 may be among a unit's inputs. Types tell it, not a
 * layout, for layouts grow. What stubs give and what untyped pointers lead to counts for all units
 * of a file.
 */
final class ExtendedInputs {
  private final Set<CType.Record> seen = new HashSet<>();

  private ExtendedInputs() {}

  static boolean mayOccurIn(UnitCode unit) {
    SourceModel source = unit.source();
    PointeeTypes pointees = source.pointees();
    return Stream.<Stream<? extends CType>>of(
            unit.function().parameters().stream().map(FunctionInfo.Parameter::declaredType),
            source.variables().stream()
                .filter(each -> unit.variables().contains(each.irName()))
                .map(VariableInfo::type),
            source.functions().stream()
                .filter(each -> isStub(unit, each.name()))
                .map(FunctionInfo::type),
            source.fixedMemory().stream().map(FixedMemory::type),
            pointees.parameters().values().stream(),
            pointees.variables().values().stream(),
            pointees.members().values().stream(),
            pointees.results().values().stream(),
            pointees.written().values().stream(),
            pointees.guesses().all(),
            pointees.containers().values().stream()
                .flatMap(List::stream)
                .map(PointeeTypes.Container::type))
        .flatMap(types -> types)
        .anyMatch(new ExtendedInputs()::leadsToOne);
  }

  private static boolean isStub(UnitCode unit, String name) {
    return unit.module().functions().containsKey(name) && !unit.module().defines(name);
  }

  private boolean leadsToOne(CType type) {
    return switch (type) {
      case CType.Floating floating -> floating.valueBits() == ExtendedFloat.BITS;
      case CType.Pointer pointer -> leadsToOne(pointer.pointee());
      case CType.Array array -> leadsToOne(array.element());
      case CType.Record record ->
          record.complete()
              && seen.add(record)
              && record.fields().stream().anyMatch(field -> leadsToOne(field.type()));
      case CType.Function function ->
          leadsToOne(function.result())
              || function.parameters().stream().anyMatch(this::leadsToOne);
      case CType.Void _, CType.Int _, CType.Enumeration _, CType.Opaque _ -> false;
    };
  }
}
