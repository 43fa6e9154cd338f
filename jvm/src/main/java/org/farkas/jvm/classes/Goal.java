package org.farkas.jvm.classes;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Something in a class that a test can cover.
 *
 * @param site the same number for all branches of one instruction
 * @param text the condition, the operand of the switch, or the kind of exit
 * @param outcome {@code true}, {@code false} or a switch label; empty for an exit
 * @param probes JaCoCo's probes, any one of which covers it
 * @param edges for a branch, the edges whose distances guide the search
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
    /** An exception leaves the method. */
    ESCAPE
  }

  /** Whether its condition compares two constants, as the compiler writes for some patterns. */
  public boolean isConstant() {
    return kind == Kind.JUMP && text.matches("-?\\d+ \\S+ -?\\d+");
  }

  public boolean isBranch() {
    return kind == Kind.JUMP || kind == Kind.CASE;
  }
}
