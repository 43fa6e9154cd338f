package org.farkas.jvm.agent.hooks;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Receives what the patched methods of the JDK return, and may replace it. They call it while the
 * JVM boots, so it needs no other class.
 */
@NullMarked
public abstract class JdkHook {
  /** What a patched method does. */
  public static final int MILLIS = 0,
      INSTANT = 1,
      DEFAULT_LOCALE = 2,
      DEFAULT_ZONE = 3,
      CREATES_UNSEEDED = 4,
      SETS_SEED = 5,
      DRAWS_IF_UNSEEDED = 6,
      DRAWS = 7,
      RANDOM = 8,
      SALT = 9,
      JDK_DATA = 10,
      LOCALE_DATA = 11,
      PROPERTY = 12;

  private static @Nullable JdkHook installed;

  protected static void install(JdkHook hook) {
    installed = hook;
  }

  /**
   * Returns the value that the method is to use.
   *
   * @param argument the method's locale, or else its first argument
   */
  public static @Nullable Object call(
      @Nullable Object value, @Nullable Object receiver, @Nullable Object argument, int what) {
    JdkHook hook = installed;
    return hook == null ? value : hook.replace(value, receiver, argument, what);
  }

  protected abstract @Nullable Object replace(
      @Nullable Object value, @Nullable Object receiver, @Nullable Object argument, int what);
}
