package org.farkas.report.coverage;

import org.jspecify.annotations.NullMarked;

/**
 * A finding: a fault that a test shows.
 *
 * @param id unique within its file, and usable as an anchor
 * @param rank from 1, the most likely fault, to 4; 0 outside project runs, which do not rank
 * @param needs what the rank means; or empty
 */
@NullMarked
public record Fault(
    String id,
    String kind,
    int line,
    int column,
    String message,
    int rank,
    String needs,
    TestList tests) {

  /** Whether it has the first rank, or none. */
  public boolean likely() {
    return rank <= 1;
  }

  /** The kind and the message; some messages start with the kind. */
  public String summary() {
    return message.startsWith(kind) ? message : kind + ": " + message;
  }
}
