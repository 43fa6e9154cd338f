package org.farkas.jvm.systems;

import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.ExceptionsCriterion;
import org.jspecify.annotations.NullMarked;

/**
 * Exception-oriented JTExpert: the search of {@link JtExpertSystem}, which also aims at each
 * exception.
 *
 * <p>Source: A. Sakti, "Automatic Test Data Generation Using Constraint Programming and Search
 * Based Software Engineering Techniques" (PhD thesis, 2014).
 */
@NullMarked
public final class ExceptionJtExpertSystem {
  private ExceptionJtExpertSystem() {}

  /** Its targets are the branches and the exceptional exits. */
  public static Criterion criterion() {
    return new ExceptionsCriterion();
  }
}
