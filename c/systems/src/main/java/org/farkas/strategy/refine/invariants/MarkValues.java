package org.farkas.strategy.refine.invariants;

import java.util.HashMap;
import java.util.Map;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;

/**
 * The marks of conditions at the end of some paths. A mark is read only where its decision ends, so
 * its value is computed on request: to merge all marks at each join would take quadratic time.
 */
@NullMarked
sealed interface MarkValues {
  /** The value of a mark. */
  default Term of(Term mark) {
    MarkValues at = this;
    while (at instanceof Assigned step && !step.values.containsKey(mark)) {
      at = step.before;
    }
    return switch (at) {
      case Unchanged _ -> mark;
      case Assigned step -> step.values.getOrDefault(mark, mark);
      case Joined join -> join.merged(mark);
    };
  }

  /** These after some assignments. */
  default MarkValues with(Map<Term, Term> values) {
    return values.isEmpty() ? this : new Assigned(this, values);
  }

  /** These where a guard holds, else the others. */
  default MarkValues or(TermContext terms, Term guard, MarkValues others) {
    return this == others ? this : new Joined(terms, guard, this, others);
  }

  /** Each mark has the value that it had at the start. */
  final class Unchanged implements MarkValues {}

  /** See {@link #with}. */
  final class Assigned implements MarkValues {
    private final MarkValues before;
    private final Map<Term, Term> values;

    private Assigned(MarkValues before, Map<Term, Term> values) {
      this.before = before;
      this.values = values;
    }
  }

  /** See {@link #or}. */
  final class Joined implements MarkValues {
    private final TermContext terms;
    private final Term guard;
    private final MarkValues one;
    private final MarkValues others;
    private final Map<Term, Term> known = new HashMap<>();

    private Joined(TermContext terms, Term guard, MarkValues one, MarkValues others) {
      this.terms = terms;
      this.guard = guard;
      this.one = one;
      this.others = others;
    }

    private Term merged(Term mark) {
      return known.computeIfAbsent(mark, _ -> terms.ite(guard, one.of(mark), others.of(mark)));
    }
  }
}
