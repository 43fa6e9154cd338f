package org.farkas.proof.value;

import org.farkas.base.SourceSpan;

/** Thrown where the path meets a construct that the checker does not know: it is left there. */
public final class Unrepresented extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient SourceSpan where;

  public Unrepresented(String construct, SourceSpan where) {
    super(construct, null, false, false);
    this.where = where;
  }

  SourceSpan where() {
    return where;
  }
}
