package org.farkas.jvm.sequence;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;

/** The operations that make a fake of a type. */
@NullMarked
final class Fakes {
  /** An interface with more abstract methods gets a proxy, which lists only those that matter. */
  private static final int MAX_OF_INTERFACE = 5;

  private static final int MAX_OF_CLASS = 60;

  private final ClassUnit unit;
  private final Visibility visibility;
  private final Operations operations;
  private final Usage usage;
  private final boolean mockito;
  private final boolean inline;
  private final Map<Class<?>, List<Operation>> byType = new HashMap<>();

  Fakes(ClassUnit unit, Visibility visibility, Operations operations, Usage usage) {
    this.unit = unit;
    this.visibility = visibility;
    this.operations = operations;
    this.usage = usage;
    this.mockito = unit.classPath().hasMockito();
    this.inline = mockito && unit.classPath().hasInlineMocks();
  }

  List<Operation> of(Class<?> type) {
    return byType.computeIfAbsent(type, this::find);
  }

  private List<Operation> find(Class<?> type) {
    boolean underTest = unit.classNames().contains(type.getName());
    if ((Modifier.isFinal(type.getModifiers()) && !inline)
        || type.isRecord()
        || type.isSealed()
        || type.isEnum()
        || type.isAnnotation()
        || !visibility.allows(type)
        || (type.isMemberClass() && !Modifier.isStatic(type.getModifiers()))
        || (!Modifier.isAbstract(type.getModifiers())
            && (underTest || (Visibility.isJdk(type) && type != Socket.class)))) {
      return List.of();
    }
    List<Method> all =
        Operations.methods(type).stream()
            .filter(each -> !Modifier.isStatic(each.getModifiers()) && !isOfObject(each))
            .toList();
    List<Method> missing =
        all.stream().filter(each -> Modifier.isAbstract(each.getModifiers())).toList();
    List<Method> open =
        all.stream().filter(each -> canOverride(each) && visibility.allows(each)).toList();
    boolean hasCode = underTest && missing.size() < all.size();
    boolean function = Visibility.isJdk(type) && missing.size() == 1;
    if (mockito
        && !hasCode
        && !function
        && all.stream().noneMatch(each -> isCalledFinal(type, each))) {
      return List.of(Operation.faking(type, null, Style.MOCK, open));
    }
    boolean writable = missing.stream().allMatch(this::canOverride);
    if (type.isInterface()) {
      return List.of(
          writable && missing.size() <= (hasCode ? MAX_OF_CLASS : MAX_OF_INTERFACE)
              ? Operation.faking(type, null, Style.SUBCLASS, missing)
              : Operation.faking(type, null, Style.PROXY, open));
    }
    List<Method> overridden =
        Modifier.isAbstract(type.getModifiers())
            ? missing
            : open.stream()
                .filter(
                    each ->
                        usage.calls(type, each)
                            || (type == Socket.class && each.getName().endsWith("putStream")))
                .toList();
    if (!writable || overridden.size() > MAX_OF_CLASS) {
      return List.of();
    }
    return Operations.sorted(type.getDeclaredConstructors()).stream()
        .filter(
            each ->
                operations.isUsable(each)
                    || (type == Socket.class ? each.getParameterCount() == 0 : isInherited(each)))
        .map(each -> Operation.faking(type, each, Style.SUBCLASS, overridden))
        .toList();
  }

  /** Whether only a subclass can call a constructor. Those of the JDK may open resources. */
  private boolean isInherited(Constructor<?> constructor) {
    return Modifier.isProtected(constructor.getModifiers())
        && Operations.isReadable(constructor)
        && Stream.of(constructor.getParameterTypes())
            .allMatch(
                each ->
                    visibility.allows(each) && !Visibility.isJdk(constructor.getDeclaringClass()));
  }

  private static boolean isOfObject(Method method) {
    return method.getDeclaringClass() == Object.class
        || (!Modifier.isAbstract(method.getModifiers())
            && Operation.key(method)
                .matches("(hashCode|toString|finalize)\\(\\).*|equals\\(Ljava/lang/Object;\\)Z"));
  }

  /** Only an inline mock replaces a final method, and a candidate cannot do so for the JDK's. */
  private boolean isFixed(Method method) {
    return Modifier.isFinal(method.getModifiers())
        && (!inline || Visibility.isJdk(method.getDeclaringClass()));
  }

  private boolean isCalledFinal(Class<?> type, Method method) {
    return isFixed(method) && usage.calls(type, method);
  }

  private boolean canOverride(Method method) {
    return !isFixed(method)
        && Operations.isReadable(method)
        && (visibility.allows(method) || Modifier.isProtected(method.getModifiers()))
        && visibility.allows(method.getReturnType())
        && Stream.of(method.getParameterTypes()).allMatch(visibility::allows);
  }
}
