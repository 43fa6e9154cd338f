package org.farkas.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds opaque handles by type: pointers to structures that the tested file leaves incomplete. */
@NullMarked
public final class HandleTypes {
  private HandleTypes() {}

  /**
   * A handle inside a value.
   *
   * @param path the members that contain it, such as {@code .bus.port}; empty for the value itself
   */
  public record Member(String path, CType.Record type) {}

  /** The incomplete structure that a handle points to; empty for other types. */
  public static Optional<CType.Record> of(CType type) {
    return type instanceof CType.Pointer pointer
            && pointer.pointee() instanceof CType.Record record
            && !record.complete()
        ? Optional.of(record)
        : Optional.empty();
  }

  /** The handle that a function can store through a parameter of this type. */
  static Optional<CType.Record> output(CType type) {
    return type instanceof CType.Pointer pointer && !pointer.pointeeConst()
        ? mutable(pointer.pointee())
        : Optional.empty();
  }

  /** As {@link #of}, unless the handle points to {@code const}. */
  public static Optional<CType.Record> mutable(CType type) {
    return of(type).filter(_ -> !((CType.Pointer) type).pointeeConst());
  }

  /** The handle that a function returns or stores, if it takes none of that type. */
  public static Optional<CType.Record> builtBy(FunctionInfo function) {
    return Stream.concat(
            mutable(function.type().result()).stream(),
            function.type().parameters().stream().flatMap(each -> output(each).stream()))
        .findFirst()
        .filter(type -> !takenBy(function).contains(type));
  }

  /** The handles that a function takes as arguments. */
  public static List<CType.Record> takenBy(FunctionInfo function) {
    return function.type().parameters().stream().flatMap(each -> of(each).stream()).toList();
  }

  /** The handles in a variable or a structure. Arrays and unions are not searched. */
  public static List<Member> in(CType type) {
    if (!(type instanceof CType.Record record) || record.union()) {
      return of(type).map(each -> new Member("", each)).stream().toList();
    }
    List<Member> members = new ArrayList<>();
    for (CType.Field field : record.fields()) {
      if (!field.constant()) {
        String name = field.name().isEmpty() ? "" : "." + field.name();
        in(field.type()).forEach(each -> members.add(new Member(name + each.path, each.type)));
      }
    }
    return members;
  }

  /** The handle that an argument is, or the handles in the structure that it points to. */
  public static List<Member> inArgument(CType type) {
    if (!(type instanceof CType.Pointer pointer
        && pointer.pointee() instanceof CType.Record record)) {
      return List.of();
    }
    return !record.complete() ? in(type) : record.spelling().isEmpty() ? List.of() : in(record);
  }
}
