package org.farkas.solve.milp;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/**
 * Turns a condition tree into an integer program. Each alternative has a 0-1 switch z, and a row
 * {@code sum <= 0} of the alternative becomes {@code sum <= M (1 - z)}, where M is the largest
 * value that the sum has within the bounds of its variables.
 */
@NullMarked
final class BigMEncoder {
  /** In the objective, one branch on the path costs as much as an input of this size. */
  private static final long BRANCH_WEIGHT = 1 << 16;

  private static final long LEFT_OUT_WEIGHT = 64 * BRANCH_WEIGHT;
  private static final Linear ALWAYS = Linear.of(1);

  private final Lineariser lineariser;
  private final boolean relaxed;
  private final List<Linear> rows = new ArrayList<>();
  private final List<Linear> costs = new ArrayList<>();
  private final Map<Formula, Linear> switches = new HashMap<>();
  private final Deque<Guarded> pending = new ArrayDeque<>();
  private final Set<Guarded> seen = new HashSet<>();

  /** A formula that must hold if a switch is 1. */
  private record Guarded(Linear on, Formula formula) {}

  private BigMEncoder(Lineariser lineariser, boolean relaxed) {
    this.relaxed = relaxed;
    this.lineariser = lineariser;
  }

  /**
   * The program of a tree. Its objective prefers short paths, and then small inputs.
   *
   * @param relaxed whether non-linear conjuncts are left out; paths with few of them are preferred
   */
  static IntegerProgram encode(ConditionTree tree, Lineariser lineariser, boolean relaxed) {
    BigMEncoder encoder = new BigMEncoder(lineariser, relaxed);
    encoder.add(tree, ALWAYS);
    while (!encoder.pending.isEmpty()) {
      encoder.write(encoder.pending.remove());
    }
    new IntegerProgram(encoder.rows, Linear.ZERO)
        .variables().stream()
            .filter(variable -> variable.input().isPresent())
            .forEach(encoder::preferSmall);
    return new IntegerProgram(encoder.rows, Linear.sum(encoder.costs));
  }

  private void add(ConditionTree tree, Linear on) {
    List<Formula> parts = new ArrayList<>();
    for (Term conjunct : tree.conjuncts()) {
      Formula formula = lineariser.formula(conjunct);
      if (relaxed && lineariser.isNonLinear(conjunct)) {
        costs.add(on.times(LEFT_OUT_WEIGHT));
      } else {
        parts.add(formula);
      }
    }
    Formula own = Formula.all(parts.toArray(Formula[]::new));
    require(on, own);
    if (own == Formula.FALSE || tree.alternatives().isEmpty()) {
      return;
    }
    List<Linear> taken = new ArrayList<>();
    for (ConditionTree alternative : tree.alternatives()) {
      Linear chosen = Linear.of(Variable.binary());
      taken.add(chosen);
      costs.add(chosen.times(BRANCH_WEIGHT * alternative.length()));
      add(alternative, chosen);
    }
    rows.add(on.minus(Linear.sum(taken)));
    rows.add(Linear.sum(taken).minus(on));
  }

  private void require(Linear on, Formula formula) {
    Guarded guarded = new Guarded(on, formula);
    if (seen.add(guarded)) {
      pending.add(guarded);
    }
  }

  private void write(Guarded guarded) {
    Linear on = guarded.on();
    switch (guarded.formula()) {
      case Formula.NotPositive row ->
          rows.add(row.sum.minus(ALWAYS.minus(on).times(row.sum.max())));
      case Formula.All all -> all.parts.forEach(part -> require(on, part));
      case Formula.Any any ->
          rows.add(on.minus(Linear.sum(any.parts.stream().map(this::switchOf).toList())));
    }
  }

  /** A formula that several disjunctions share is written once. */
  private Linear switchOf(Formula formula) {
    Linear on = switches.computeIfAbsent(formula, _ -> Linear.of(Variable.binary()));
    require(on, formula);
    return on;
  }

  private void preferSmall(Variable input) {
    Linear size =
        Linear.of(Variable.auxiliary(BigInteger.ZERO, input.high().max(input.low().abs())));
    rows.add(Linear.of(input).minus(size));
    rows.add(Linear.of(input).times(-1).minus(size));
    costs.add(size);
  }
}
