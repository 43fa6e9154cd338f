package org.farkas.proof.query;

import java.util.List;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/**
 * A solver query that was refuted.
 *
 * @param name of a file that may hold it
 * @param terms that can't all be true
 * @param smtLib the same as a script, which the solver was given
 */
@NullMarked
public record Query(String name, List<Term> terms, String smtLib) {
  /** The same with something before its name. */
  public Query named(String prefix) {
    return new Query(prefix + name, terms, smtLib);
  }
}
