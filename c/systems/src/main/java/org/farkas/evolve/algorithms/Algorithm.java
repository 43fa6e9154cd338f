package org.farkas.evolve.algorithms;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.farkas.evolve.fitness.Adaptation;
import org.farkas.evolve.fitness.Optimiser;
import org.jspecify.annotations.NullMarked;

/** The searches for one target. */
@NullMarked
public enum Algorithm {
  /** Simulated annealing. */
  ANNEALING,
  /** A plain evolutionary algorithm. */
  EA,
  /** The genetic algorithm of DaimlerChrysler's evolutionary testing system. */
  DCS_ET,
  /** DCS-ET with operators that preserve satisfied branches (Sakti, 2014, chapter 7). */
  EGAF,
  /** The alternating variable method. */
  AVM;

  /** The value of {@code --algorithm}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The search, which keeps no state between calls. */
  public Optimiser optimiser(Set<Adaptation> disabled) {
    Set<Adaptation> enabled = EnumSet.allOf(Adaptation.class);
    enabled.removeAll(disabled);
    Neighbourhood steps =
        enabled.contains(Adaptation.EXTRA_STEPS)
            ? Neighbourhood.ALL_SCALES
            : Neighbourhood.ONE_PERCENT;
    return switch (this) {
      case ANNEALING -> new SimulatedAnnealing(steps, enabled.contains(Adaptation.DEEP_COOLING));
      case EA -> new EvolutionaryAlgorithm(steps);
      case DCS_ET -> new IslandAlgorithm(Set.of());
      case EGAF -> new IslandAlgorithm(enabled);
      case AVM -> new AlternatingVariableMethod();
    };
  }
}
