package org.farkas.model;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** What the message of a required precondition says. Results store these names. */
@NullMarked
public enum PreconditionKind {
  NOT_NULL,
  /** What the parameter must be. */
  REQUIREMENT,
  /** The fault that callers must avoid. */
  FAULT;

  /** What callers must ensure, for display. */
  public String text(String parameter, String message, SourceSpan where) {
    return switch (this) {
      case NOT_NULL -> "`%s` must not be NULL%s".formatted(parameter, where.remark("used at "));
      case REQUIREMENT -> "`%s` %s%s".formatted(parameter, message, where.remark(""));
      case FAULT -> "`%s`: %s%s".formatted(parameter, message, where.remark(""));
    };
  }
}
