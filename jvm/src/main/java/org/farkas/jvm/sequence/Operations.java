package org.farkas.jvm.sequence;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.Reachable;
import org.farkas.jvm.agent.Messages;
import org.jspecify.annotations.NullMarked;

/** The accessible operations of each class, in an order that does not depend on the JVM. */
@NullMarked
public final class Operations {

  private final Visibility visibility;
  private final Map<List<Object>, Operation> known = new HashMap<>();
  private final Map<Class<?>, List<Operation>> byClass = new HashMap<>();

  Operations(Visibility visibility) {
    this.visibility = visibility;
  }

  private Operation of(Member member, Class<?> owner) {
    return known.computeIfAbsent(List.of(member, owner), _ -> Operation.of(member, owner));
  }

  /** The operation that makes an array, a container or a class literal. */
  public Operation making(Messages.Kind kind, Class<?> type) {
    return known.computeIfAbsent(List.of(kind, type), _ -> Operation.making(kind, type));
  }

  /**
   * The constructors and static members that a class declares, and the instance members that it
   * has.
   */
  public List<Operation> of(Class<?> type) {
    List<Operation> operations = byClass.get(type);
    if (operations == null) {
      try {
        operations = visibility.allows(type) ? list(type) : List.of();
      } catch (LinkageError e) {
        DebugLog.log("%s cannot be used: %s", type, e);
        operations = List.of(); // a dependency that this class needs is missing
      }
      byClass.put(type, operations);
    }
    return operations;
  }

  private List<Operation> list(Class<?> type) {
    List<Member> members =
        new ArrayList<>(
            Modifier.isAbstract(type.getModifiers())
                ? List.of()
                : sorted(type.getDeclaredConstructors()));
    members.addAll(methods(type));
    hierarchy(type).forEach(each -> members.addAll(sorted(each.getDeclaredFields())));
    List<Operation> operations = new ArrayList<>();
    for (Member each : members) {
      boolean isStatic = Modifier.isStatic(each.getModifiers());
      if (isUsable(each) && (!isStatic || each.getDeclaringClass() == type)) {
        operations.add(of(each, type));
        if (each instanceof Field field
            && !isStatic
            && Modifier.isPublic(field.getModifiers())
            && !Modifier.isFinal(field.getModifiers())) {
          operations.add(Operation.assigning(field, type));
        }
      }
    }
    return operations;
  }

  boolean isUsable(Member member) {
    return isReadable(member)
        && visibility.allows(member)
        && (!Visibility.isJdk(member.getDeclaringClass()) || JdkTypes.isUsable(member));
  }

  /** Reading a signature fails if it names a missing class. */
  static boolean isReadable(Member member) {
    try {
      var _ =
          member instanceof Executable code
              ? code.toGenericString()
              : ((Field) member).toGenericString();
      return true;
    } catch (TypeNotPresentException
        | LinkageError
        | java.lang.reflect.MalformedParameterizedTypeException _) {
      return false;
    }
  }

  /**
   * The operation that runs a method of a class; for a hidden class, through a supertype.
   *
   * @param fakes the subclasses through which a test reaches the constructors of an abstract class
   */
  Optional<Operation> calling(
      Class<?> type, String name, String descriptor, List<Operation> fakes) {
    Predicate<Executable> matches = each -> Operation.key(each).equals(name + descriptor);
    if (visibility.allows(type)) {
      return Stream.concat(of(type).stream(), fakes.stream())
          .filter(each -> each.member() instanceof Executable code && matches.test(code))
          .findFirst();
    }
    return hierarchy(type).stream()
        .filter(visibility::allows)
        .flatMap(each -> sorted(each.getDeclaredMethods()).stream())
        .filter(
            each ->
                matches.test(each)
                    && !Modifier.isStatic(each.getModifiers())
                    && visibility.allows(each))
        .findFirst()
        .map(each -> of(each, type));
  }

  /** The methods of a type that nothing overrides. */
  static List<Method> methods(Class<?> type) {
    Map<String, Method> methods = new LinkedHashMap<>();
    for (Class<?> owner : hierarchy(type)) {
      Map<TypeVariable<?>, JavaType> bindings = JavaType.generic(type).as(owner).bindings();
      for (Method each : sorted(owner.getDeclaredMethods())) {
        if (!each.isSynthetic()
            && !(owner != type && Modifier.isPrivate(each.getModifiers()))
            && !(owner == Object.class
                && type.isInterface()
                && !Modifier.isPublic(each.getModifiers()))) {
          methods.merge(
              each.getName() + erasedParameters(each, bindings), each, Operations::moreSpecific);
        }
      }
    }
    return List.copyOf(methods.values());
  }

  private static List<?> erasedParameters(Method method, Map<TypeVariable<?>, JavaType> bindings) {
    try {
      return Stream.of(method.getGenericParameterTypes())
          .map(each -> JavaType.of(each).with(bindings).raw())
          .toList();
    } catch (TypeNotPresentException _) {
      return List.of(method.getParameterTypes());
    }
  }

  private static Method moreSpecific(Method first, Method later) {
    return first.getDeclaringClass().isInterface()
            && first.getDeclaringClass().isAssignableFrom(later.getDeclaringClass())
        ? later
        : first;
  }

  /**
   * The class and its superclasses, then their interfaces. An interface starts with {@code Object}.
   */
  private static List<Class<?>> hierarchy(Class<?> type) {
    List<Class<?>> all = new ArrayList<>(type.isInterface() ? List.of(Object.class) : List.of());
    Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass).forEach(all::add);
    return List.copyOf(Reachable.<Class<?>>fromAll(all, each -> Stream.of(each.getInterfaces())));
  }

  static <T extends Member> List<T> sorted(T[] members) {
    return Stream.of(members)
        .map(each -> Map.entry(Operation.key(each), each))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }
}
