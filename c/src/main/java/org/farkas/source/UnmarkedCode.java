package org.farkas.source;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * A decision or lambda that cannot be instrumented, and so has no targets.
 *
 * @param owner the function that holds it, or the variable that it initialises
 * @param what the construct, as a noun phrase
 */
@NullMarked
public record UnmarkedCode(SourceSpan where, String owner, String what) {
  public String reason() {
    return what + " is not supported, and has no targets";
  }

  public String warning() {
    return where + ": warning: " + reason();
  }
}
