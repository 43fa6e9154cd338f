package org.farkas.solve;

import java.util.List;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/** Solves MaxSAT problems over the terms of one context. One thread at a time. */
@NullMarked
public interface Optimiser extends AutoCloseable {
  /**
   * Finds a model of all hard constraints that satisfies as many soft ones as possible.
   *
   * @return unknown unless the model is optimal; the core of a refutation is all hard constraints
   */
  Answer maximise(List<Term> hard, List<Term> soft, WorkLimit limit);

  @Override
  void close();
}
