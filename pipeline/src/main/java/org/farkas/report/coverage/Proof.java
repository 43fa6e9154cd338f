package org.farkas.report.coverage;

import org.jspecify.annotations.NullMarked;

/**
 * A certificate that an infeasible target rests on.
 *
 * @param certificate its file, from the output folder
 * @param argument in words
 */
@NullMarked
public record Proof(String certificate, String argument, Check check) {
  /**
   * What {@code certify} says of the claim.
   *
   * @param text the whole verdict, with the solver or the reason
   */
  public record Check(boolean confirmed, boolean failed, String text) {
    public static final Check NOT_RUN = new Check(false, false, "not run; 'farkas report' runs it");

    public static Check confirmed(String text) {
      return new Check(true, false, text);
    }

    public static Check failed(String text) {
      return new Check(false, true, text);
    }
  }
}
