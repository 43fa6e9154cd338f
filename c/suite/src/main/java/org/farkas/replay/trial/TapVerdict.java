package org.farkas.replay.trial;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The line with which a plain suite ends a test, in the Test Anything Protocol.
 *
 * @param number from 1
 * @param skipped why the test did not run, if that is so
 */
@NullMarked
public record TapVerdict(int number, boolean ok, String title, Optional<String> skipped) {
  private static final Pattern LINE =
      Pattern.compile("(not )?ok (\\d{1,9})(?: - (.*?))?(?: # SKIP (.*))?", Pattern.DOTALL);

  public static Optional<TapVerdict> of(String line) {
    Matcher found = LINE.matcher(line);
    if (!found.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new TapVerdict(
            Integer.parseInt(found.group(2)),
            found.group(1) == null,
            Objects.requireNonNullElse(found.group(3), ""),
            Optional.ofNullable(found.group(4))));
  }

  /** The verdicts in an output. */
  public static List<TapVerdict> in(String output) {
    return output.lines().flatMap(line -> of(line).stream()).toList();
  }
}
