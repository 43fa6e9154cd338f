package org.farkas.model;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * The program with one small mistake. A test kills a mutant if it fails on it.
 *
 * @param id its number in the file or class, from 0
 * @param function the function whose body holds the mistake
 * @param text the code that is changed
 * @param replacement what the mutant has in its place; empty if it is deleted
 */
@NullMarked
public record Mutant(
    int id, String function, Kind kind, SourceSpan where, String text, String replacement) {
  /** What is changed. */
  public enum Kind {
    RELATIONAL,
    ARITHMETIC,
    LOGICAL,
    CONSTANT,
    SWAPPED_ARGUMENTS,
    DELETED_STATEMENT,
    DELETED_CALL
  }

  /** The change in words, to follow the text: {@code replaced by a <= b}, or {@code deleted}. */
  public String change() {
    return replacement.isEmpty() ? "deleted" : "replaced by " + replacement;
  }
}
