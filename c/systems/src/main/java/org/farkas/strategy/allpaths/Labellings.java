package org.farkas.strategy.allpaths;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.solve.Answer;

/**
 * All inputs that a precondition allows, written down once, where they are not too many: a relation
 * given by its extension. Each condition of a path partitions the rows that reach it, so a row is
 * evaluated once for each condition of its own path, and the other outcome costs nothing.
 */
final class Labellings {
  private static final int MAX_BYTES = 48 << 20;
  private static final int MAX_ROWS = 4_000_000;
  private static final int MAX_LABELS = 4_000_000;
  private static final int MAX_COMPILED = 1_000;

  /** Labels that are only checked against pairs are so much cheaper. */
  private static final int PAIR_LABELS_PER_LABEL = 10;

  /** Of the rows that are made from pairs, one in so many is checked. */
  private static final int SAMPLE_PERIOD = 499;

  private static final int MAX_SURPLUS_OF_INVALID_SAMPLES = 16;

  private final List<Term> variables;
  private final Map<Term, Integer> columns;

  /** Row by row, one value for each variable. A few rows may violate the precondition. */
  private final byte[] rows;

  private final TermValue precondition;

  /** Where the rows start; those of a {@link Part} stand together. */
  private final int[] order;

  private final int[] rejected;
  private final Part all;
  private final Map<Term, Optional<TermValue>> compiled = new HashMap<>();

  /** The rows that follow a path prefix, and how the next condition divides them. */
  private static final class Part {
    final int from;
    final int to;
    Term condition;
    Part whenTrue;
    Part whenFalse;

    Part(int from, int to) {
      this.from = from;
      this.to = to;
    }

    /** The rows that satisfy a constraint; null unless it is an outcome of the condition. */
    Part known(Term constraint) {
      if (condition == null || constraint == condition) {
        return whenTrue;
      }
      return negates(constraint, condition) || negates(condition, constraint) ? whenFalse : null;
    }

    void forgetCondition() {
      condition = null;
      whenTrue = null;
      whenFalse = null;
    }
  }

  private Labellings(Listing listing) {
    this.variables = listing.variables;
    this.columns = listing.columns;
    this.precondition = listing.precondition;
    this.rows = listing.rows;
    this.order = new int[listing.size / variables.size()];
    Arrays.setAll(order, row -> row * variables.size());
    this.rejected = new int[order.length];
    this.all = new Part(0, order.length);
  }

  private static boolean negates(Term one, Term other) {
    return switch (one.operator()) {
      case NOT -> one.operand(0) == other;
      case ULT -> other.operator() == Operator.ULE && swapped(one, other);
      case SLT -> other.operator() == Operator.SLE && swapped(one, other);
      default -> false;
    };
  }

  private static boolean swapped(Term one, Term other) {
    return one.operand(0) == other.operand(1) && one.operand(1) == other.operand(0);
  }

  /** The inputs that satisfy a condition; empty if they are too many, or can't be listed. */
  static Optional<Labellings> of(Term base, WorkLimit limit) {
    return TermNetwork.of(List.of(base))
        .filter(network -> network.assign(network.number(base), 1))
        .flatMap(network -> new Listing(network, limit).all(base));
  }

  /**
   * Writes down all solutions of a network. It first tries the rows in which every two values fit
   * together, which is much quicker than to propagate each label, and exact for a permutation.
   */
  private static final class Listing {
    private final TermNetwork network;
    private final WorkLimit limit;
    private final List<Term> variables;
    private final Map<Term, Integer> columns = new HashMap<>();
    private final int[] nodes;
    private final byte[] row;
    private TermValue precondition;
    private byte[] rows = new byte[1 << 12];
    private int size;
    private int labels;
    private int surplusOfInvalid;

    /** By column and value: the values that remain for each column. */
    private long[][][] remaining;

    Listing(TermNetwork network, WorkLimit limit) {
      this.network = network;
      this.limit = limit;
      this.nodes =
          IntStream.range(0, network.size())
              .filter(node -> network.operator(node) == Operator.VARIABLE)
              .toArray();
      this.variables = Arrays.stream(nodes).mapToObj(network::term).toList();
      variables.forEach(variable -> columns.put(variable, columns.size()));
      this.row = new byte[nodes.length];
    }

    Optional<Labellings> all(Term base) {
      precondition = TermValue.of(base, columns).orElse(null);
      if (precondition == null
          || nodes.length == 0
          || !Arrays.stream(nodes).allMatch(network::small)
          || !probePairs()) {
        return Optional.empty();
      }
      long[][] domains = new long[nodes.length + 1][nodes.length];
      domains[0] = domains();
      if (!listByPairs(0, domains)) {
        size = 0;
        labels = 0;
        if (!list(0)) {
          return Optional.empty();
        }
      }
      return Optional.of(new Labellings(this));
    }

    private long[] domains() {
      return Arrays.stream(nodes).mapToLong(network::set).toArray();
    }

    private boolean probePairs() {
      remaining = new long[nodes.length][Long.SIZE][];
      for (int column = 0; column < nodes.length; column++) {
        for (long value : network.values(nodes[column])) {
          int mark = network.mark();
          remaining[column][(int) value] = network.assign(nodes[column], value) ? domains() : null;
          network.undo(mark);
        }
        if (limit.passed()) {
          return false;
        }
      }
      return true;
    }

    private boolean listByPairs(int column, long[][] domains) {
      if (column == nodes.length) {
        if (size / row.length % SAMPLE_PERIOD == 0) {
          boolean valid = precondition.holds(row, 0);
          surplusOfInvalid = Math.max(0, surplusOfInvalid + (valid ? -1 : 1));
        }
        return surplusOfInvalid <= MAX_SURPLUS_OF_INVALID_SAMPLES && add();
      }
      long[] before = domains[column];
      long[] after = domains[column + 1];
      for (long rest = before[column]; rest != 0; rest &= rest - 1) {
        row[column] = (byte) Long.numberOfTrailingZeros(rest);
        long[] allowed = remaining[column][row[column]];
        boolean possible = allowed != null;
        for (int later = column + 1; possible && later < nodes.length; later++) {
          after[later] = before[later] & allowed[later];
          possible = after[later] != 0;
        }
        if (!mayLabel(PAIR_LABELS_PER_LABEL) || (possible && !listByPairs(column + 1, domains))) {
          return false;
        }
      }
      return true;
    }

    private boolean list(int column) {
      if (column == nodes.length) {
        return add();
      }
      for (long value : network.values(nodes[column])) {
        row[column] = (byte) value;
        int mark = network.mark();
        boolean listed = mayLabel(1) && (!network.assign(nodes[column], value) || list(column + 1));
        network.undo(mark);
        if (!listed) {
          return false;
        }
      }
      return true;
    }

    private boolean mayLabel(int cheaper) {
      return ++labels <= cheaper * MAX_LABELS && (labels % (256 * cheaper) != 0 || !limit.passed());
    }

    private boolean add() {
      if (size / row.length >= MAX_ROWS || size + row.length > MAX_BYTES) {
        return false;
      }
      if (size + row.length > rows.length) {
        rows = Arrays.copyOf(rows, Math.min(MAX_BYTES, 2 * rows.length + row.length));
      }
      System.arraycopy(row, 0, rows, size, row.length);
      size += row.length;
      return true;
    }
  }

  /**
   * A row that satisfies all constraints, as a model; empty if they can't be read, or if time runs
   * out. The first one is the condition that the rows were made from.
   */
  Optional<Answer> answer(List<Term> constraints, WorkLimit limit) {
    Part part = all;
    Optional<TermValue> last = Optional.empty();
    for (int i = 1; i < constraints.size() && part.from < part.to; i++) {
      Term constraint = constraints.get(i);
      boolean inPrefix = i < constraints.size() - 1;
      if (part.known(constraint) == null) {
        Optional<TermValue> value = value(constraint);
        if (value.isEmpty() || limit.passed()) {
          return Optional.empty();
        }
        if (!inPrefix && part.condition != null) {
          last = value; // the path's own condition is still needed
          break;
        }
        divide(part, constraint, value.get());
      }
      Part next = part.known(constraint);
      if (inPrefix) { // the enumeration is depth first, so it is done with the other outcome
        (next == part.whenTrue ? part.whenFalse : part.whenTrue).forgetCondition();
      }
      part = next;
    }
    for (int i = part.from; i < part.to; i++) {
      int start = order[i];
      if ((last.isEmpty() || last.get().holds(rows, start)) && precondition.holds(rows, start)) {
        return Optional.of(new Answer.Sat(model(start)));
      }
    }
    return Optional.of(new Answer.Unsat(constraints));
  }

  private Optional<TermValue> value(Term constraint) {
    if (compiled.size() > MAX_COMPILED) {
      compiled.clear();
    }
    return compiled.computeIfAbsent(constraint, _ -> TermValue.of(constraint, columns));
  }

  private void divide(Part part, Term condition, TermValue value) {
    int middle = part.from;
    int others = 0;
    for (int i = part.from; i < part.to; i++) {
      int start = order[i];
      if (value.holds(rows, start)) {
        order[middle++] = start;
      } else {
        rejected[others++] = start;
      }
    }
    System.arraycopy(rejected, 0, order, middle, others);
    part.condition = condition;
    part.whenTrue = new Part(part.from, middle);
    part.whenFalse = new Part(middle, part.to);
  }

  private Assignment model(int start) {
    Map<Term, BigInteger> model = new LinkedHashMap<>();
    for (int i = 0; i < variables.size(); i++) {
      model.put(variables.get(i), BigInteger.valueOf(rows[start + i]));
    }
    return new Assignment(model, Map.of());
  }
}
