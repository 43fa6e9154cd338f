package org.farkas.app.certify;

import java.util.Map;
import java.util.SequencedMap;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/** Answers the queries of a certificate checker that has no solver of its own. */
@NullMarked
public interface CertificateSolver {
  /** As the user is told. */
  String name();

  /**
   * Tries to refute the queries of one certificate.
   *
   * @param queries by names that can be those of files
   * @return for each query that is not refuted, whether it is known to be satisfiable
   */
  Map<String, Boolean> unrefuted(String unit, String id, SequencedMap<String, Term> queries);
}
