package org.farkas.jvm.classes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/**
 * Relations between types, by their internal names. Each answer is false if it is not known, as for
 * arrays and missing classes. Not thread-safe.
 */
@NullMarked
public final class TypeHierarchy {
  private final ClassPath classPath;
  private final Map<String, Optional<Header>> headers = new HashMap<>();
  private final Map<String, Set<String>> supertypes = new HashMap<>();

  private record Header(int access, List<String> parents) {}

  public TypeHierarchy(ClassPath classPath) {
    this.classPath = classPath;
  }

  /** Whether it is a class. The verifier checks declared classes, but not interfaces. */
  public boolean isClass(String type) {
    return header(type).filter(each -> (each.access() & Opcodes.ACC_INTERFACE) == 0).isPresent();
  }

  /** Whether each instance of a type is one of another. */
  public boolean isSubtype(String type, String of) {
    return supertypes(type).contains(of);
  }

  /** Whether no object is an instance of both. */
  public boolean areDisjoint(String one, String other) {
    return !isSubtype(one, other)
        && !isSubtype(other, one)
        && Stream.concat(supertypes(one).stream(), supertypes(other).stream())
            .allMatch(each -> header(each).isPresent())
        && ((isClass(one) && isClass(other)) || isFinal(one) || isFinal(other));
  }

  private boolean isFinal(String type) {
    return (header(type).orElseThrow().access() & Opcodes.ACC_FINAL) != 0;
  }

  /** The type itself and its known supertypes. */
  private Set<String> supertypes(String type) {
    return supertypes.computeIfAbsent(
        type,
        _ ->
            new HashSet<>(
                Reachable.from(type, each -> header(each).map(Header::parents).orElse(List.of()))));
  }

  private Optional<Header> header(String type) {
    return headers.computeIfAbsent(
        type,
        _ ->
            type.startsWith("[")
                ? Optional.empty()
                : classPath.bytes(type).flatMap(TypeHierarchy::read));
  }

  private static Optional<Header> read(byte[] bytes) {
    try {
      ClassReader reader = new ClassReader(bytes);
      return Optional.of(
          new Header(
              reader.getAccess(),
              Stream.concat(
                      Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                  .toList()));
    } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
