package org.farkas.replay.trial;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A system call that the sandbox has refused in the trial of new tests, and that would reach beyond
 * the folder of a delivered suite. {@code refusals.h} reports it on both output streams.
 *
 * @param concernsAllTests whether the program makes it at its start or its end, if the program runs
 *     each test in a child
 * @param action what the code tries, as a phrase after "to"
 */
@NullMarked
public record RefusedCall(boolean concernsAllTests, String action) {
  /** The argument for the linker that makes a program report them. */
  public static final String REPORTING = "-Wl,--defsym=farkas_reports_refusals=1";

  private static final String REASON = "the code under test tries to ";
  private static final Pattern LINE =
      Pattern.compile("@refused (program|test) (changes|reads|starts|calls) (.*)");

  /** Empty for any other line. */
  public static Optional<RefusedCall> of(String line) {
    Matcher found = LINE.matcher(line);
    if (!found.matches()) {
      return Optional.empty();
    }
    String detail = found.group(3);
    String action =
        switch (found.group(2)) {
          case "changes" -> "change %s, which is outside the test's folder".formatted(detail);
          case "reads" -> "use %s, which is outside the test's folder".formatted(detail);
          case "starts" -> "start the program " + detail;
          default -> "make the system call %s, which the sandbox refuses".formatted(detail);
        };
    return Optional.of(new RefusedCall(found.group(1).equals("program"), action));
  }

  /** The first one in an output. */
  public static Optional<RefusedCall> firstIn(String output) {
    return output.lines().flatMap(line -> of(line).stream()).findFirst();
  }

  /** Why a test is not delivered. */
  public String reason() {
    return REASON + action;
  }

  /** Whether a test has failed for such a reason. Weaker checks do not help then. */
  public static boolean isReason(String reason) {
    return reason.startsWith(REASON);
  }
}
