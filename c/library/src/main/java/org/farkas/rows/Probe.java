package org.farkas.rows;

import org.jspecify.annotations.NullMarked;

/**
 * What one run of some steps has shown.
 *
 * @param failures the number of its calls that report an error
 * @param oddities the number of its arguments that are probably a misuse
 * @param textSize about the length of the expected text
 * @param textHash differs if that text does
 */
@NullMarked
public record Probe(
    Goals goals, int failures, boolean endsInFailure, int oddities, long textSize, long textHash) {
  boolean isFlawless() {
    return failures + oddities == 0;
  }
}
