package org.farkas.jvm.agent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads private state of the JDK. The option {@code --add-opens} would open it to the subject too,
 * which the user's build does not do.
 */
@NullMarked
final class JdkInternals {
  private static final List<String> PACKAGES =
      List.of(
          "java.lang",
          "java.lang.ref",
          "java.io",
          "java.util",
          "java.util.concurrent",
          "jdk.internal.vm");

  /** The access modes of the JDK's own lookup object. */
  private static final int TRUSTED = -1;

  static {
    try {
      Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
      Class<?> lookup = MethodHandles.Lookup.class;
      Constructor<?> constructor =
          (Constructor<?>)
              factory
                  .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                  .invoke(
                      factory.getMethod("getReflectionFactory").invoke(null),
                      lookup,
                      lookup.getDeclaredConstructor(Class.class, Class.class, int.class));
      MethodHandle open =
          ((MethodHandles.Lookup) constructor.newInstance(Object.class, null, TRUSTED))
              .findVirtual(
                  Module.class,
                  "implAddOpens",
                  MethodType.methodType(void.class, String.class, Module.class));
      for (String each : PACKAGES) {
        open.invokeExact(Object.class.getModule(), each, JdkInternals.class.getModule());
      }
    } catch (Throwable e) {
      throw changed(e);
    }
  }

  private JdkInternals() {}

  /** The value of a static field. */
  static Object staticField(String className, String name) {
    try {
      return accessible(className, name).get(null);
    } catch (ReflectiveOperationException e) {
      throw changed(e);
    }
  }

  static Field accessible(String className, String name) {
    try {
      Field field = Class.forName(className).getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (ReflectiveOperationException e) {
      throw changed(e);
    }
  }

  /** Calls a method without parameters. The receiver of a static one is null. */
  static Object call(String className, String name, @Nullable Object receiver) {
    try {
      Method method = Class.forName(className).getDeclaredMethod(name);
      method.setAccessible(true);
      return method.invoke(receiver);
    } catch (ReflectiveOperationException e) {
      throw changed(e);
    }
  }

  private static LinkageError changed(Throwable cause) {
    return new LinkageError("this JDK differs from the one that Farkas was built for", cause);
  }
}
