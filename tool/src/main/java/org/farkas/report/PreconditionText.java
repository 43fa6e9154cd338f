package org.farkas.report;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** The display text of a required precondition: what callers must ensure. */
@NullMarked
public final class PreconditionText {
  private PreconditionText() {}

  /** Takes the members of an entry of {@code requiredPreconditions} in {@code result.json}. */
  public static String of(String parameter, String message, SourceSpan where) {
    boolean known = !where.equals(SourceSpan.UNKNOWN);
    if (message.equals(parameter + " is NULL")) {
      return "`%s` must not be NULL%s"
          .formatted(parameter, known ? " (used at " + where + ")" : "");
    }
    return "`%s`%s %s%s"
        .formatted(
            parameter,
            message.startsWith("must ") ? "" : ":",
            message,
            known ? " (" + where + ")" : "");
  }
}
