package org.farkas.jvm.sequence;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.jvm.agent.Messages;
import org.jspecify.annotations.NullMarked;

/** The accessible operations of each class, in an order that does not depend on the JVM. */
@NullMarked
public final class Operations {
  private static final int MAX_FAKED_METHODS = 24;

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

  private boolean isUsable(Member member) {
    try {
      // Reading the signature fails if it names a missing class.
      var _ =
          member instanceof Executable code
              ? code.toGenericString()
              : ((Field) member).toGenericString();
    } catch (TypeNotPresentException
        | LinkageError
        | java.lang.reflect.MalformedParameterizedTypeException _) {
      return false;
    }
    return visibility.allows(member)
        && (!Visibility.isJdk(member.getDeclaringClass()) || JdkTypes.isUsable(member));
  }

  /** The operation that runs a method of a class; for a hidden class, through a supertype. */
  Optional<Operation> calling(Class<?> type, String name, String descriptor) {
    Predicate<Executable> matches =
        each ->
            (each instanceof Method ? each.getName() : "<init>").equals(name)
                && Operation.descriptor(each).equals(descriptor);
    if (visibility.allows(type)) {
      return Stream.concat(
              of(type).stream(), name.equals("<init>") ? fakes(type).stream() : Stream.empty())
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

  /** The anonymous subclasses of an interface or abstract class, one for each constructor. */
  List<Operation> fakes(Class<?> type) {
    if (!Modifier.isAbstract(type.getModifiers())
        || type.isSealed()
        || type.isEnum()
        || type.isArray()
        || type.isPrimitive()
        || !visibility.allows(type)
        || (type.isMemberClass() && !Modifier.isStatic(type.getModifiers()))) {
      return List.of();
    }
    List<Method> missing =
        methods(type).stream().filter(each -> Modifier.isAbstract(each.getModifiers())).toList();
    if (missing.size() > MAX_FAKED_METHODS || !missing.stream().allMatch(this::canOverride)) {
      return List.of();
    }
    if (type.isInterface()) {
      return List.of(
          known.computeIfAbsent(
              List.of(Messages.Kind.FAKE, type), _ -> Operation.faking(type, null, missing)));
    }
    return sorted(type.getDeclaredConstructors()).stream()
        .filter(
            each ->
                isUsable(each)
                    || (Modifier.isProtected(each.getModifiers()) && each.getParameterCount() == 0))
        .map(
            each ->
                known.computeIfAbsent(
                    List.of(Messages.Kind.FAKE, each), _ -> Operation.faking(type, each, missing)))
        .toList();
  }

  private boolean canOverride(Method method) {
    return (visibility.allows(method) || Modifier.isProtected(method.getModifiers()))
        && visibility.allows(method.getReturnType())
        && Stream.of(method.getParameterTypes()).allMatch(visibility::allows);
  }

  /** The methods of a type that nothing overrides. */
  private static List<Method> methods(Class<?> type) {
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
    for (int i = 0; i < all.size(); i++) {
      Stream.of(all.get(i).getInterfaces()).filter(each -> !all.contains(each)).forEach(all::add);
    }
    return all;
  }

  private static <T extends Member> List<T> sorted(T[] members) {
    return Stream.of(members)
        .sorted(
            Comparator.comparing(
                each ->
                    each.getName()
                        + (each instanceof Executable code ? Operation.descriptor(code) : "")))
        .toList();
  }
}
