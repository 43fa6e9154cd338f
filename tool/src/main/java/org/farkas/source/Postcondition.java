package org.farkas.source;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A function that must not return 0 after any call of a unit.
 *
 * @param lengths by parameter of the unit, the number of elements that the user has fixed
 */
@NullMarked
public record Postcondition(String unit, String function, Map<String, Long> lengths) {
  /** The text of the assertion that fails in the instrumented program, before the name. */
  public static final String ASSERTION = "__farkas_postcondition ";

  /** The kind of the finding. */
  public static final String VIOLATED = "post-condition violated";

  /** The post-condition that has failed, given the message of a failed assertion. */
  public static Optional<String> violatedIn(String message) {
    Matcher name = Pattern.compile(ASSERTION + "([\\w$]+)").matcher(message);
    return name.find() ? Optional.of(name.group(1)) : Optional.empty();
  }
}
