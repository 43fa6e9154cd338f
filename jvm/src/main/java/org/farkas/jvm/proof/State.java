package org.farkas.jvm.proof;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;

/** The frame before an instruction, and the condition under which control gets there. */
@NullMarked
final class State {
  final List<Slot> locals;
  final List<Slot> stack;
  private final TermContext terms;
  private Term reached;

  State(TermContext terms, int localCount) {
    this(terms, Collections.nCopies(localCount, Slot.EMPTY), List.of(), terms.bool(true));
  }

  private State(TermContext terms, List<Slot> locals, List<Slot> stack, Term reached) {
    this.terms = terms;
    this.locals = new ArrayList<>(locals);
    this.stack = new ArrayList<>(stack);
    this.reached = reached;
  }

  Term reached() {
    return reached;
  }

  /** Keeps only the runs in which a condition holds. */
  void assume(Term condition) {
    reached = terms.and(reached, condition);
  }

  /** A copy for the runs in which a condition holds. */
  State where(Term condition) {
    return new State(terms, locals, stack, terms.and(reached, condition));
  }

  /** Adds the runs of another state, none of which are among those of this one. */
  State join(State other) {
    for (int i = 0; i < locals.size(); i++) {
      locals.set(i, other.locals.get(i).orElse(terms, other.reached, locals.get(i)));
    }
    for (int i = 0; i < stack.size(); i++) {
      stack.set(i, other.stack.get(i).orElse(terms, other.reached, stack.get(i)));
    }
    reached = terms.or(reached, other.reached);
    return this;
  }

  /** Pushes a value of one or two words. */
  void push(Slot value, int words) {
    for (int i = 0; i < words; i++) {
      stack.add(i == 0 ? value : Slot.EMPTY);
    }
  }

  void push(Term integer) {
    push(Slot.of(integer), integer.widthBits() / Integer.SIZE);
  }

  /** Pops a value of one or two words. */
  Slot pop(int words) {
    Slot value = Slot.EMPTY;
    for (int i = 0; i < words; i++) {
      value = stack.removeLast();
    }
    return value;
  }

  Term popInt() {
    return pop(1).integer();
  }
}
