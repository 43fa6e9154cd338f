package org.farkas.solve.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import com.microsoft.z3.Z3Exception;
import org.farkas.solve.TextSolver;

/** Z3 on scripts: it reads them itself. */
public final class Z3TextSolver implements TextSolver {
  /** How much Z3 counts in about a millisecond of work on a whole script. */
  private static final long STEPS_PER_MILLI = 2_000;

  /** How much longer than its count says a query may take, where work is counted. */
  private static final long PATIENCE = 20;

  private static final long QUERY_NANOS = 2_000_000;

  /** What a look at the clock costs, so that work without queries ends too. */
  private static final long LOOK_NANOS = 20_000;

  private final boolean counts;
  private long countedNanos;

  public Z3TextSolver() {
    this(false);
  }

  /**
   * @param counts whether limits and clock count work instead of time; then it is for one thread
   */
  public Z3TextSolver(boolean counts) {
    this.counts = counts;
  }

  @Override
  public long nanoTime() {
    countedNanos += LOOK_NANOS;
    return counts ? countedNanos : System.nanoTime();
  }

  @Override
  public Answer check(String smtLib, long timeoutMillis) {
    Z3Solver.load();
    try (Context context = new Context()) {
      Solver solver = context.mkSolver(context.mkTactic("default"));
      Params limits = context.mkParams();
      long millis = Math.clamp(timeoutMillis, 1, Integer.MAX_VALUE);
      limits.add("timeout", Math.clamp(counts ? PATIENCE * millis : millis, 1, Integer.MAX_VALUE));
      if (counts) {
        limits.add("rlimit", Math.clamp(STEPS_PER_MILLI * millis, 1, Integer.MAX_VALUE));
      }
      solver.setParameters(limits);
      for (BoolExpr assertion : context.parseSMTLIB2String(smtLib, null, null, null, null)) {
        solver.add(new BoolExpr[] {assertion});
      }
      Status status = solver.check();
      countedNanos +=
          QUERY_NANOS + Z3Session.steps(solver.getStatistics()) * 1_000_000L / STEPS_PER_MILLI;
      return switch (status) {
        case SATISFIABLE -> Answer.SAT;
        case UNSATISFIABLE -> Answer.UNSAT;
        case UNKNOWN -> Answer.UNKNOWN;
      };
    } catch (Z3Exception e) {
      return Answer.UNKNOWN;
    }
  }
}
