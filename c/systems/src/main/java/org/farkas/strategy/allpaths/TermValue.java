package org.farkas.strategy.allpaths;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;

/** The value of a term for many inputs, one after the other: only what it hangs on is computed. */
final class TermValue {
  private static final int MAX_DEPTH = 1_500;

  private static final int CONSTANT = -1;
  private static final int SEVERAL = -2;

  private final TermNetwork network;
  private final int root;

  /** By node: the column of the only input that it depends on, or one of the two marks above. */
  private final int[] columns;

  /** By node that depends on one input: its values so far, by that input. */
  private final long[][] tables;

  /** By such a node: the set of the inputs for which its table has a value. */
  private final long[] tabulated;

  /** By node: for a read whose index depends on one input, the column of that; else negative. */
  private final int[] indexColumns;

  /** By such a read and by that input: the node that it reads plus 1, or 0 if not known yet. */
  private final int[][] elements;

  private final long[] values;

  /** By node, the run that computed its value. */
  private final int[] computed;

  private int run;
  private byte[] inputs;
  private int offset;

  private TermValue(TermNetwork network, int root, int[] columns) {
    this.network = network;
    this.root = root;
    this.columns = columns;
    this.tables = new long[network.size()][];
    this.tabulated = new long[network.size()];
    this.indexColumns = new int[network.size()];
    this.elements = new int[network.size()][];
    for (int node = 0; node < network.size(); node++) {
      indexColumns[node] = network.isRead(node) ? columns[network.operands(node)[0]] : SEVERAL;
      elements[node] = indexColumns[node] >= 0 ? new int[Long.SIZE] : null;
    }
    this.values = new long[network.size()];
    this.computed = new int[network.size()];
  }

  /**
   * A term's value by the inputs; empty if it hangs on others, or is nested too deeply.
   *
   * @param columns where the inputs stand in a row; their values are below 64
   */
  static Optional<TermValue> of(Term root, Map<Term, Integer> columns) {
    return TermNetwork.of(List.of(root)).flatMap(network -> of(network, root, columns));
  }

  private static Optional<TermValue> of(
      TermNetwork network, Term root, Map<Term, Integer> columns) {
    int[] columnOf = new int[network.size()];
    Arrays.fill(columnOf, CONSTANT);
    int[] depth = new int[network.size()];
    for (int node = 0; node < network.size(); node++) {
      if (network.operator(node) == Operator.VARIABLE) {
        Integer column = columns.get(network.term(node));
        if (column == null) {
          return Optional.empty();
        }
        columnOf[node] = column;
      }
      for (int operand : network.operands(node)) {
        depth[node] = Math.max(depth[node], depth[operand] + 1);
        if (columnOf[operand] != CONSTANT && columnOf[operand] != columnOf[node]) {
          columnOf[node] = columnOf[node] == CONSTANT ? columnOf[operand] : SEVERAL;
        }
      }
      if (depth[node] > MAX_DEPTH) {
        return Optional.empty();
      }
    }
    return Optional.of(new TermValue(network, network.number(root), columnOf));
  }

  /** Whether it is true for the inputs that stand there. */
  boolean holds(byte[] rows, int from) {
    inputs = rows;
    offset = from;
    run++;
    return value(root) != 0;
  }

  private long value(int node) {
    int column = columns[node];
    if (column >= 0) {
      int input = inputs[offset + column];
      return (tabulated[node] >>> input & 1) != 0 ? tables[node][input] : tabulate(node, input);
    }
    if (computed[node] != run) {
      values[node] = compute(node);
      computed[node] = run;
    }
    return values[node];
  }

  private long tabulate(int node, int input) {
    if (tables[node] == null) {
      tables[node] = new long[Long.SIZE];
    }
    tables[node][input] = network.operator(node) == Operator.VARIABLE ? input : compute(node);
    tabulated[node] |= 1L << input;
    return tables[node][input];
  }

  /**
   * An array that is permuted again and again gives a long chain of reads; this is the hot loop.
   */
  private int endOfReads(int first) {
    int[] columnOf = indexColumns;
    int[][] known = elements;
    byte[] row = inputs;
    int start = offset;
    int node = first;
    for (int column = columnOf[node]; column >= 0; column = columnOf[node]) {
      int input = row[start + column];
      int next = known[node][input];
      if (next == 0) {
        next = network.element(node, value(network.operands(node)[0])) + 1;
        known[node][input] = next;
      }
      node = next - 1;
    }
    return node;
  }

  private long compute(int node) {
    if (indexColumns[node] >= 0) {
      return value(endOfReads(node));
    }
    int[] operands = network.operands(node);
    if (network.isRead(node)) {
      return value(network.element(node, value(operands[0])));
    }
    return switch (network.operator(node)) {
      case CONSTANT -> network.low(node);
      case ITE -> value(operands[0]) != 0 ? value(operands[1]) : value(operands[2]);
      default ->
          network.compute(node, value(operands[0]), operands.length > 1 ? value(operands[1]) : 0);
    };
  }
}
