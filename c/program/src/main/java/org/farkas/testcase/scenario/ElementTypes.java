package org.farkas.testcase.scenario;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;

/** Names the types of objects that their pointers do not declare, and finds them in a source. */
final class ElementTypes {
  private final Map<String, CType> types = new HashMap<>();
  private final Set<CType> seen = new HashSet<>();

  private ElementTypes() {}

  static String name(CType type) {
    return switch (type) {
      case CType.Int it -> it.spelling();
      case CType.Floating it -> it.spelling();
      case CType.Enumeration it -> it.spelling();
      case CType.Opaque it -> it.spelling();
      case CType.Record it -> it.toString();
      case CType.Pointer it -> name(it.pointee()) + " *";
      case CType.Array it -> name(it.element()) + "[" + it.count() + "]";
      case CType.Void _, CType.Function _ -> "void";
    };
  }

  /** The type of the elements that a pointer to this type usually points to. */
  static CType elementFor(CType pointee) {
    if (CType.Opaque.isStream(pointee)) {
      return CType.Int.INPUT;
    }
    return pointee.voidAsBytes();
  }

  /** By name, the types that the declarations and casts of a source reach. */
  static Map<String, CType> in(SourceModel source) {
    ElementTypes names = new ElementTypes();
    source.functions().forEach(each -> names.add(each.type()));
    source.variables().forEach(each -> names.add(each.type()));
    source.pointees().all().forEach(names::add);
    source.pointees().containers().values().stream()
        .flatMap(List::stream)
        .forEach(each -> names.add(each.type()));
    names.add(CType.Int.OCTET);
    return names.types;
  }

  private void add(CType type) {
    if (!seen.add(type)) {
      return;
    }
    types.putIfAbsent(name(type), type);
    switch (type) {
      case CType.Pointer it -> add(it.pointee());
      case CType.Array it -> add(it.element());
      case CType.Record it -> it.fields().forEach(field -> add(field.type()));
      case CType.Function it ->
          Stream.concat(Stream.of(it.result()), it.parameters().stream()).forEach(this::add);
      default -> {}
    }
  }
}
