package org.farkas.source;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * Code that the build's compiler may give another meaning than Farkas's clang does. No proof may
 * run it.
 *
 * @param file the file of the code
 * @param cause the reason, which may stand in another declaration
 */
@NullMarked
public record BuildDependence(String file, int firstLine, int lastLine, Construct cause) {
  /**
   * A built-in, an attribute or a pragma whose meaning depends on the compiler.
   *
   * @param text as a message names it
   */
  public record Construct(String text, SourceSpan where) {
    /** Why it prevents proofs. */
    public String reason() {
      return "the build's compiler may treat %s at %s differently"
          .formatted(text, where.fileAndLine());
    }
  }

  /** Debug information may name a file from another folder, so only the last name counts. */
  public boolean includes(SourceSpan place) {
    return place.line() >= firstLine
        && place.line() <= lastLine
        && place.fileName().equals(new SourceSpan(file, 0, 0).fileName());
  }
}
