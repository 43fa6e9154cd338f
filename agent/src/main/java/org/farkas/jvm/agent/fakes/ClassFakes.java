package org.farkas.jvm.agent.fakes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Imitates {@code mockStatic} and {@code mockConstruction} for the calls that {@link CallSites} has
 * prepared.
 */
@NullMarked
public final class ClassFakes {
  /**
   * By the style and the name of a class, its {@link Fake} or its mock. Mockito's also hold for one
   * thread.
   */
  private static final ThreadLocal<Map<String, Object>> ACTIVE =
      ThreadLocal.withInitial(HashMap::new);

  private static final List<@Nullable Object> ARGUMENTS = new ArrayList<>();

  private ClassFakes() {}

  static String key(Style style, String className) {
    return style + " " + className;
  }

  public static void open(Style style, String className, Object fake) {
    if (ACTIVE.get().put(key(style, className), fake) != null) {
      throw new IllegalArgumentException(className + " is mocked already");
    }
  }

  /** Called after each run. */
  public static void close() {
    ACTIVE.get().clear();
    ARGUMENTS.clear();
  }

  public static boolean isOpen(String key) {
    return ACTIVE.get().containsKey(key);
  }

  /** Takes an argument of the next call, the last one first. */
  public static void pass(@Nullable Object argument) {
    ARGUMENTS.addFirst(argument);
  }

  /** The result of a static method, or the new object. */
  public static @Nullable Object call(String key, String method, Class<?> result) throws Throwable {
    @Nullable Object[] arguments = ARGUMENTS.toArray();
    ARGUMENTS.clear();
    Object open = ACTIVE.get().get(key);
    return open instanceof Fake fake ? fake.answer(fake, method, result, arguments) : open;
  }
}
