package org.farkas.jvm.search;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.generate.Component;
import org.jspecify.annotations.NullMarked;

/**
 * How to search a class.
 *
 * @param components the parts of JTExpert that are switched on
 * @param fitness over the chain of a branch; without one, only the branch's own distance counts
 * @param hybrid where DynaMOSA uses the relaxed model
 */
@NullMarked
public record JavaStrategy(
    String name, Set<Component> components, Optional<FitnessFunction> fitness, Hybrid hybrid) {
  public static final String JTEXPERT = "jtexpert";
  public static final String PORTFOLIO = "portfolio";
  public static final String EVOLVE = "evolve";
  public static final List<String> NAMES = List.of(PORTFOLIO, JTEXPERT, EVOLVE);

  /** DynaMOSA; a short phase of JTExpert and the hybrid are only for goals that stall. */
  public static JavaStrategy portfolio(Hybrid hybrid) {
    return new JavaStrategy(PORTFOLIO, EnumSet.allOf(Component.class), Optional.empty(), hybrid);
  }

  /** Only the default search runs in slices, and takes objects and seeds from elsewhere. */
  public boolean isDefault() {
    return name.equals(PORTFOLIO);
  }

  boolean evolves() {
    return !name.equals(JTEXPERT) && !isPlain();
  }

  /**
   * Whether it is {@code evolve} with the search of eToc, which has no fitness function to choose.
   */
  boolean isPlain() {
    return name.equals(EVOLVE) && fitness.isEmpty();
  }

  boolean usesJtExpert() {
    return !name.equals(EVOLVE);
  }
}
