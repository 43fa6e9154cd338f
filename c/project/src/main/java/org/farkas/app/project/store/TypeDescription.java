package org.farkas.app.project.store;

import java.util.HashSet;
import java.util.Set;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Writes C types with all their members, also through pointers, for a {@link Fingerprint}. */
@NullMarked
final class TypeDescription {
  private final StringBuilder out;
  private final Set<CType.Record> seen = new HashSet<>();

  TypeDescription(StringBuilder out) {
    this.out = out;
  }

  void add(String name, CType type) {
    out.append(name).append(": ").append(type).append('\n');
    members(type);
  }

  private void members(CType type) {
    switch (type) {
      case CType.Pointer pointer -> members(pointer.pointee());
      case CType.Array array -> members(array.element());
      case CType.Function function -> {
        members(function.result());
        function.parameters().forEach(this::members);
      }
      case CType.Record record when seen.add(record) ->
          record
              .fields()
              .forEach(
                  field ->
                      add(
                          field.name() + " " + field.offsetBits() + " " + field.bitWidth(),
                          field.type()));
      default -> {}
    }
  }
}
