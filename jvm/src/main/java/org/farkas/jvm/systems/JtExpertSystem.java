package org.farkas.jvm.systems;

import java.util.Optional;
import java.util.Set;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.generate.Component;
import org.farkas.jvm.search.JavaStrategy;
import org.jspecify.annotations.NullMarked;

/**
 * JTExpert: random sequences of calls, guided by an analysis of the class.
 *
 * <p>Source: A. Sakti, "Automatic Test Data Generation Using Constraint Programming and Search
 * Based Software Engineering Techniques" (PhD thesis, 2014).
 */
@NullMarked
public final class JtExpertSystem {
  private JtExpertSystem() {}

  public static JavaStrategy strategy(Set<Component> components) {
    return new JavaStrategy(JavaStrategy.JTEXPERT, components, Optional.empty(), Hybrid.NONE);
  }
}
