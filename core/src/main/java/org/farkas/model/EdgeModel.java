package org.farkas.model;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What the control-flow graphs of a file's functions say about their edges. */
@NullMarked
public interface EdgeModel {
  /** The model of a source without graphs. */
  EdgeModel NONE = _ -> new Summary(0, Set.of());

  /** Analyses one function. A function without a graph has no edges. */
  Summary of(String function);

  /** The graph of one function, for display. */
  default Optional<ControlFlow> controlFlow(String function) {
    return Optional.empty();
  }

  /**
   * The edges of one function.
   *
   * @param edges how many the entry reaches
   * @param implied the labels that tests cover if they cover all other labels of the function
   */
  record Summary(int edges, Set<EdgeLabel> implied) {
    public Summary {
      implied = Set.copyOf(implied);
    }
  }
}
