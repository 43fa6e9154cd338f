package org.farkas.source.marks;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A function that must not return 0 after any call of a unit.
 *
 * @param lengths by parameter of the unit, the number of elements that the user has fixed
 */
@NullMarked
public record Postcondition(String unit, String function, Map<String, Long> lengths) {
  /** The text of the assertion that fails in the instrumented program begins with this. */
  public static final String ASSERTION = "__farkas_postcondition ";

  /** The kind of the finding. */
  public static final String VIOLATED = "postcondition violated";

  /** How a postcondition has failed, if the message of an assertion is about one. */
  public static Optional<String> violatedIn(String message) {
    return Optional.of(message)
        .filter(each -> each.startsWith(ASSERTION))
        .map(each -> each.substring(ASSERTION.length()));
  }
}
