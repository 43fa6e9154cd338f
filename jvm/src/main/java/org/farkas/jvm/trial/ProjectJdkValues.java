package org.farkas.jvm.trial;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.run.ProjectJvm;
import org.jspecify.annotations.NullMarked;

/** Gives a check that fails only on the project's JDK the value that it has there. */
@NullMarked
public final class ProjectJdkValues {
  private static final Pattern ACTUAL_NUMBER = Pattern.compile("but was: ?<(-?\\d{1,18})>$");

  private final Set<Check> replaced = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Whether a check has a value from the project's JDK. */
  public boolean isReplaced(Check check) {
    return replaced.contains(check);
  }

  /** For strings, integers and booleans. A check that fails again is not replaced again. */
  public Optional<Check> replacement(Check check, ProjectJvm.Failure failure) {
    if (isReplaced(check)
        || check.moment() == Check.Moment.MESSAGE
        || check.moment() == Check.Moment.OUTPUT
        || !failure.type().matches("org\\.(opentest4j|junit)\\..*|java\\.lang\\.AssertionError")) {
      return Optional.empty();
    }
    Optional<Check> other =
        actual(check.expected(), failure)
            .map(each -> new Expected.Literal(each, 0))
            .map(each -> new Check(check.step(), each, check.moment(), check.changed()));
    other.ifPresent(replaced::add);
    return other;
  }

  private static Optional<?> actual(Expected expected, ProjectJvm.Failure failure) {
    Matcher text = ACTUAL_NUMBER.matcher(failure.message());
    Optional<Long> number =
        text.find() ? Optional.of(Long.valueOf(text.group(1))) : Optional.empty();
    return switch (expected) {
      case Expected.Literal(String _, double _) -> failure.actual();
      case Expected.Literal(Boolean value, double _) -> Optional.of(!value);
      case Expected.Literal(Integer _, double _) -> number.map(Long::intValue);
      case Expected.Literal(Long _, double _) -> number;
      default -> Optional.empty();
    };
  }
}
