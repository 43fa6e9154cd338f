package org.farkas.jvm.agent;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.fakes.ClassFakes;
import org.farkas.jvm.agent.fakes.Fake;
import org.farkas.jvm.agent.fakes.FakeClasses;
import org.farkas.jvm.agent.fakes.Holders;
import org.farkas.jvm.agent.fakes.PartCall;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.agent.inputs.Inputs;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** Makes one {@link Messages.Call} by reflection. */
@NullMarked
final class Invoker {
  private final SubjectLoader loader;
  private final String topClass;
  private final Map<String, Class<?>> classes = new HashMap<>();
  private final Map<List<String>, AccessibleObject> members = new HashMap<>();
  private final Map<String, PartCall> parts = new HashMap<>();
  private boolean patternsTaken;

  Invoker(SubjectLoader loader, String topClass) {
    this.loader = loader;
    this.topClass = topClass;
  }

  /**
   * Returns the call's result.
   *
   * @throws InvocationTargetException if the called code throws
   */
  @Nullable Object invoke(Messages.Call call, @Nullable Object[] arguments, Fake.Log fakes)
      throws ReflectiveOperationException {
    for (Object each : arguments) {
      if (each instanceof Fake && !call.name().equals("calls")) {
        throw new IllegalArgumentException("the mock of a class is no value");
      }
    }
    if (call.owner().equals(Inputs.class.getName())) {
      try {
        return invoke(call, arguments);
      } catch (InvocationTargetException e) {
        throw new IllegalArgumentException("the input cannot be made", e);
      }
    }
    if (call.parts().isEmpty() && call.kind() != Kind.FAKE) {
      return invoke(call, arguments);
    }
    List<PartCall> all =
        call.parts().lines().map(each -> parts.computeIfAbsent(each, PartCall::parse)).toList();
    int next = arguments.length - (int) all.stream().filter(PartCall::hasValue).count();
    @Nullable Object[] own = Arrays.copyOf(arguments, next);
    Object made;
    if (call.kind() == Kind.FAKE) {
      Fake fake = new Fake(FakeClasses.style(call.name()), fakes);
      for (PartCall each : all) {
        if (each.kind().isAnswer()) {
          fake.add(each, each.hasValue() ? arguments[next++] : null);
        }
      }
      Style style = FakeClasses.style(call.name());
      made = style == Style.STATIC ? fake : fake(call, fake, own);
      if (style.isOfClass()) {
        Class.forName(call.owner(), true, loader); // as Mockito does
        ClassFakes.open(style, call.owner(), made);
        return fake;
      }
    } else {
      made = invoke(call, own);
    }
    for (PartCall each : all) {
      if (!each.kind().isAnswer()) {
        made = set(made, each, arguments[next++]);
      }
    }
    return made;
  }

  /** The method that must undo a call when its run ends. */
  Optional<Method> resetOf(Messages.Call call) throws ReflectiveOperationException {
    return call.kind() == Kind.METHOD && Holders.isHolder(call.owner())
        ? Holders.resetOf((Method) member(call))
        : Optional.empty();
  }

  /**
   * Once, the regular expressions in the constants of the class under test. Code may have built
   * them.
   */
  List<String> takePatterns() throws ReflectiveOperationException {
    List<String> found = new ArrayList<>();
    for (Field each : patternsTaken ? new Field[0] : type(topClass).getDeclaredFields()) {
      if (each.getType() == Pattern.class
          && Modifier.isStatic(each.getModifiers())
          && each.trySetAccessible()
          && each.get(null) instanceof Pattern pattern) {
        found.add(pattern.pattern());
      }
    }
    patternsTaken = true;
    return found;
  }

  private Object fake(Messages.Call call, Fake fake, @Nullable Object[] arguments)
      throws ReflectiveOperationException {
    Constructor<?> constructor = (Constructor<?>) member(call);
    if (constructor.getParameterCount() == 0) {
      Object mock = constructor.newInstance();
      mock.getClass().getField(Fake.FIELD).set(mock, fake);
      return mock;
    }
    Object[] all = new Object[arguments.length + 1];
    all[0] = fake;
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return constructor.newInstance(all);
  }

  /** No test expects an exception from a part, so one makes the step invalid. */
  private @Nullable Object set(@Nullable Object object, PartCall part, @Nullable Object value)
      throws ReflectiveOperationException {
    Watchdog.enterSetter(part.name());
    Kind access = part.kind() == PartKind.FIELD ? Kind.SET_FIELD : Kind.METHOD;
    Messages.Call target =
        new Messages.Call(access, part.owner(), part.name(), part.descriptor(), "", List.of());
    try {
      Object result = invoke(target, new @Nullable Object[] {object, value});
      return part.kind() == PartKind.CHAINED ? result : object;
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(part.name() + " rejects its argument", e);
    }
  }

  private @Nullable Object invoke(Messages.Call call, @Nullable Object[] arguments)
      throws ReflectiveOperationException {
    return switch (call.kind()) {
      case CONSTRUCTOR -> ((Constructor<?>) member(call)).newInstance(arguments);
      case METHOD -> {
        Method method = (Method) member(call);
        yield Modifier.isStatic(method.getModifiers())
            ? method.invoke(null, arguments)
            : method.invoke(arguments[0], Arrays.copyOfRange(arguments, 1, arguments.length));
      }
      case GET_FIELD -> {
        Object value = ((Field) member(call)).get(arguments.length == 0 ? null : arguments[0]);
        if (arguments.length == 0 && !call.owner().startsWith("java.")) {
          StaticState.access(call.owner() + "#" + call.name());
        }
        yield value;
      }
      case SET_FIELD -> {
        ((Field) member(call)).set(arguments[0], arguments[1]);
        yield null;
      }
      case ARRAY -> {
        Object array = Array.newInstance(type(call.owner()).getComponentType(), arguments.length);
        for (int i = 0; i < arguments.length; i++) {
          Array.set(array, i, arguments[i]);
        }
        yield array;
      }
      case CONTAINER -> fill(type(call.owner()).getConstructor().newInstance(), arguments);
      case CLASS -> type(call.owner());
      case FAKE -> throw new IllegalArgumentException("a fake needs its answers");
    };
  }

  @SuppressWarnings("unchecked") // a new container takes any element
  private static Object fill(Object container, @Nullable Object[] elements) {
    if (container instanceof Map<?, ?> map) {
      for (int i = 0; i < elements.length; i += 2) {
        ((Map<@Nullable Object, @Nullable Object>) map).put(elements[i], elements[i + 1]);
      }
    } else {
      Collections.addAll((Collection<@Nullable Object>) container, elements);
    }
    return container;
  }

  private Class<?> type(String name) throws ClassNotFoundException {
    Class<?> type = classes.get(name);
    if (type == null) {
      type = Class.forName(name, false, loader);
      classes.put(name, type);
    }
    return type;
  }

  private AccessibleObject member(Messages.Call call) throws ReflectiveOperationException {
    List<String> key = List.of(call.owner(), call.name(), call.descriptor());
    AccessibleObject member = members.get(key);
    if (member == null) {
      member = find(type(call.owner()), call);
      member.trySetAccessible();
      members.put(key, member);
    }
    return member;
  }

  private AccessibleObject find(Class<?> owner, Messages.Call call)
      throws ReflectiveOperationException {
    return switch (call.kind()) {
      case FAKE -> {
        String name = topClass + "Fake" + members.size();
        Class<?> type =
            loader.define(name, FakeClasses.generate(name, owner, call.name(), call.descriptor()));
        yield FakeClasses.style(call.name()).isMockito()
            ? FakeClasses.allocator(type)
            : type.getConstructors()[0];
      }
      case CONSTRUCTOR ->
          Stream.of(owner.getDeclaredConstructors())
              .filter(each -> Type.getConstructorDescriptor(each).equals(call.descriptor()))
              .findFirst()
              .orElseThrow(NoSuchMethodException::new);
      case METHOD ->
          Stream.of(owner.getDeclaredMethods())
              .filter(each -> each.getName().equals(call.name()))
              .filter(each -> Type.getMethodDescriptor(each).equals(call.descriptor()))
              .findFirst()
              .orElseThrow(NoSuchMethodException::new);
      case GET_FIELD, SET_FIELD, ARRAY, CONTAINER, CLASS -> owner.getDeclaredField(call.name());
    };
  }
}
