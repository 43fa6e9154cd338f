package org.farkas.jvm.agent;

import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes the exception that ended a run. */
@NullMarked
final class Exceptions {
  private static final int MAX_FRAMES = 32;
  private static final int MAX_MESSAGE_LENGTH = 200;

  /** The JVM's message names two qualified methods, and the cause comes last. */
  private static final int MAX_NULL_MESSAGE_LENGTH = 1_000;

  /** What the JVM raises by itself. */
  private static final Set<Class<?>> IMPLICIT =
      Set.of(
          NullPointerException.class,
          ArrayIndexOutOfBoundsException.class,
          ClassCastException.class,
          ArithmeticException.class,
          NegativeArraySizeException.class,
          ArrayStoreException.class,
          IllegalMonitorStateException.class,
          StackOverflowError.class);

  /** JDK methods that a programmer calls in order to throw. */
  private static final Pattern CHECKS =
      Pattern.compile(
          "java\\.util\\.Objects\\.(requireNonNull|check).*|java\\.util\\.Optional\\w*\\.orElseThrow|java\\.lang\\.(Math\\.\\w+Exact|Enum\\.valueOf)");

  private static final Pattern PRECONDITIONS =
      Pattern.compile(
          ".*\\.(Assert\\w*|Preconditions|Validate|Args|Checks?|Verify|Objects|ObjectUtil|Intrinsics)");

  private Exceptions() {}

  static Messages.Thrown describe(Throwable thrown, Messages.Setup setup) {
    StackTraceElement[] trace = thrown.getStackTrace();
    List<Messages.Frame> frames =
        Stream.of(trace)
            .filter(
                each ->
                    setup.classes().containsKey(each.getClassName())
                        || setup.tests().containsKey(each.getClassName()))
            .limit(MAX_FRAMES)
            .map(
                each ->
                    new Messages.Frame(
                        each.getClassName(), each.getMethodName(), each.getLineNumber()))
            .toList();
    return new Messages.Thrown(
        thrown.getClass().getName(),
        message(thrown),
        isExplicit(thrown, trace),
        stemsFromNull(thrown),
        frames);
  }

  private static boolean stemsFromNull(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_FRAMES)
        .anyMatch(each -> isNullAccess(each, each.equals(thrown)) || isNullCheckOfLibrary(each));
  }

  /** Of a cause it is not known whether a statement threw it, so its message decides. */
  private static boolean isNullAccess(Throwable thrown, boolean outermost) {
    return thrown instanceof NullPointerException
        && (outermost
            ? !isExplicit(thrown, thrown.getStackTrace())
            : message(thrown).matches("|Cannot .*"));
  }

  /** A precondition check that the project calls, such as Guava's, is the project's own. */
  private static boolean isNullCheckOfLibrary(Throwable thrown) {
    return (thrown instanceof NullPointerException
            || (thrown instanceof IllegalArgumentException && message(thrown).contains("null")))
        && Stream.of(thrown.getStackTrace())
            .filter(each -> each.getModuleName() == null)
            .filter(each -> !PRECONDITIONS.matcher(each.getClassName()).matches())
            .findFirst()
            .filter(each -> isOfLibrary(each.getClassName()))
            .isPresent();
  }

  private static boolean isOfLibrary(String className) {
    try {
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      Class<?> type = Class.forName(className, false, loader);
      return type.getClassLoader() instanceof SubjectLoader && !SubjectLoader.isOwn(type);
    } catch (ClassNotFoundException | LinkageError _) {
      return false;
    }
  }

  static String message(Throwable thrown) {
    try {
      String message = Objects.requireNonNullElse(thrown.getMessage(), "");
      int limit =
          thrown instanceof NullPointerException ? MAX_NULL_MESSAGE_LENGTH : MAX_MESSAGE_LENGTH;
      return message.substring(0, Math.min(message.length(), limit));
    } catch (RuntimeException | Guards.Stop _) {
      return "";
    }
  }

  /**
   * A failed {@code assert} is a fault, although the compiler writes it as an explicit exception.
   */
  private static boolean isExplicit(Throwable thrown, StackTraceElement[] trace) {
    if (thrown instanceof AssertionError) {
      return false;
    }
    int subject = 0;
    while (subject < trace.length && trace[subject].getModuleName() != null) {
      subject++;
    }
    if (subject == 0) {
      return !IMPLICIT.contains(thrown.getClass()) || Guards.wasThrownExplicitly(thrown);
    }
    StackTraceElement called = trace[subject - 1];
    return Guards.wasThrownExplicitly(thrown)
        || CHECKS.matcher(called.getClassName() + "." + called.getMethodName()).matches();
  }

  /** Why no test may be built on this failure; null if it is behaviour of the subject. */
  static @Nullable String obstacle(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_FRAMES; depth++, cause = cause.getCause()) {
      if (cause instanceof OutOfMemoryError) {
        return StopReasons.HEAP;
      }
      // The state after it depends on the size of the stack and on the JIT.
      if (depth > 0 && cause instanceof StackOverflowError) {
        return StopReasons.STACK;
      }
      if (cause instanceof SocketException || cause instanceof UnknownHostException) {
        if (!Guards.wasThrownExplicitly(cause)) {
          return StopReasons.NETWORK;
        }
      }
      if (cause instanceof NoClassDefFoundError
          && cause.getCause() instanceof ClassNotFoundException missing) {
        return "needs the class %s, which is not on the class path".formatted(missing.getMessage());
      }
      if (cause instanceof NoClassDefFoundError) {
        // The JVM's message ends with the name of the class.
        Optional<String> avoided =
            ToleratedEffects.whyAvoided(message(cause).replaceFirst(".* ", ""));
        if (avoided.isPresent()) {
          return avoided.get();
        }
      }
      if (cause instanceof ExceptionInInitializerError) {
        SubjectLoader.discardLibraries();
      }
      if (cause instanceof LinkageError) {
        Throwable root = Objects.requireNonNullElse(cause.getCause(), cause);
        return StopReasons.INITIALISER
            + " (%s: %s)".formatted(root.getClass().getName(), message(root));
      }
    }
    return null;
  }
}
