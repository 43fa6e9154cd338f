package org.farkas.model;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * What fails in a test after the part of its run that is credited.
 *
 * @param text for display, including the place
 */
@NullMarked
public record RunFault(Kind kind, String text, SourceSpan where) {
  /** Results store these names; {@code docs/formats/result.schema.json} explains them. */
  public enum Kind {
    FAULT,
    NULL_FROM_STUB,
    UNSUPPORTED,
    ADDRESS
  }

  /** An ordinary fault without a known place. */
  public static RunFault of(String text) {
    return new RunFault(Kind.FAULT, text, SourceSpan.UNKNOWN);
  }
}
