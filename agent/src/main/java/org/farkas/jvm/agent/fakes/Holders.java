package org.farkas.jvm.agent.fakes;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Knows the classes that keep a value for the current thread, such as Spring's {@code
 * SecurityContextHolder}. A test may set that value, because the class has a method that clears it.
 */
@NullMarked
public final class Holders {
  private Holders() {}

  public static boolean isHolder(String className) {
    return className.endsWith("Holder");
  }

  /** The method that undoes a call, if that is a static setter of a holder. */
  public static Optional<Method> resetOf(@Nullable Member member) {
    if (!(member instanceof Method setter)
        || !isHolder(setter.getDeclaringClass().getName())
        || !Modifier.isStatic(setter.getModifiers())
        || !setter.getName().startsWith("set")) {
      return Optional.empty();
    }
    String names = "(clear|reset|remove)(" + Pattern.quote(setter.getName().substring(3)) + ")?";
    return Stream.of(setter.getDeclaringClass().getMethods())
        .filter(each -> Modifier.isStatic(each.getModifiers()) && each.getParameterCount() == 0)
        .filter(each -> each.getName().matches(names))
        .min(Comparator.comparing(Method::getName));
  }
}
