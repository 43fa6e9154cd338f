package org.farkas.library.api;

import java.util.List;
import java.util.Optional;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * What the objects of a test point to: a structure, or the elements of data.
 *
 * @param isState whether only the library's functions may fill it
 * @param fields the members that tests check, with their paths as names
 * @param cpp present for a class
 */
@NullMarked
public record PoolType(
    CType type,
    boolean isState,
    boolean hasGetter,
    List<CType.Field> fields,
    Optional<CppInterface.Type> cpp) {
  PoolType(CType type, boolean isState, boolean hasGetter, List<CType.Field> fields) {
    this(type, isState, hasGetter, fields, Optional.empty());
  }

  /** Whether tests check its contents as a text. */
  public boolean isShown() {
    return cpp.filter(it -> !it.text().isEmpty()).isPresent();
  }

  public boolean isData() {
    return !(type instanceof CType.Record) && !isList();
  }

  /** Whether it is the element of an array of pointers. */
  public boolean isList() {
    return type instanceof CType.Pointer;
  }

  public boolean isText() {
    return isText(type);
  }

  static boolean isText(CType type) {
    return type.isChar()
        || (type instanceof CType.Int it && it.spelling().matches("(?i).*(wchar|char16|char32).*"));
  }
}
