package org.farkas.benchmarks.systems;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Nested comparisons of integer inputs from {@code -bound} to {@code bound}. */
@NullMarked
record SyntheticTarget(int inputs, long bound, List<Condition> conditions) {
  /** {@code input[left] OP input[right]}, or {@code input[left] OP constant}. */
  record Condition(int left, Relation relation, int right, long constant) {
    /** The value of {@code right} in a comparison with the constant. */
    static final int CONSTANT = -1;

    Condition negated() {
      return new Condition(left, relation.negated(), right, constant);
    }

    /** The branch distance of Tracey et al. (1998). */
    long distance(long[] values) {
      long gap = values[left] - (right == CONSTANT ? constant : values[right]);
      return switch (relation) {
        case EQUAL -> Math.abs(gap);
        case NOT_EQUAL -> gap == 0 ? 1 : 0;
        case LESS -> Math.max(0, gap + 1);
        case LESS_OR_EQUAL -> Math.max(0, gap);
        case GREATER -> Math.max(0, 1 - gap);
        case GREATER_OR_EQUAL -> Math.max(0, -gap);
      };
    }
  }

  /** The target as a C function of {@code x0}, {@code x1} and so on. */
  String source(String name) {
    StringBuilder text =
        new StringBuilder(
            IntStream.range(0, inputs)
                .mapToObj(i -> "int x" + i)
                .collect(Collectors.joining(", ", "int " + name + "(", ") {\n")));
    // One decision has the chain of the nest, and no other hard target.
    StringJoiner all = new StringJoiner(" && ", "  if (", ")\n");
    for (Condition each : conditions) {
      String right = each.right() == Condition.CONSTANT ? "" + each.constant() : "x" + each.right();
      all.add("x%d %s %s".formatted(each.left(), each.relation().symbol, right));
    }
    return text.append(all).append("    return 1;\n  return 0;\n}\n").toString();
  }
}
