package org.farkas.model;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The control-flow graph of one function, for display. Node {@link #START} is the entry and node
 * {@link #STOP} the exit.
 */
@NullMarked
public record ControlFlow(List<Node> nodes, List<Edge> edges) {
  public static final int START = 0;
  public static final int STOP = 1;

  /**
   * A statement, a condition or an instruction.
   *
   * @param line 0 if it is unknown, or if the node only joins paths
   * @param text empty if the front end does not know the source text
   */
  public record Node(int line, String text) {
    public static final Node UNNAMED = new Node(0, "");
  }

  /**
   * A transfer of control.
   *
   * @param label empty if traces do not show the edge
   * @param exceptional whether it goes from the start of a protected region to its handler
   */
  public record Edge(int from, int to, Optional<EdgeLabel> label, boolean exceptional) {}
}
