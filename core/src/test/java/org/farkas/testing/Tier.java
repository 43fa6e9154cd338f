package org.farkas.testing;

/** How much {@code ./test} runs. Each tier includes the tiers before it. */
public enum Tier {
  /** {@code ./test}: unit tests, shared cases, stored output, and a run of each command. */
  FAST,
  /**
   * {@code ./test --gate}: what CI runs, with a rotating sample of the cases and of the last tier.
   */
  GATE,
  /** {@code ./test --all}: every case of every test. */
  ALL;

  /** Returns the tier of this run: the property {@code farkas.tier}, or {@link #ALL} without it. */
  public static Tier selected() {
    return valueOf(System.getProperty("farkas.tier", ALL.name()));
  }
}
