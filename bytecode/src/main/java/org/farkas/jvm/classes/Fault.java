package org.farkas.jvm.classes;

import org.jspecify.annotations.NullMarked;

/** The cause for which an instruction can raise an exception. */
@NullMarked
public enum Fault {
  DIVISOR("a zero divisor"),
  INDEX("a bad index"),
  CAST("a wrong class"),
  SIZE("a negative size"),
  NULL("null"),
  CALL("an exception of the callee");

  private final String cause;

  Fault(String cause) {
    this.cause = cause;
  }

  /** For messages, such as {@code a zero divisor}. */
  public String cause() {
    return cause;
  }
}
