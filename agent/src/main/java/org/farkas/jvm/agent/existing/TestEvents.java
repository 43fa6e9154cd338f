package org.farkas.jvm.agent.existing;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Translates the events of the JUnit Platform, JUnit 4 and TestNG for the {@link Recorder}. Their
 * classes are not visible from here, so it uses reflection. Only the outermost framework counts: an
 * engine may run another framework, and a test may run tests that are meant to fail.
 */
@NullMarked
public final class TestEvents {
  private static final int TESTNG_SUCCESS = 1, TESTNG_SKIP = 3, TESTNG_STARTED = 16;
  private static final Map<String, Integer> INVOCATIONS = new HashMap<>();

  /** The listener of the platform's engine that runs, and the number of its open nodes. */
  private static @Nullable Object platform;

  private static int openNodes;
  private static @Nullable Object testngClass;

  private TestEvents() {}

  public static synchronized void platformStarted(Object listener, Object node) {
    if (platform == null && !Recorder.isInTest()) {
      platform = listener;
    }
    if (listener.equals(platform)) {
      openNodes++;
      if (Boolean.TRUE.equals(get(node, "isTest"))) {
        Recorder.start(node, platformName(node));
      } else if (isClass(node)) {
        Recorder.classStarted();
      }
    }
  }

  public static synchronized void platformFinished(Object listener, Object node, Object result) {
    if (listener.equals(platform)) {
      String status = text(result, "getStatus");
      if (!status.equals("SUCCESSFUL")) {
        String reason = status.equals("ABORTED") ? "" : reason(get(result, "getThrowable"));
        Recorder.fail(node, platformName(node), reason);
      }
      Recorder.finish(node);
      if (--openNodes == 0) {
        platform = null;
      }
    }
  }

  private static boolean isClass(Object node) {
    Object source = get(node, "getSource");
    return source != null && source.getClass().getSimpleName().equals("ClassSource");
  }

  private static String platformName(Object node) {
    String name = text(node, "getLegacyReportingName").replace("()", "");
    for (Object each = node; each != null; each = get(each, "getParent")) {
      if (isClass(each)) {
        String type = text(get(each, "getSource"), "getClassName");
        return each.equals(node) ? type : qualified(type, name);
      }
    }
    return name;
  }

  public static synchronized void classStarted() {
    if (isOutermost()) {
      Recorder.classStarted();
    }
  }

  public static synchronized void junitStarted(Object notifier, Object description) {
    if (isOutermost()) {
      Recorder.start(description, junitName(description));
    }
  }

  public static synchronized void junitFailed(Object notifier, Object failure) {
    junitProblem(failure, reason(get(failure, "getException")));
  }

  public static synchronized void junitSkipped(Object notifier, Object failure) {
    junitProblem(failure, "");
  }

  private static void junitProblem(Object failure, String reason) {
    Object description = Objects.requireNonNull(get(failure, "getDescription"));
    if (platform == null && (Recorder.isRunning(description) || !Recorder.isInTest())) {
      Recorder.fail(description, junitName(description), reason);
    }
  }

  public static synchronized void junitFinished(Object notifier, Object description) {
    Recorder.finish(description);
  }

  private static String junitName(Object description) {
    return qualified(text(description, "getClassName"), text(description, "getMethodName"));
  }

  /** TestNG announces the class before each of its methods. */
  public static synchronized void testngClass(Object worker, Object type) {
    if (!type.equals(testngClass)) {
      testngClass = type;
      classStarted();
    }
  }

  /** An instance method of TestNG 6 has the same name, but its first variable is no result. */
  public static synchronized void testngChanged(Object result, Object listeners) {
    Thread thread = Thread.currentThread();
    if (!(get(result, "getStatus") instanceof Integer status)) {
      return;
    }
    if (status == TESTNG_STARTED) {
      if (isOutermost()) {
        Recorder.start(thread, numbered(result));
      }
    } else if (Recorder.isRunning(thread)) {
      if (status != TESTNG_SUCCESS) {
        Recorder.fail(thread, "", status == TESTNG_SKIP ? "" : reason(get(result, "getThrowable")));
      }
      Recorder.finish(thread);
    } else if (status != TESTNG_SUCCESS && status != TESTNG_SKIP) {
      testngFailed(listeners, result);
    }
  }

  public static synchronized void testngFailed(Object listener, Object result) {
    if (isOutermost()) {
      Recorder.fail(result, testngName(result), reason(get(result, "getThrowable")));
    }
  }

  private static String testngName(Object result) {
    return qualified(
        text(get(result, "getTestClass"), "getName"),
        text(get(result, "getMethod"), "getMethodName"));
  }

  private static String numbered(Object result) {
    String name = testngName(result);
    int number = INVOCATIONS.getOrDefault(name, 0) + 1;
    INVOCATIONS.put(name, number);
    return get(result, "getParameters") instanceof Object[] values && values.length > 0
        ? name.concat("[").concat(Integer.toString(number)).concat("]")
        : name;
  }

  private static boolean isOutermost() {
    return platform == null && !Recorder.isInTest();
  }

  private static String qualified(String type, String method) {
    return method.isEmpty() ? type : type.concat(".").concat(method);
  }

  private static String reason(@Nullable Object thrown) {
    String text = text(thrown, "toString");
    return text.isEmpty() ? "it fails" : text;
  }

  private static String text(@Nullable Object object, String getter) {
    return Objects.toString(get(object, getter), "");
  }

  /** The result of a getter, without its {@link Optional}; null if there is none. */
  private static @Nullable Object get(@Nullable Object object, String getter) {
    Object result = object == null ? null : call(object, object.getClass(), getter);
    return result instanceof Optional<?> optional ? optional.orElse(null) : result;
  }

  /** The object's own class may be hidden, so its supertypes are tried first. */
  private static @Nullable Object call(Object object, Class<?> type, String getter) {
    try {
      Method method = type.getMethod(getter);
      List<Class<?>> parents = new ArrayList<>(Arrays.asList(type.getInterfaces()));
      parents.add(type.getSuperclass());
      for (Class<?> parent : parents) {
        if (parent != null && has(parent, getter)) {
          return call(object, parent, getter);
        }
      }
      return method.invoke(object);
    } catch (ReflectiveOperationException | LinkageError _) {
      return null;
    }
  }

  private static boolean has(Class<?> type, String getter) {
    for (Method each : type.getMethods()) {
      if (each.getParameterCount() == 0 && each.getName().equals(getter)) {
        return true;
      }
    }
    return false;
  }
}
