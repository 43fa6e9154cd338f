package org.farkas.proof.value;

/** Thrown where the path meets a construct that the checker does not know: it is left there. */
public final class Unrepresented extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public Unrepresented(String construct) {
    super(construct, null, false, false);
  }
}
