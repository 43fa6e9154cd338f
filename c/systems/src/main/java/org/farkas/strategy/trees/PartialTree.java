package org.farkas.strategy.trees;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.expr.Term;
import org.farkas.solve.milp.ConditionTree;
import org.jspecify.annotations.NullMarked;

/**
 * Some paths of the execution tree that end at a goal.
 *
 * @param leaves not empty
 */
@NullMarked
record PartialTree(List<Leaf> leaves) {
  PartialTree {
    leaves = List.copyOf(leaves);
  }

  /** The end of a path, with what must hold there besides the path condition. */
  record Leaf(TreeNode node, List<Term> conditions) {}

  /** The tree of the one path to a node. */
  static PartialTree of(TreeNode node) {
    return new PartialTree(List.of(new Leaf(node, List.of())));
  }

  /** The number of nodes on the paths. */
  long nodes() {
    return leaves.stream().flatMap(leaf -> leaf.node().path().stream()).distinct().count();
  }

  /** The disjunction of the path conditions, with each shared prefix factored out. */
  ConditionTree condition() {
    Map<TreeNode, Set<TreeNode>> below = new HashMap<>();
    Map<TreeNode, List<Leaf>> ending = new HashMap<>();
    for (Leaf leaf : leaves) {
      ending.computeIfAbsent(leaf.node(), _ -> new ArrayList<>()).add(leaf);
      TreeNode node = leaf.node();
      while (node.parent != null
          && below.computeIfAbsent(node.parent, _ -> new LinkedHashSet<>()).add(node)) {
        node = node.parent;
      }
    }
    return condition(leaves.getFirst().node().path().getFirst(), below, ending);
  }

  private static ConditionTree condition(
      TreeNode first, Map<TreeNode, Set<TreeNode>> below, Map<TreeNode, List<Leaf>> ending) {
    TreeNode last = first;
    List<Term> conjuncts = new ArrayList<>(first.constraints);
    int length = 1;
    while (!ending.containsKey(last) && below.getOrDefault(last, Set.of()).size() == 1) {
      length += last.branch == null ? 0 : 1;
      last = below.getOrDefault(last, Set.of()).iterator().next();
      conjuncts.addAll(last.constraints);
    }
    List<ConditionTree> alternatives = new ArrayList<>();
    for (Leaf leaf : ending.getOrDefault(last, List.of())) {
      alternatives.add(new ConditionTree(leaf.conditions(), 0, List.of()));
    }
    for (TreeNode child : below.getOrDefault(last, Set.of())) {
      alternatives.add(condition(child, below, ending));
    }
    if (alternatives.size() == 1) {
      conjuncts.addAll(alternatives.removeFirst().conjuncts());
    }
    return new ConditionTree(conjuncts, length, alternatives);
  }
}
