package org.farkas.job;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.farkas.base.ShortList;

/** Advice for a name that does not exist. */
public final class Suggestions {

  private Suggestions() {}

  /** The name that was probably meant, or those that there are. */
  public static String of(String name, List<String> known) {
    List<String> named = known.stream().filter(each -> !each.isEmpty()).distinct().toList();
    return nearest(name, named)
        .map(each -> "did you mean '" + each + "'?")
        .orElse(
            switch (named.size()) {
              case 0 -> "";
              case 1 -> "the only choice is '" + named.getFirst() + "'";
              default -> "there are " + listing(named);
            });
  }

  /** The name that was probably meant. */
  public static Optional<String> nearest(String name, List<String> known) {
    return known.stream()
        .filter(each -> distance(name, each) <= Math.max(1, (name.length() + 1) / 3))
        .min(Comparator.comparingInt(each -> distance(name, each)));
  }

  /** The first few names. */
  public static String listing(List<String> names) {
    return ShortList.of(names);
  }

  /** Levenshtein's distance. */
  static int distance(String one, String other) {
    int[] previous = new int[other.length() + 1];
    for (int j = 0; j <= other.length(); j++) {
      previous[j] = j;
    }
    for (int i = 1; i <= one.length(); i++) {
      int[] current = new int[other.length() + 1];
      current[0] = i;
      for (int j = 1; j <= other.length(); j++) {
        int change = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
        current[j] = Math.min(Math.min(current[j - 1], previous[j]) + 1, previous[j - 1] + change);
      }
      previous = current;
    }
    return previous[other.length()];
  }
}
