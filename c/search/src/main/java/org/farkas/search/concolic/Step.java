package org.farkas.search.concolic;

import java.util.List;
import java.util.Optional;
import org.farkas.expr.Term;
import org.farkas.ir.CodePoint;
import org.jspecify.annotations.NullMarked;

/**
 * A point of a run where other inputs could go another way: a condition of the source, or any other
 * fork of the machine, such as a switch, a branch of a library model or a check for undefined
 * behaviour.
 *
 * @param parent index of the step on which it is dynamically control dependent, or {@link #NONE}
 * @param taken what holds on this run
 * @param others the other ways on which the program goes on
 * @param tracePosition number of trace words before it
 */
@NullMarked
public record Step(
    int parent, Term taken, List<Way> others, int tracePosition, Optional<Evaluated> condition) {
  public static final int NONE = -1;

  public Step {
    others = List.copyOf(others);
  }

  /**
   * A way that the run did not take.
   *
   * @param target where the run would go on
   * @param switchCase whether a switch leads there
   */
  public record Way(Term constraint, CodePoint target, boolean switchCase) {}

  /**
   * The value of a condition of the source.
   *
   * @param position of the condition in its decision
   * @param previous index of the step of the condition before it in this evaluation, or {@link
   *     #NONE}
   */
  public record Evaluated(int decision, int position, boolean value, int previous) {}
}
