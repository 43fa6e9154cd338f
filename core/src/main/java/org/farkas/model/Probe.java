package org.farkas.model;

import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/**
 * What a probe stands for. A probe is a mark that the instrumented program passes only when a test
 * objective is met, so a search treats it like a statement.
 *
 * @param outcome the objective in words, such as {@code at the boundary}
 * @param obstacle why the program may meet the objective without passing the mark, if it may; a
 *     proof that the mark is unreachable then says nothing
 * @param mutant the number of the mutant that can only differ in runs that pass the mark
 */
@NullMarked
public record Probe(
    String outcome, Optional<DefUse> defUse, Optional<String> obstacle, OptionalInt mutant) {
  /** A probe of no mutant. */
  public Probe(String outcome, Optional<DefUse> defUse, Optional<String> obstacle) {
    this(outcome, defUse, obstacle, OptionalInt.empty());
  }

  public static Probe of(Mutant mutant, Optional<String> obstacle) {
    return new Probe(
        "differs when " + mutant.change(), Optional.empty(), obstacle, OptionalInt.of(mutant.id()));
  }

  public static Probe of(String outcome) {
    return new Probe(outcome, Optional.empty(), Optional.empty());
  }

  /**
   * The definition of a data-flow objective, and its kind of use.
   *
   * @param definition a number that is unique in the file
   * @param staticStorage whether the variable outlives the call
   */
  public record DefUse(
      String variable, int definition, int definitionLine, Use use, boolean staticStorage) {}

  /** The kinds of use of Rapps and Weyuker (1985). */
  public enum Use {
    COMPUTATION("c-use"),
    PREDICATE("p-use"),
    ANY("any");

    private final String label;

    Use(String label) {
      this.label = label;
    }

    /** The name in results. */
    public String label() {
      return label;
    }
  }
}
