package org.farkas.jvm.agent;

/** Switches mutants in the JVM of a test, as a child JVM does. */
public final class MutantSwitchAccess {
  private MutantSwitchAccess() {}

  public static void activate(Messages.Setup setup, int mutant) {
    Distances.prepare(setup);
    MutantSwitch.activate(mutant);
  }
}
