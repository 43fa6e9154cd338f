package org.farkas.solve.cp;

import java.util.Arrays;
import org.chocosolver.solver.Cause;
import org.chocosolver.solver.Model;
import org.chocosolver.solver.constraints.Constraint;
import org.chocosolver.solver.constraints.Propagator;
import org.chocosolver.solver.constraints.PropagatorPriority;
import org.chocosolver.solver.exception.ContradictionException;
import org.chocosolver.solver.variables.IntVar;
import org.chocosolver.util.ESat;
import org.farkas.base.WorkLimit;
import org.jspecify.annotations.NullMarked;

/** Moves down and up the search tree of a finished Choco model, and counts the work. */
@NullMarked
final class SearchTree {
  private static final long NODE_NANOS = 5_000;
  private static final long PROPAGATION_NANOS = 300;
  private static final int MAX_DEPTH = 3_000;
  private static final int SMALL_DOMAIN = 256;
  private static final int MIN_ROUNDS = 2_000;

  private final Model model;
  private final boolean consistent;
  private int rounds;
  private int depth;

  SearchTree(Model model) {
    this.model = model;
    IntVar[] wide =
        Arrays.stream(model.retrieveIntVars(false))
            .filter(variable -> variable.getDomainSize() > SMALL_DOMAIN)
            .toArray(IntVar[]::new);
    if (wide.length > 0) {
      new Constraint("convergence", new ConvergenceLimit(wide)).post();
    }
    consistent = propagate(model.intVar(0), 0, 0);
  }

  /**
   * Fails a node whose propagation converges too slowly. A cycle such as {@code x < y && y < x}
   * removes one value per round, and Choco checks no limit while it propagates.
   */
  private final class ConvergenceLimit extends Propagator<IntVar> {
    ConvergenceLimit(IntVar[] watched) {
      super(watched, PropagatorPriority.UNARY, false);
    }

    @Override
    public void propagate(int events) throws ContradictionException {
      if (++rounds > MIN_ROUNDS + 20 * vars.length) {
        fails();
      }
    }

    @Override
    public ESat isEntailed() {
      return ESat.TRUE;
    }
  }

  /** Narrows a domain and propagates. If that succeeds, the caller must {@link #leave} the node. */
  boolean enter(IntVar variable, int low, int high, WorkLimit limit) {
    if (!consistent || depth >= MAX_DEPTH || low > high || limit.passed()) {
      return false;
    }
    model.getEnvironment().worldPush();
    depth++;
    long before = model.getSolver().getPropagationCount();
    boolean entered = propagate(variable, low, high);
    long propagations = model.getSolver().getPropagationCount() - before;
    limit.spend(NODE_NANOS + PROPAGATION_NANOS * propagations);
    if (!entered) {
      leave();
    }
    return entered;
  }

  void leave() {
    model.getEnvironment().worldPop();
    depth--;
  }

  private boolean propagate(IntVar variable, int low, int high) {
    rounds = 0;
    try {
      variable.updateBounds(low, high, Cause.Null);
      model.getSolver().propagate();
      return true;
    } catch (ContradictionException _) {
      model.getSolver().getEngine().flush();
      return false;
    }
  }
}
