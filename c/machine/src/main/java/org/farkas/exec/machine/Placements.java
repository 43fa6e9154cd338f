package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.farkas.base.Budget;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.PointerNumbers;
import org.farkas.exec.memory.Addresses;
import org.farkas.expr.Operator;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;
import org.farkas.solve.sat.CadicalSolver;
import org.farkas.source.language.Language.Trait;

/**
 * Ends a run on given inputs where the address of an object decides how it goes on, because a test
 * with these inputs could then behave differently each time. {@code (uintptr_t) p % 4 == 0} is the
 * same wherever an aligned object lies, {@code (uintptr_t) p % 4096 == 0} is not. A run goes on
 * only if the solver shows that all placements of the objects agree.
 */
final class Placements {
  /** Counted work, so that the answer does not depend on the load. */
  private static final long QUERY_MILLIS = 100;

  private static final long NO_DEADLINE_MILLIS = 3_600_000;
  private static final int MAX_REMEMBERED = 10_000;

  private final Execution x;
  private final Map<List<Term>, Boolean> impossible = new HashMap<>();
  private final Map<String, Boolean> alignedByUnit = new HashMap<>();

  Placements(Execution x) {
    this.x = x;
  }

  /** Ends a run on given inputs if the value of a term depends on an address. */
  void requireIndependent(Term term) {
    if (!term.tainted() || !x.concrete()) {
      return;
    }
    Taint taint = x.taints.of(term);
    if (taint.addresses()) {
      taint.suggestValues(x.state);
      if (!alwaysHolds(x.terms.eq(term, value(term)), taint.addressVariables())) {
        throw Interruption.end(new PathEnd.Approximate(PathEnd.Approximate.ADDRESS, x.where()));
      }
    }
  }

  /**
   * The same for the offset or the length of an access. A search gets a path of its own for the
   * inputs with which no address is part of the term.
   */
  void access(Term term) {
    if (term.tainted() && !x.manyPaths() && x.taints.of(term).addresses()) {
      if (x.concrete()) {
        requireIndependent(term);
      } else {
        x.decisions.ask(x.exactness.of(term));
      }
    }
  }

  private boolean alwaysHolds(Term condition, List<Term> addresses) {
    Term residue = withoutCoincidences(ofAddressesAlone(condition));
    if (residue.isConstant()) {
      return residue.isTrue();
    }
    boolean aligned = inputsAreAligned();
    List<Term> constraints = new ArrayList<>();
    addresses.forEach(each -> constraints.add(x.addresses.possible(each, aligned)));
    constraints.add(x.terms.not(residue));
    if (impossible.size() > MAX_REMEMBERED) {
      impossible.clear();
    }
    return impossible.computeIfAbsent(constraints, Placements::unsatisfiable);
  }

  private static boolean unsatisfiable(List<Term> constraints) {
    Budget counted = Budget.ofMillis(NO_DEADLINE_MILLIS).ofWork(NO_DEADLINE_MILLIS);
    try (Solver solver = new CadicalSolver()) {
      return solver.check(new Query(constraints, counted.work(QUERY_MILLIS)))
          instanceof Answer.Unsat;
    }
  }

  /** Suites of C align their objects for every type, if the unit converts pointers to integers. */
  private boolean inputsAreAligned() {
    return alignedByUnit.computeIfAbsent(
        x.state.inputState().layout().function(),
        unit ->
            x.program.source().language().has(Trait.ALIGNED_INPUTS)
                && PointerNumbers.areMadeBy(
                    x.program.module(),
                    CallGraph.of(x.program.module()).reachableFrom(List.of(unit))));
  }

  /** The condition with all that is no address replaced by its value: most of it, as a rule. */
  private Term ofAddressesAlone(Term condition) {
    return new Rewriting(
            x.terms,
            variable -> Addresses.isAddress(variable) ? variable : value(variable),
            part ->
                part.tainted() || part.isConstant() || part.widthBits() == Term.ARRAY
                    ? Optional.empty()
                    : Optional.of(value(part)))
        .of(condition);
  }

  /** No object lies at exactly the number that its pointer is compared with, such as a sentinel. */
  private Term withoutCoincidences(Term condition) {
    return new Rewriting(
            x.terms,
            UnaryOperator.identity(),
            part ->
                part.operator() == Operator.EQ && isWholeAddressWithConstant(part)
                    ? Optional.of(x.terms.bool(false))
                    : Optional.empty())
        .of(condition);
  }

  /** Whether one of two operands is a constant, and the other has all bits of one address. */
  private static boolean isWholeAddressWithConstant(Term term) {
    Term other = term.operand(term.operand(0).isConstant() ? 1 : 0);
    return term.operands().stream().anyMatch(Term::isConstant)
        && switch (other.operator()) {
          case VARIABLE -> Addresses.isAddress(other);
          case ADD, SUB, XOR, CONCAT -> isWholeAddressWithConstant(other);
          default -> false;
        };
  }

  private Term value(Term term) {
    return x.terms.constant(term.widthBits(), x.state.evaluator().value(term));
  }
}
