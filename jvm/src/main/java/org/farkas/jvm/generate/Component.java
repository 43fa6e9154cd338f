package org.farkas.jvm.generate;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The parts of JTExpert that can be switched off, to measure what each contributes. */
@NullMarked
public enum Component {
  /** Domain vectors; without them, sequences are random calls. */
  SEQUENCES,
  /** Seeding of null, and of constants at a rate that depends on their number. */
  SEEDING,
  /** Only the variable rate; without it the rate is 0.2. */
  SEEDING_RATE,
  /** Choice among the means of instantiation by cost; without it they are equally likely. */
  DIVERSIFICATION,
  /** Calls on instances of anonymous and other hidden classes. */
  ANONYMOUS;

  /** Its name on the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
