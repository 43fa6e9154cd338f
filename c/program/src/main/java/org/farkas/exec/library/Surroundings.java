package org.farkas.exec.library;

import java.util.Set;
import org.farkas.model.NamedAssumption;
import org.jspecify.annotations.NullMarked;

/**
 * What a proof assumes of the code around its unit.
 *
 * @param accepted assumptions about single functions and objects
 * @param general assumptions about all of them, which the provers make
 * @param ownCallsOnly whether a claim about a callee's target leaves out the calls that other entry
 *     points make. A project run proves those separately.
 */
@NullMarked
public record Surroundings(
    Set<NamedAssumption> accepted, Set<NamedAssumption.Name> general, boolean ownCallsOnly) {
  /** Any that the language allows. */
  public static final Surroundings ANY = new Surroundings(Set.of(), Set.of(), false);

  /** Those that the searches explore: all that a test can set up. */
  public static final Surroundings OF_TESTS =
      new Surroundings(Set.of(), Set.of(NamedAssumption.Name.values()), true);

  public boolean assumes(NamedAssumption assumption) {
    return general.contains(assumption.name()) || accepted.contains(assumption);
  }
}
