package org.farkas.jvm.source;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.jspecify.annotations.NullMarked;

/** Writes types for one source file, and collects its imports. */
@NullMarked
public final class TypeNames {
  private final Catalog catalog;
  private final Map<String, String> taken = new HashMap<>();
  private final SortedSet<String> imports = new TreeSet<>();

  public TypeNames(Catalog catalog) {
    this.catalog = catalog;
  }

  public SortedSet<String> imports() {
    return imports;
  }

  /** The simple name of a top-level class if that is free, else the qualified one. */
  public String of(String qualified) {
    int dot = qualified.lastIndexOf('.');
    String simple = qualified.substring(dot + 1);
    String own = catalog.visibility().packageName();
    String holder =
        taken.computeIfAbsent(
            simple,
            _ -> {
              String neighbour = own.isEmpty() ? simple : own + "." + simple;
              return catalog.unit().classPath().entryOf(neighbour).isPresent()
                  ? neighbour
                  : qualified;
            });
    if (!holder.equals(qualified)) {
      return qualified;
    }
    if (dot >= 0 && !List.of(own, "java.lang").contains(qualified.substring(0, dot))) {
      imports.add(qualified);
    }
    return simple;
  }

  public String of(Class<?> type) {
    if (type.isArray()) {
      return of(type.getComponentType()) + "[]";
    }
    return type.isPrimitive()
        ? type.getName()
        : type.getDeclaringClass() != null
            ? of(type.getDeclaringClass()) + "." + type.getSimpleName()
            : of(type.getName());
  }

  public String of(JavaType type) {
    return switch (type) {
      case JavaType.Plain plain ->
          of(plain.raw())
              + (plain.arguments().isEmpty()
                  ? ""
                  : plain.arguments().stream()
                      .map(this::of)
                      .collect(Collectors.joining(", ", "<", ">")));
      case JavaType.ArrayOf array -> of(array.element()) + "[]";
      case JavaType.Wildcard range ->
          range.lower()
              ? "? super " + of(range.bound())
              : range.bound().equals(JavaType.Plain.OBJECT)
                  ? "?"
                  : "? extends " + of(range.bound());
      case JavaType.Variable _ -> of(type.raw());
    };
  }
}
