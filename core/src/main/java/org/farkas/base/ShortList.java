package org.farkas.base;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Names in a message. */
@NullMarked
public final class ShortList {
  private static final int MAX_LISTED = 12;

  private ShortList() {}

  /** The first few names, and how many follow. */
  public static String of(List<String> names) {
    return of(names, MAX_LISTED);
  }

  /** The same with at most so many names. */
  public static String of(List<String> names, int most) {
    String shown = names.stream().limit(most).collect(Collectors.joining(", "));
    int rest = names.size() - most;
    return rest > 0 ? shown + " and " + rest + " more" : shown;
  }
}
