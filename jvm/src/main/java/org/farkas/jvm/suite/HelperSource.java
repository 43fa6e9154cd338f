package org.farkas.jvm.suite;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.source.TypeNames;
import org.jspecify.annotations.NullMarked;

/** The methods that a test class gets if its tests call them. */
@NullMarked
final class HelperSource {
  static final String SET_FIELD = "setField";
  static final String FAKE = "fake";

  private HelperSource() {}

  /** The text of a method that a test calls, if it is one of these. */
  static Optional<String> definition(String name, TypeNames types) {
    return switch (name) {
      case SET_FIELD -> Optional.of(setField(types));
      case FAKE -> Optional.of(fake(types));
      default -> Optional.empty();
    };
  }

  private static String setField(TypeNames types) {
    return """
    /** Sets a field that a framework fills in production. */
    private static void setField(Object object, String name, Object value) {
      for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
        try {
          %s field = type.getDeclaredField(name);
          field.setAccessible(true);
          field.set(object, value);
          return;
        } catch (NoSuchFieldException e) {
          continue;
        } catch (IllegalAccessException e) {
          throw new IllegalStateException(e);
        }
      }
      throw new IllegalArgumentException("no field " + name);
    }\
    """
        .formatted(types.of(Field.class));
  }

  /** Makes a proxy that behaves as {@link Style#PROXY} says. */
  private static String fake(TypeNames types) {
    return """
    /** Implements an interface with the methods of an object. Other methods return null or zero. */
    @SuppressWarnings("unchecked")
    private static <T> T fake(Class<? super T> type, Object methods) {
      final Object target = methods;
      %1$s handler = new %1$s() {
        @Override
        public Object invoke(Object proxy, %2$s called, Object[] arguments) throws Throwable {
          if (called.getDeclaringClass() == Object.class) {
            return arguments == null ? called.invoke(target) : proxy == arguments[0];
          }
          for (%2$s own : target.getClass().getDeclaredMethods()) {
            if (overrides(own, called)) {
              own.setAccessible(true);
              try {
                Object result = own.invoke(target, arguments);
                return result == target ? proxy : result;
              } catch (%3$s e) {
                throw e.getCause();
              }
            }
          }
          Class<?> result = called.getReturnType();
          return result == void.class ? null : %4$s.get(%4$s.newInstance(result, 1), 0);
        }
      };
      return (T) %5$s.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private static boolean overrides(%2$s own, %2$s called) {
      Class<?>[] parameters = called.getParameterTypes();
      Class<?>[] given = own.getParameterTypes();
      boolean fits = own.getName().equals(called.getName()) && given.length == parameters.length;
      for (int i = 0; fits && i < parameters.length; i++) {
        fits = parameters[i].isAssignableFrom(given[i]);
      }
      return fits;
    }\
    """
        .formatted(
            types.of(InvocationHandler.class),
            types.of(Method.class),
            types.of(InvocationTargetException.class),
            types.of(Array.class),
            types.of(Proxy.class));
  }
}
