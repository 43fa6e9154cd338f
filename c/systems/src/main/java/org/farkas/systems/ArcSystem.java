package org.farkas.systems;

import java.util.List;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.LateSearch;
import org.farkas.search.spi.Search;
import org.farkas.strategy.refine.InvariantSearch;
import org.farkas.strategy.refine.RefineSearch;
import org.jspecify.annotations.NullMarked;

/**
 * ARC: abstraction refinement and coarsening.
 *
 * <p>Source: M. Baluda, P. Braione, G. Denaro and M. Pezzè, "Enhancing structural software coverage
 * by incrementally computing branch executability" (Software Quality Journal, 2011).
 */
@NullMarked
public final class ArcSystem {

  public static final String NAME = "refine";

  private static final long INVARIANTS_AFTER_MILLIS = 1_000;

  private ArcSystem() {}

  public static Strategy strategy() {
    return assemble(NAME, RefineSearch::new);
  }

  /** One of its strategies as the name {@code arc} selects it: the paper has no random inputs. */
  public static Strategy published(Strategy strategy) {
    return new Strategy(strategy.name(), strategy.searches(), Strategy.RandomUse.NEVER);
  }

  /** For comparison: it keeps the refinements that decided targets needed. */
  public static Strategy withoutCoarsening() {
    return assemble("refine-without-coarsening", RefineSearch::withoutCoarsening);
  }

  /** For comparison: one of its strategies with refinement as its only prover, as in the paper. */
  public static Strategy withoutInvariants(Strategy strategy) {
    return new Strategy(
        strategy.name(), List.of(strategy.searches().getFirst()), strategy.random());
  }

  /** As in the paper, it begins with a single run. Random inputs help only when it stalls. */
  private static Strategy assemble(String name, Search.Factory refinement) {
    return new Strategy(
        name,
        List.of(refinement, LateSearch.after(INVARIANTS_AFTER_MILLIS, InvariantSearch::new)),
        Strategy.RandomUse.ON_STALL);
  }
}
