package org.farkas.source.marks;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * A decision or lambda that cannot be instrumented, and so has no targets.
 *
 * @param owner the function that holds it, or the variable that it initialises
 * @param what the construct, as a noun phrase
 * @param wholeFunction whether the rest of its function must not be tested either
 */
@NullMarked
public record UnmarkedCode(SourceSpan where, String owner, String what, boolean wholeFunction) {
  /** Code whose function is tested apart from it. */
  public UnmarkedCode(SourceSpan where, String owner, String what) {
    this(where, owner, what, false);
  }

  public String reason() {
    return what + " is not supported, and has no targets";
  }

  public String warning() {
    return where + ": warning: " + reason();
  }
}
