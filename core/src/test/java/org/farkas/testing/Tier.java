package org.farkas.testing;

/** How much {@code ./test} runs. Each tier includes the tiers before it. */
public enum Tier {
  /** {@code ./test --fast}: tests that need no C compiler, and the examples. */
  FAST,
  /** {@code ./test}: what CI runs, with a rotating sample of the cases and of the last tier. */
  GATE,
  /** {@code ./test --all}: every case of every test. */
  ALL;

  /** Returns the tier of this run: the property {@code farkas.tier}, or {@link #ALL} without it. */
  public static Tier selected() {
    return valueOf(System.getProperty("farkas.tier", ALL.name()));
  }

  /** Returns whether a run of this tier includes the tests of the other one. */
  public boolean includes(Tier other) {
    return compareTo(other) >= 0;
  }
}
