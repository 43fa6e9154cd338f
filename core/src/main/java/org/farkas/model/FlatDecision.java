package org.farkas.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A {@link DecisionTree} as arrays in post-order (children stand before their parents, the root
 * last), so that a walk is a loop: a user's expression may be nested deeper than any call stack.
 */
public final class FlatDecision {
  private final DecisionTree[] nodes;
  private final int[] left;
  private final int[] right;

  private FlatDecision(DecisionTree[] nodes) {
    this.nodes = nodes;
    left = new int[nodes.length];
    right = new int[nodes.length];
    Deque<Integer> operands = new ArrayDeque<>();
    for (int i = 0; i < nodes.length; i++) {
      int count = operandsOf(nodes[i]).size();
      right[i] = count > 1 ? operands.pop() : -1;
      left[i] = count > 0 ? operands.pop() : -1;
      operands.push(i);
    }
  }

  /** Flattens a tree. */
  public static FlatDecision of(DecisionTree root) {
    Deque<DecisionTree> postOrder = new ArrayDeque<>();
    Deque<DecisionTree> pending = new ArrayDeque<>(List.of(root));
    while (!pending.isEmpty()) {
      postOrder.addFirst(pending.pop());
      operandsOf(postOrder.getFirst()).forEach(pending::push);
    }
    return new FlatDecision(postOrder.toArray(DecisionTree[]::new));
  }

  private static List<DecisionTree> operandsOf(DecisionTree node) {
    return switch (node) {
      case DecisionTree.Leaf _ -> List.of();
      case DecisionTree.Not not -> List.of(not.operand());
      case DecisionTree.And and -> List.of(and.left(), and.right());
      case DecisionTree.Or or -> List.of(or.left(), or.right());
    };
  }

  public int size() {
    return nodes.length;
  }

  public int root() {
    return nodes.length - 1;
  }

  public DecisionTree node(int index) {
    return nodes[index];
  }

  /** Index of the left or only operand; -1 for a leaf. */
  public int left(int index) {
    return left[index];
  }

  /** Index of the right operand; -1 for a leaf and for a negation. */
  public int right(int index) {
    return right[index];
  }
}
