package org.farkas.app.jvm;

import java.util.HashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.farkas.app.certify.CertificateSolver;
import org.farkas.base.Budget;
import org.farkas.expr.Term;
import org.farkas.solve.Answer;
import org.farkas.solve.sat.Sat4jSolver;
import org.jspecify.annotations.NullMarked;

/**
 * Answers the checker's queries during {@code generate}, which needs no native library for Java.
 * Its limits count work, so a proof does not depend on the machine's load.
 *
 * @param whole tells whether the user has interrupted
 */
@NullMarked
record PlainCertificateSolver(Budget whole) implements CertificateSolver {
  private static final long QUERY_MILLIS = 10_000;

  @Override
  public String name() {
    return "sat4j";
  }

  @Override
  public Map<String, Boolean> unrefuted(
      String unit, String id, SequencedMap<String, Term> queries) {
    Sat4jSolver solver = new Sat4jSolver();
    Map<String, Boolean> unrefuted = new HashMap<>();
    queries.forEach(
        (name, query) -> {
          Answer answer = solver.check(query, whole.ofWork(QUERY_MILLIS).work(QUERY_MILLIS));
          if (!(answer instanceof Answer.Unsat)) {
            unrefuted.put(name, answer instanceof Answer.Sat);
          }
        });
    return unrefuted;
  }
}
