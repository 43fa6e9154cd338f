package org.farkas.jvm.sequence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodFacts;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the methods of a unit's superclasses do with fields. Those of the JDK are left out. */
@NullMarked
final class InheritedMethods {
  private final ClassUnit unit;
  private final Operations operations;
  private final Map<String, Operation> accessible = new HashMap<>();
  private @Nullable List<MethodFacts> methods;

  InheritedMethods(ClassUnit unit, Operations operations) {
    this.unit = unit;
    this.operations = operations;
  }

  private List<MethodFacts> methods() {
    if (methods == null) {
      ClassPath path = unit.classPath();
      operations
          .of(path.require(unit.name()))
          .forEach(it -> accessible.put(Operation.key(Objects.requireNonNull(it.member())), it));
      methods =
          Stream.<Class<?>>iterate(
                  path.require(unit.name()),
                  it -> it != null && !Visibility.isJdk(it),
                  Class::getSuperclass)
              .skip(1)
              .flatMap(it -> path.methodsOf(it.getName()).stream())
              .toList();
    }
    return methods;
  }

  /** The inherited methods that change a field, if only through hidden ones. */
  Stream<Operation> modifiersOf(String field) {
    return Reachable.fromAll(
            methods().stream().filter(it -> it.modified().contains(field)).toList(),
            callee ->
                methods().stream()
                    .filter(it -> !accessible.containsKey(key(callee)) && calls(it, callee)))
        .stream()
        .flatMap(it -> Stream.ofNullable(accessible.get(key(it))));
  }

  Stream<String> readThrough(MethodFacts caller) {
    return methods().stream()
        .filter(it -> calls(caller, it))
        .flatMap(it -> it.read().stream().sorted());
  }

  private static boolean calls(MethodFacts caller, MethodFacts callee) {
    return caller.calls().stream()
        .anyMatch(
            it -> it.name().equals(callee.name()) && it.descriptor().equals(callee.descriptor()));
  }

  private static String key(MethodFacts method) {
    return method.name() + method.descriptor();
  }
}
