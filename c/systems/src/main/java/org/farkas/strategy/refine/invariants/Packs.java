package org.farkas.strategy.refine.invariants;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;

/**
 * Groups variables that some code compares with each other or computes from each other, with the
 * constants and terms that it does that with. Only within such a pack are relations guessed.
 */
final class Packs {
  private final Map<Term, Pack> packs = new HashMap<>();

  /** Variables that belong together, and what they meet. */
  static final class Pack {
    final SequencedSet<Term> variables = new LinkedHashSet<>();
    final SequencedSet<BigInteger> constants = new LinkedHashSet<>();

    /** Whole operands of comparisons, and whole values that are assigned. */
    final SequencedSet<Term> operands = new LinkedHashSet<>();

    boolean signed;
  }

  Pack of(Term variable) {
    Pack pack = packs.computeIfAbsent(variable, _ -> new Pack());
    pack.variables.add(variable);
    return pack;
  }

  /** Two terms are compared, or one gets the other's value. */
  void relate(Term one, Term other, boolean signed) {
    Collection<Term> parts = data(List.of(one, other));
    Optional<Pack> joined =
        parts.stream()
            .filter(part -> part.operator() == Operator.VARIABLE)
            .map(this::of)
            .reduce(this::join);
    joined.ifPresent(
        pack -> {
          pack.signed |= signed;
          pack.operands.addAll(List.of(one, other));
          parts.forEach(part -> constant(part).ifPresent(pack.constants::add));
        });
  }

  /** The parts of terms that their values are made of: no conditions of choices. */
  static Collection<Term> data(List<Term> roots) {
    return Terms.reachable(
        roots,
        term ->
            term.operator() == Operator.ITE
                ? term.operands().subList(1, 3)
                : term.widthBits() == 1 ? List.of() : term.operands());
  }

  private static Optional<BigInteger> constant(Term part) {
    if (part.operator() == Operator.EXTRACT && part.parameter() == 0) {
      return Optional.of(
          BigInteger.ONE.shiftLeft(part.widthBits())); // a remainder by a power of two
    }
    if (!part.isConstant()) {
      return Optional.empty();
    }
    return Optional.of(
        part.widthBits() >= Short.SIZE
            ? Bits.signed(part.bigValue(), part.widthBits())
            : part.bigValue());
  }

  private Pack join(Pack one, Pack other) {
    if (one != other) {
      one.variables.addAll(other.variables);
      one.constants.addAll(other.constants);
      one.operands.addAll(other.operands);
      one.signed |= other.signed;
      other.variables.forEach(variable -> packs.put(variable, one));
    }
    return one;
  }
}
