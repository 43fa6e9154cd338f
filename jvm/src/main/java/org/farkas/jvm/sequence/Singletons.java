package org.farkas.jvm.sequence;

import java.lang.reflect.Executable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the calls that set up the static state of other classes of the project, before it is read.
 */
@NullMarked
public final class Singletons {
  private final Catalog catalog;
  private final ProjectClasses classes;
  private final Map<MethodFacts, List<Singleton>> byMethod = new HashMap<>();

  /**
   * A class with static state that a method reads.
   *
   * @param initialisers the methods and constructors that assign this state
   * @param accessors the static methods and fields that give its instance, which a test may change
   */
  public record Singleton(List<Operation> initialisers, List<Operation> accessors) {}

  Singletons(Catalog catalog, ProjectClasses classes) {
    this.catalog = catalog;
    this.classes = classes;
  }

  /** Those that a method or its nearest callers read, also through helpers. */
  public List<Singleton> around(MethodFacts method) {
    return byMethod.computeIfAbsent(
        method,
        _ ->
            catalog.usageAround(method).staticFields().entrySet().stream()
                .filter(
                    it -> !classes.isUnderTest(it.getKey()) && !classes.isOfLibrary(it.getKey()))
                .flatMap(
                    it -> classes.node(it.getKey()).map(node -> of(node, it.getValue())).stream())
                .filter(it -> !it.initialisers().isEmpty() || !it.accessors().isEmpty())
                .toList());
  }

  private Singleton of(ClassNode node, Set<String> read) {
    Class<?> type = classes.find(node.name).orElseThrow();
    List<Operation> all = type.isEnum() ? List.of() : catalog.operations().of(type);
    Set<String> writers =
        node.methods.stream()
            .filter(it -> assigns(it, node.name, read))
            .map(it -> it.name + it.desc)
            .collect(Collectors.toSet());
    boolean hasInstance =
        node.fields.stream()
            .anyMatch(it -> read.contains(it.name) && it.desc.equals("L" + node.name + ";"));
    List<Operation> accessors =
        all.stream()
            .filter(
                it -> hasInstance && !it.hasReceiver() && it.kind() != Messages.Kind.CONSTRUCTOR)
            .filter(it -> it.result() == type && it.parameters().isEmpty())
            .toList();
    return new Singleton(
        all.stream()
            .filter(
                it ->
                    it.member() instanceof Executable code && writers.contains(Operation.key(code)))
            .filter(it -> !accessors.contains(it))
            .toList(),
        accessors.size() == 1 ? accessors : List.of()); // several are constants
  }

  private static boolean assigns(MethodNode method, String owner, Set<String> fields) {
    return Stream.of(method.instructions.toArray())
        .anyMatch(
            it ->
                it.getOpcode() == Opcodes.PUTSTATIC
                    && it instanceof FieldInsnNode store
                    && store.owner.equals(owner)
                    && fields.contains(store.name));
  }
}
