package org.farkas.jvm.sequence;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.MethodFacts;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The classes whose static methods or new objects a test may mock, because the real ones depend on
 * what no test can set: a service, input and output, or the state of a framework.
 */
@NullMarked
public final class ClassMocks {
  private static final int MAX_DEPTH = 3;

  private final Catalog catalog;
  private final ProjectClasses classes;
  private final boolean possible;
  private final Map<MethodFacts, List<Operation>> byMethod = new HashMap<>();
  private final Map<List<Object>, Operation> known = new HashMap<>();

  ClassMocks(Catalog catalog, ProjectClasses classes) {
    this.catalog = catalog;
    this.classes = classes;
    ClassPath path = catalog.unit().classPath();
    this.possible =
        path.hasMockito()
            && path.hasInlineMocks()
            && path.entryOf("org.mockito.MockedConstruction").isPresent();
  }

  /** The mocks that may help a test of a method, or of the constructors before it. */
  public List<Operation> around(MethodFacts method) {
    EntryPoints entries = catalog.entryPoints();
    return !possible
        ? List.of()
        : byMethod.computeIfAbsent(
            method,
            _ ->
                Stream.of(
                        Stream.of(method),
                        entries.nearestBodies(method),
                        catalog.unit().methods().stream().filter(it -> it.name().equals("<init>")))
                    .flatMap(it -> it)
                    .flatMap(it -> entries.reachedFrom(it).stream())
                    .flatMap(it -> it.calls().stream())
                    .distinct()
                    .flatMap(it -> mockFor(it).stream())
                    .distinct()
                    .toList());
  }

  private Optional<Operation> mockFor(MethodFacts.Call call) {
    Optional<Class<?>> owner =
        catalog
            .visible(call.owner())
            .filter(
                it ->
                    !Visibility.isJdk(it)
                        && !it.isEnum()
                        && it.getEnclosingClass() == null
                        && !it.isAssignableFrom(catalog.top())
                        && !it.getSimpleName()
                            .matches("Log\\w*(Factory|Manager)|Logger|MDC|.*Exception"));
    if (call.name().equals("<init>")) {
      return owner
          .filter(it -> catalog.collaborators().isResource(it, 1))
          .flatMap(it -> of(it, Style.CONSTRUCTION));
    }
    return owner
        .filter(
            _ ->
                staticMethod(call.owner(), call.name() + call.descriptor())
                    .filter(it -> isOutOfReach(it, 0))
                    .isPresent())
        .flatMap(it -> of(it, Style.STATIC));
  }

  /** Empty if Mockito cannot make that mock. */
  public Optional<Operation> of(Class<?> type, Style style) {
    List<Method> methods =
        style == Style.CONSTRUCTION
            ? catalog.fakesOf(type).stream()
                .filter(Operation::isMock)
                .flatMap(it -> it.fakedMethods().stream())
                .toList()
            : catalog.operations().of(type).stream()
                .filter(it -> !it.hasReceiver())
                .flatMap(
                    it -> it.member() instanceof Method method ? Stream.of(method) : Stream.empty())
                .toList();
    return !possible || methods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            known.computeIfAbsent(
                List.of(type, style), _ -> Operation.faking(type, null, style, methods)));
  }

  private Optional<MethodNode> staticMethod(String owner, String key) {
    return classes.node(owner).stream()
        .flatMap(it -> it.methods.stream())
        .filter(it -> (it.access & Opcodes.ACC_STATIC) != 0 && key.equals(it.name + it.desc))
        .findFirst();
  }

  private boolean isOutOfReach(MethodNode method, int depth) {
    return Stream.of(method.instructions.toArray())
        .anyMatch(
            each ->
                switch (each) {
                  case FieldInsnNode field ->
                      field.getOpcode() == Opcodes.GETSTATIC && isAssignedLater(field);
                  case MethodInsnNode call ->
                      Collaborators.INPUT_OUTPUT.matcher(call.owner).matches()
                          || call.name.equals("getenv")
                          || (call.owner.equals("java/lang/ThreadLocal")
                              && !call.name.equals("set")
                              && Type.getArgumentCount(method.desc) == 0)
                          || (depth < MAX_DEPTH
                              && call.getOpcode() == Opcodes.INVOKESTATIC
                              && staticMethod(call.owner, call.name + call.desc)
                                  .filter(it -> isOutOfReach(it, depth + 1))
                                  .isPresent());
                  default -> false;
                });
  }

  /**
   * Whether a static field gets its value outside the initialiser, as an application context does.
   */
  private boolean isAssignedLater(FieldInsnNode field) {
    return classes.node(field.owner).stream()
        .flatMap(it -> it.methods.stream())
        .filter(it -> !it.name.equals("<clinit>"))
        .flatMap(it -> Stream.of(it.instructions.toArray()))
        .anyMatch(
            it ->
                it.getOpcode() == Opcodes.PUTSTATIC
                    && it instanceof FieldInsnNode store
                    && store.name.equals(field.name));
  }
}
