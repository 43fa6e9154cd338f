package org.farkas.report;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Code in the scope of a project run that no search has worked on.
 *
 * @param file from the project's root
 * @param line 0 for a whole file
 * @param function empty for a whole file
 * @param targets how many open targets it adds to those of the modules
 * @param byCriterion the same for each criterion
 * @param estimated whether its targets are unknown; it then counts as one target of each criterion
 * @param waits whether it only lacks time
 */
@NullMarked
public record Untested(
    String file,
    int line,
    String function,
    String reason,
    long targets,
    Map<String, Long> byCriterion,
    boolean estimated,
    boolean waits) {

  /** A file that the total budget leaves to the next run. */
  public static Untested waiting(String file) {
    return new Untested(
        file,
        0,
        "",
        "no time was left to %s it; run the command again"
            .formatted(file.endsWith(".java") ? "search" : "compile"),
        1,
        Map.of(),
        true,
        true);
  }

  /** The paths of a function that an incomplete enumeration may have missed. */
  public static Untested unknownPaths(String file, String function) {
    return estimated(file, 0, function, "the search for paths is incomplete");
  }

  /** A whole file, whose targets are unknown. */
  public static Untested ofFile(String file, String reason) {
    return estimated(file, 0, "", reason);
  }

  /** Code whose targets are unknown. */
  public static Untested estimated(String file, int line, String function, String reason) {
    return new Untested(file, line, function, reason, 1, Map.of(), true, false);
  }

  /** A function whose targets its module counts already. */
  public static Untested inModule(String file, int line, String function, String reason) {
    return new Untested(file, line, function, reason, 0, Map.of(), false, false);
  }

  public long targetsOf(String criterion) {
    return estimated ? targets : byCriterion.getOrDefault(criterion, 0L);
  }

  /** Such as {@code ring.hpp:5}. */
  public String place() {
    return line == 0 ? file : file + ":" + line;
  }
}
