package org.farkas.solve.sat;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.expr.eval.Assignment;
import org.farkas.solve.Answer;
import org.jspecify.annotations.NullMarked;
import org.sat4j.core.VecInt;
import org.sat4j.minisat.SolverFactory;
import org.sat4j.specs.ContradictionException;
import org.sat4j.specs.ISolver;
import org.sat4j.specs.TimeoutException;

/**
 * Decides bit-vector queries without a native library. It keeps its clauses between queries, so all
 * terms must be from one context. Not thread-safe.
 */
@NullMarked
public final class Sat4jSolver {
  /** Adding clauses cannot be interrupted, so their number is limited. */
  private static final int MAX_GATES = 100_000;

  /** The conflicts between two looks at the time. */
  private static final int CONFLICTS_PER_ROUND = 500;

  private static final long CLAUSE_NANOS = 1_500;
  private static final long PROPAGATION_NANOS = 200;

  private final Circuit circuit = new Circuit();
  private final BitBlaster blaster = new BitBlaster(circuit);
  private final ISolver solver = SolverFactory.newDefault();
  private final Clauses clauses = new Clauses(circuit, this::add);
  private long chargedNanos;

  public Sat4jSolver() {
    solver.setTimeoutOnConflicts(CONFLICTS_PER_ROUND);
  }

  private void add(int... literals) {
    try {
      solver.addClause(new VecInt(literals));
    } catch (ContradictionException e) {
      throw new IllegalStateException("the definitions of gates are always satisfiable", e);
    }
  }

  /** Whether a Boolean term can be true. */
  public Answer check(Term query, WorkLimit limit) {
    Optional<int[]> word;
    try {
      word = blaster.word(query, limit);
    } catch (BitBlaster.NoCircuitException e) {
      return new Answer.Unknown(Answer.Reason.UNSUPPORTED, String.valueOf(e.getMessage()));
    }
    if (word.isPresent() && word.get()[0] == Circuit.FALSE) {
      return new Answer.Unsat(List.of(query));
    }
    if (word.isPresent() && circuit.nodesBelow(word.get()) > MAX_GATES) {
      return new Answer.Unknown(Answer.Reason.UNSUPPORTED, "the circuit is too large");
    }
    return word.flatMap(each -> isSatisfiable(clauses.literal(each[0]), limit))
        .<Answer>map(sat -> sat ? new Answer.Sat(model(query)) : new Answer.Unsat(List.of(query)))
        .orElseGet(() -> new Answer.Unknown(Answer.Reason.TIMEOUT, ""));
  }

  private Optional<Boolean> isSatisfiable(int literal, WorkLimit limit) {
    while (!limit.passed()) {
      try {
        return Optional.of(solver.isSatisfiable(new VecInt(new int[] {literal})));
      } catch (TimeoutException _) {
        // The next round keeps the learned clauses.
      } finally {
        charge(limit);
      }
    }
    return Optional.empty();
  }

  private void charge(WorkLimit limit) {
    long nanos =
        CLAUSE_NANOS * solver.nConstraints()
            + PROPAGATION_NANOS * solver.getStat().getOrDefault("propagations", 0).longValue();
    limit.spend(Math.max(0, nanos - chargedNanos));
    chargedNanos = nanos;
  }

  private Assignment model(Term query) {
    BitSet trueVariables = new BitSet();
    for (int literal : solver.model()) {
      trueVariables.set(Math.abs(literal), literal > 0);
    }
    Map<Term, BigInteger> values = new HashMap<>();
    for (Term variable : Terms.variables(query)) {
      int[] bits = blaster.variable(variable).orElseThrow();
      BigInteger value = BigInteger.ZERO;
      for (int i = 0; i < bits.length; i++) {
        value = trueVariables.get(clauses.known(bits[i])) ? value.setBit(i) : value;
      }
      values.put(variable, value);
    }
    return new Assignment(values, Map.of());
  }
}
