package org.farkas.source.entries;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Finds handles by type: pointers to structures that the tested file leaves incomplete, or that
 * have a constructor.
 *
 * @param built the structures that have one
 */
@NullMarked
public record HandleTypes(Set<CType.Record> built) {
  /**
   * A handle inside a value.
   *
   * @param path the members that contain it, such as {@code .bus.port}; empty for the value itself
   */
  public record Member(String path, CType.Record type) {}

  /** The handles of a program with these constructors. */
  public static HandleTypes builtBy(Collection<Constructor> constructors) {
    return new HandleTypes(
        constructors.stream().map(Constructor::type).collect(Collectors.toUnmodifiableSet()));
  }

  /** The structure that a pointer points to, if tests can name it. */
  static Optional<CType.Record> pointee(CType type) {
    return type instanceof CType.Pointer pointer
            && pointer.pointee() instanceof CType.Record record
            && !record.spelling().isEmpty()
        ? Optional.of(record)
        : Optional.empty();
  }

  /** As {@link #pointee}, unless the pointer points to {@code const}. */
  static Optional<CType.Record> writable(CType type) {
    return pointee(type).filter(_ -> !((CType.Pointer) type).pointeeConst());
  }

  /** The structure whose address a function can store through a parameter of this type. */
  static Optional<CType.Record> output(CType type) {
    return type instanceof CType.Pointer pointer && !pointer.pointeeConst()
        ? writable(pointer.pointee())
        : Optional.empty();
  }

  /** The structure that a handle points to; empty for other types. */
  public Optional<CType.Record> of(CType type) {
    return pointee(type).filter(each -> !each.complete() || built.contains(each));
  }

  /** The handle that a function may replace through a parameter, as in {@code append(&list)}. */
  public Optional<CType.Record> replacedThrough(FunctionInfo function, int position) {
    return Constructor.of(function)
        .filter(each -> each.position() == position && !each.startsAnew())
        .map(Constructor::type)
        .filter(built::contains);
  }

  /** The handles that a function takes as arguments, apart from one that it initialises. */
  public List<CType.Record> takenBy(FunctionInfo function) {
    int own =
        Constructor.of(function)
            .filter(each -> built.contains(each.type()))
            .map(Constructor::position)
            .orElse(-1);
    List<CType.Record> taken = new ArrayList<>();
    List<CType> types = function.type().parameters();
    for (int i = 0; i < types.size(); i++) {
      if (i != own) {
        of(types.get(i)).ifPresent(taken::add);
      }
    }
    return taken;
  }

  /** The handles in a variable or a structure. Arrays and unions are not searched. */
  public List<Member> in(CType type) {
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
  public List<Member> inArgument(FunctionInfo function, int position) {
    CType type = function.type().parameters().get(position);
    if (Constructor.of(function).filter(each -> each.position() == position).isPresent()) {
      return replacedThrough(function, position).stream()
          .map(each -> new Member("", each))
          .toList();
    }
    return of(type).isPresent() ? in(type) : pointee(type).map(this::in).orElse(List.of());
  }
}
