package org.farkas.jvm.seeds;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The class files of a module's tests and of their helpers, by their internal names. */
@NullMarked
final class TestClasses {
  private static final int MAX_DEPTH = 20;

  private final ClassPath classPath;
  private final SortedSet<String> names = new TreeSet<>();
  private final Map<String, Optional<ClassNode>> nodes = new HashMap<>();

  TestClasses(ClassPath classPath, Collection<String> binaryNames) {
    this.classPath = classPath;
    binaryNames.forEach(each -> names.add(each.replace('.', '/')));
  }

  boolean has(String name) {
    return names.contains(name);
  }

  Stream<ClassNode> all() {
    return names.stream().flatMap(each -> read(each).stream());
  }

  /** A test class and the test classes that it extends, the nearest first. */
  List<ClassNode> hierarchy(String name) {
    return Stream.iterate(
            read(name),
            Optional::isPresent,
            each -> read(String.valueOf(each.orElseThrow().superName)))
        .limit(MAX_DEPTH)
        .map(Optional::orElseThrow)
        .toList();
  }

  Optional<MethodNode> method(String owner, String name, String descriptor) {
    return hierarchy(owner).stream()
        .flatMap(each -> each.methods.stream())
        .filter(each -> each.name.equals(name) && each.desc.equals(descriptor))
        .findFirst();
  }

  private Optional<ClassNode> read(String name) {
    return has(name) ? nodes.computeIfAbsent(name, this::parse) : Optional.empty();
  }

  private Optional<ClassNode> parse(String name) {
    try {
      return Optional.of(classPath.read(name.replace('/', '.')));
    } catch (DiagnosticException e) {
      DebugLog.log("no seeds from %s: %s", name, e.diagnostic().message());
      return Optional.empty();
    }
  }
}
