package org.farkas.solve.chain;

import org.farkas.solve.Solver;
import org.jspecify.annotations.NullMarked;

/** A solver of the chain that passes on the queries which it does not answer itself. */
@NullMarked
abstract class ChainLayer implements Solver {
  /** The rest of the chain, which is closed with this layer. */
  final Solver inner;

  ChainLayer(Solver inner) {
    this.inner = inner;
  }

  @Override
  public final void close() {
    inner.close();
  }
}
