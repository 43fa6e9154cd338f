package org.farkas.jvm.systems;

import java.util.Optional;
import java.util.Set;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.search.JavaStrategy;
import org.jspecify.annotations.NullMarked;

/**
 * CSB-STDG for Java: a genetic search with a relaxed constraint model.
 *
 * <p>Source: A. Sakti, "Automatic Test Data Generation Using Constraint Programming and Search
 * Based Software Engineering Techniques" (PhD thesis, 2014).
 */
@NullMarked
public final class JavaCsbStdgSystem {
  private JavaCsbStdgSystem() {}

  /** As published, with the search of eToc. A fitness function asks for DynaMOSA instead. */
  public static JavaStrategy published(EvolutionOptions given) {
    return new JavaStrategy(
        JavaStrategy.EVOLVE, Set.of(), given.fitness(), given.hybrid().orElse(Hybrid.BOTH));
  }

  /** DynaMOSA from a population of its own. */
  public static JavaStrategy strategy(EvolutionOptions given) {
    return new JavaStrategy(
        JavaStrategy.EVOLVE,
        Set.of(),
        Optional.of(given.fitness().orElse(FitnessFunction.DIFFICULTY_LEVEL)),
        given.hybrid().orElse(Hybrid.BOTH));
  }
}
