package org.farkas.library.engine;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A fault that a test has passed, as {@code meter.c} reports it.
 *
 * @param test the number of the test, or 0
 * @param function it has got NULL as the argument with the next number; may be empty
 */
@NullMarked
public record PassedFault(int test, FaultSite site, String function, int argument) {
  private static final Pattern LINE =
      Pattern.compile("@passed (\\d{1,7}) ([A-Z_]+) (\\d{1,3}) (\\w*)\\(\\) (\\d{1,8}) (.+)");

  public static Optional<PassedFault> of(String line) {
    Matcher parts = LINE.matcher(line);
    return !parts.matches()
        ? Optional.empty()
        : Optional.of(
            new PassedFault(
                Integer.parseInt(parts.group(1)),
                new FaultSite(
                    PassableFault.valueOf(parts.group(2)),
                    parts.group(6),
                    Integer.parseInt(parts.group(5))),
                parts.group(4),
                Integer.parseInt(parts.group(3))));
  }

  /** What has happened, if the kind does not say it all; else empty. */
  public String detail() {
    return switch (site.fault()) {
      case NULL_FOR_NO_BYTES ->
          "%s gets NULL as argument %d (size 0)".formatted(function, argument);
      case NULL_ARGUMENT -> "a function gets NULL as argument " + argument;
      default -> "";
    };
  }
}
