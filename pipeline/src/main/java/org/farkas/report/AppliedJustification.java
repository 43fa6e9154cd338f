package org.farkas.report;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * A justification that applies to uncovered targets or untested code.
 *
 * @param where it stands, from the project's root
 * @param subject the function, file or folder that it is about
 * @param hash of that code now; empty if it has none
 * @param reviewedHash the same when the justification was written or last reviewed
 * @param statesHash whether the justification itself gives that hash
 */
@NullMarked
public record AppliedJustification(
    SourceSpan where,
    String subject,
    String reason,
    String hash,
    String reviewedHash,
    boolean inComment,
    boolean statesHash) {
  /** Whether the code has changed since. */
  public boolean needsReview() {
    return !hash.isEmpty() && !hash.equals(reviewedHash);
  }

  /** What to write into the justification after a review. */
  public String mark() {
    return (inComment ? "reviewed=" : "reviewed: ") + hash;
  }
}
