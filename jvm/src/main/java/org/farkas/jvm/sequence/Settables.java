package org.farkas.jvm.sequence;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.agent.fakes.Style;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.FieldInsnNode;

/** What a test can set in a new object: its injected dependencies, and its other properties. */
@NullMarked
public final class Settables {
  private final Catalog catalog;
  private final ProjectClasses classes;
  private final Map<Class<?>, List<Part>> injected = new HashMap<>();
  private final Map<Class<?>, List<Part>> properties = new HashMap<>();

  Settables(Catalog catalog, ProjectClasses classes) {
    this.catalog = catalog;
    this.classes = classes;
  }

  /**
   * The fields and setters that a container fills: annotated ones, and setters of collaborators.
   */
  public List<Part> injectedInto(Class<?> type) {
    return injected.computeIfAbsent(
        type,
        _ -> {
          Map<String, Part> found = new LinkedHashMap<>();
          fields(type)
              .filter(
                  each ->
                      isAnnotated(each)
                          || (isCollaborator(each.getType()) && isNeverAssigned(each)))
              .forEach(each -> found.putIfAbsent(each.getName(), Part.of(PartKind.FIELD, each)));
          setters(type)
              .filter(
                  each ->
                      isAnnotated(each)
                          || (isSetter(each)
                              && isCollaborator(each.getParameterTypes()[0])
                              && !isGiven(type, each)))
              .map(each -> Part.of(PartKind.SETTER, each))
              .forEach(each -> found.putIfAbsent(each.property(), each));
          return List.copyOf(found.values());
        });
  }

  private boolean isCollaborator(Class<?> type) {
    return catalog.collaborators().includes(type);
  }

  private static boolean isGiven(Class<?> type, Method setter) {
    return Stream.of(type.getDeclaredConstructors())
        .allMatch(
            each -> List.of(each.getParameterTypes()).contains(setter.getParameterTypes()[0]));
  }

  /**
   * The other properties: setters, the methods of a builder, public fields, and private fields that
   * only a framework assigns. The class under test gets only the last, as its setters are calls.
   */
  public List<Part> propertiesOf(Class<?> type) {
    return properties.computeIfAbsent(
        type,
        _ -> {
          boolean builder = type.getSimpleName().endsWith("Builder");
          boolean data =
              (!catalog.isUnderTest(type) || (type != catalog.top() && !builder))
                  && !isCollaborator(type);
          Map<String, Part> found = new LinkedHashMap<>();
          setters(type)
              .filter(each -> data && (isSetter(each) || (builder && isChained(each, type))))
              .map(
                  each ->
                      Part.of(
                          builder && each.getReturnType() == type
                              ? PartKind.CHAINED
                              : PartKind.SETTER,
                          each))
              .forEach(each -> found.putIfAbsent(each.property(), each));
          fields(type)
              .filter(each -> Modifier.isPublic(each.getModifiers()) ? data : isNeverAssigned(each))
              .forEach(each -> found.putIfAbsent(each.getName(), Part.of(PartKind.FIELD, each)));
          injectedInto(type).forEach(each -> found.remove(each.property()));
          return List.copyOf(found.values());
        });
  }

  /** Whether a step that calls this operation gives a new object, which may get parts. */
  public static boolean takesParts(Operation operation) {
    return operation.kind() == Kind.CONSTRUCTOR
        || (operation.kind() == Kind.FAKE
            && operation.style() == Style.SUBCLASS
            && !operation.owner().isInterface())
        || (operation.kind() == Kind.METHOD
            && !operation.hasReceiver()
            && operation.result().getSimpleName().endsWith("Builder"));
  }

  private static boolean isSetter(Method method) {
    return method.getName().matches("set[A-Z].*");
  }

  private static boolean isChained(Method method, Class<?> builder) {
    return method.getReturnType() == builder && !method.getName().matches("(merge|clear|remove).*");
  }

  private Stream<Method> setters(Class<?> type) {
    return catalog.operations().of(type).stream()
        .filter(
            each ->
                each.kind() == Kind.METHOD && each.hasReceiver() && each.parameters().size() == 1)
        .filter(each -> !catalog.isDeprecated(each))
        .map(each -> (Method) Objects.requireNonNull(each.member()))
        .filter(each -> !Visibility.isJdk(each.getDeclaringClass()));
  }

  private Stream<Field> fields(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type, each -> each != null && !Visibility.isJdk(each), Class::getSuperclass)
        .filter(each -> classes.node(each.getName()).isPresent())
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(each -> (each.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0)
        .filter(each -> !each.isSynthetic() && Operations.isReadable(each))
        .filter(each -> catalog.visibility().allows(each.getType()));
  }

  private boolean isAnnotated(Member member) {
    return classes.node(member.getDeclaringClass().getName()).stream()
        .anyMatch(
            node ->
                member instanceof Method method
                    ? node.methods.stream()
                        .filter(each -> Operation.key(method).equals(each.name + each.desc))
                        .anyMatch(ProjectClasses::isInjected)
                    : node.fields.stream()
                        .filter(each -> each.name.equals(member.getName()))
                        .anyMatch(ProjectClasses::isInjected));
  }

  /**
   * Whether a private field of the project gets its value from a framework, as the key of an entity
   * does: no code assigns it, except a hidden setter for that framework.
   */
  private boolean isNeverAssigned(Field field) {
    Class<?> owner = field.getDeclaringClass();
    return Modifier.isPrivate(field.getModifiers())
        && !catalog.isOfLibrary(owner)
        && Stream.of(owner.getNestMembers())
            .flatMap(each -> classes.node(each.getName()).stream())
            .flatMap(each -> each.methods.stream())
            .filter(
                each ->
                    (each.access & Opcodes.ACC_PRIVATE) == 0 || !ProjectClasses.isInjected(each))
            .flatMap(each -> Stream.of(each.instructions.toArray()))
            .noneMatch(
                each ->
                    each instanceof FieldInsnNode store
                        && store.getOpcode() == Opcodes.PUTFIELD
                        && store.name.equals(field.getName()));
  }
}
