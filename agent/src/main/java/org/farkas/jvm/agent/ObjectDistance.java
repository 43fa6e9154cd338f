package org.farkas.jvm.agent;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far a Boolean method of a string or collection is from returning true. It runs no subject
 * code.
 */
@NullMarked
public final class ObjectDistance {
  /** The methods that it knows, each with one argument, except {@code isEmpty}. */
  public static final Set<String> METHODS =
      Set.of(
          "equals",
          "equalsIgnoreCase",
          "contentEquals",
          "startsWith",
          "endsWith",
          "contains",
          "containsKey",
          "get",
          "isEmpty");

  private static final int MAX_ELEMENTS = 32;
  private static final int MAX_LENGTH = 200;
  private static final double UNRELATED = 1e6;

  /** JDK classes whose iterators call no other code. */
  private static final Pattern PLAIN_CONTAINER =
      Pattern.compile(
          "java\\.util\\.(concurrent\\.)?(\\w*(Array|Hash|Linked)\\w*|Tree(Map|Set)|Vector|Properties|Immutable.*|Arrays.*|Collections.Unmodifiable.*)");

  private static final ClassValue<Boolean> PLAIN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return PLAIN_CONTAINER.matcher(type.getName()).matches();
        }
      };

  private ObjectDistance() {}

  /**
   * The method would return true if {@code left} were replaced by {@code right}, or the reverse.
   */
  record Near(double distance, @Nullable Object left, @Nullable Object right) {}

  static Near of(String method, @Nullable Object receiver, @Nullable Object argument) {
    if (receiver instanceof String text) {
      return argument instanceof String part
          ? strings(method, text, part)
          : method.equals("isEmpty") ? new Near(text.length(), text, "") : values(text, argument);
    }
    if (receiver == null || method.equals("equals") || !PLAIN.get(receiver.getClass())) {
      return values(receiver, argument);
    }
    Collection<?> elements =
        receiver instanceof Map<?, ?> map
            ? map.keySet()
            : receiver instanceof Collection<?> all ? all : List.of();
    if (method.equals("isEmpty")) {
      return new Near(elements.size(), null, null);
    }
    Near best = new Near(2 * UNRELATED, argument, null);
    Iterator<?> each = elements.iterator();
    for (int i = 0; i < MAX_ELEMENTS && each.hasNext(); i++) {
      Near near = values(argument, each.next());
      best = near.distance() < best.distance() ? near : best;
    }
    return best;
  }

  private static Near strings(String method, String text, String part) {
    int rest = Math.max(0, text.length() - part.length());
    return switch (method) {
      case "startsWith" -> values(text.substring(0, text.length() - rest), part);
      case "endsWith", "contains" -> values(text.substring(rest), part);
      case "equalsIgnoreCase" ->
          new Near(
              between(text.toLowerCase(Locale.ROOT), part.toLowerCase(Locale.ROOT)), text, part);
      default -> values(text, part);
    };
  }

  private static Near values(@Nullable Object left, @Nullable Object right) {
    double distance = UNRELATED;
    if (left instanceof String a && right instanceof String b) {
      distance = between(a, b);
    } else if (left instanceof Character a && right instanceof Character b) {
      distance = Math.abs(a - b);
    } else if (left instanceof Number a
        && right instanceof Number b
        && Snapshots.isBoxed(a)
        && Snapshots.isBoxed(b)) {
      double gap = Math.abs(a.doubleValue() - b.doubleValue());
      distance = Double.isFinite(gap) ? UNRELATED * (gap / (gap + UNRELATED)) : UNRELATED;
    }
    return new Near(distance, left, right);
  }

  /** Left-aligned: 1 for each missing character, less for one that differs. */
  private static double between(String a, String b) {
    double distance = Math.abs(a.length() - b.length());
    for (int i = Math.min(MAX_LENGTH, Math.min(a.length(), b.length())) - 1; i >= 0; i--) {
      int gap = Math.abs(a.charAt(i) - b.charAt(i));
      distance += gap / (gap + 1.0);
    }
    return distance;
  }
}
