package org.farkas.jvm.classes;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Something in a class that a test can cover.
 *
 * @param site the same number for all branches of one instruction
 * @param text the condition, the operand of the switch, the kind of exit, or the operations
 * @param outcome {@code true}, {@code false} or a switch label; the cause of a fault; else empty
 * @param probes JaCoCo's probes, any one of which covers it
 * @param edges for a branch or an exception, the edges whose distances guide the search
 * @param guards the edges on which it is control dependent
 * @param inHandler whether only an exception leads to it
 */
@NullMarked
public record Goal(
    Kind kind,
    MethodFacts method,
    int site,
    int line,
    String text,
    String outcome,
    BitSet probes,
    List<Integer> edges,
    List<Integer> guards,
    boolean inHandler) {

  /** Branches are always targets, exceptional exits on request; returns only improve the suite. */
  public enum Kind {
    JUMP,
    CASE,
    RETURN,
    THROW,
    /** An operation of a branch raises an exception. */
    ESCAPE,
    /** One operation fails for one cause; it is no target, but guides the search. */
    FAULT
  }

  /** Whether its condition compares two constants, as the compiler writes for some patterns. */
  public boolean isConstant() {
    return kind == Kind.JUMP && text.matches("-?\\d+ \\S+ -?\\d+");
  }

  /** Whether an exception on any of its edges covers it. */
  public boolean isFailure() {
    return kind == Kind.ESCAPE || kind == Kind.FAULT;
  }

  public boolean isBranch() {
    return kind == Kind.JUMP || kind == Kind.CASE;
  }
}
