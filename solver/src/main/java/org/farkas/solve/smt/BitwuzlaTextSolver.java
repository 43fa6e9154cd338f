package org.farkas.solve.smt;

import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.WorkLimit;
import org.farkas.solve.TextSolver;
import org.sosy_lab.java_smt.solvers.bitwuzla.api.Bitwuzla;
import org.sosy_lab.java_smt.solvers.bitwuzla.api.Option;
import org.sosy_lab.java_smt.solvers.bitwuzla.api.Options;
import org.sosy_lab.java_smt.solvers.bitwuzla.api.Parser;
import org.sosy_lab.java_smt.solvers.bitwuzla.api.Result;
import org.sosy_lab.java_smt.solvers.bitwuzla.api.TermManager;

/** Bitwuzla on scripts: it reads them itself. */
public final class BitwuzlaTextSolver implements TextSolver {
  private static final long QUERY_NANOS = 2_000_000;

  private final boolean counts;
  private long countedNanos;

  public BitwuzlaTextSolver() {
    this(false);
  }

  /**
   * @param counts whether limits and clock count work instead of time; then it is for one thread
   */
  public BitwuzlaTextSolver(boolean counts) {
    this.counts = counts;
  }

  @Override
  public long nanoTime() {
    return counts ? countedNanos : System.nanoTime();
  }

  @Override
  public Answer check(String smtLib, long timeoutMillis) {
    BitwuzlaSolver.load();
    TermManager terms = new TermManager();
    Options options = new Options();
    options.set(Option.PP_NORMALIZE, 0); // see BitwuzlaSession
    WorkLimit limit =
        counts
            ? Budget.ofMillis(0).ofWork(timeoutMillis).work(timeoutMillis)
            : WorkLimit.ofMillis(timeoutMillis);
    BitwuzlaSession.Deadline deadline = new BitwuzlaSession.Deadline();
    deadline.limit = limit;
    Parser parser = new Parser(terms, options);
    Bitwuzla solver = null;
    try {
      parser.parse(smtLib, true, false);
      solver = parser.bitwuzla();
      solver.configure_terminator(deadline);
      Result result = solver.check_sat();
      if (result == Result.SAT) {
        return Answer.SAT;
      }
      return result == Result.UNSAT ? Answer.UNSAT : Answer.UNKNOWN;
    } catch (RuntimeException e) {
      DebugLog.failure("Bitwuzla failed", e);
      return Answer.UNKNOWN; // the binding turns native exceptions into various Java ones
    } finally {
      countedNanos += QUERY_NANOS + limit.spentNanos();
      // The binding has no finalizers. Each object must be freed before those that it uses.
      BitwuzlaTerms.forgetReferences();
      if (solver != null) {
        solver.close();
      }
      parser.close();
      terms.close();
      options.delete();
      deadline.delete();
    }
  }
}
