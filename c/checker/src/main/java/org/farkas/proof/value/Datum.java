package org.farkas.proof.value;

import java.util.List;
import org.farkas.expr.Term;

/** A value of the program. */
public sealed interface Datum {
  /** An integer or a float, as bits. */
  record Number(Term term) implements Datum {}

  /**
   * A pointer, or an integer that is one.
   *
   * @param leads where it may lead; wherever its path's condition holds, one of them does
   */
  record Pointer(List<Lead> leads) implements Datum {
    public Pointer {
      leads = List.copyOf(leads);
    }
  }

  /** An aggregate in registers. */
  record Members(List<Datum> members) implements Datum {
    public Members {
      members = List.copyOf(members);
    }
  }

  /**
   * One way a pointer may lead.
   *
   * @param offset in bytes, as wide as a pointer
   */
  record Lead(Term when, Place place, Term offset) {}
}
