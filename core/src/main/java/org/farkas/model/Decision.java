package org.farkas.model;

import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;

/**
 * A decision: a controlling expression, or an outermost Boolean expression with {@code &&} or
 * {@code ||} wherever it stands; and on request what else is marked like one.
 *
 * @param id its number in the file
 * @param function the function whose body holds it
 * @param conditions its conditions' numbers in evaluation order
 * @param constant whether the whole expression is constant; then it is listed, but is no target
 */
public record Decision(
    int id,
    String function,
    Kind kind,
    SourceSpan where,
    String text,
    DecisionTree tree,
    List<Integer> conditions,
    boolean constant,
    Optional<Probe> probe,
    Evaluation evaluation) {

  public Decision with(Evaluation other) {
    return new Decision(id, function, kind, where, text, tree, conditions, constant, probe, other);
  }

  /** Whether the criteria that ask for its kind have targets in it. */
  public boolean hasTargets() {
    return !constant && evaluation != Evaluation.COMPILE_TIME;
  }

  /** Whether criteria about decisions have targets in it. */
  public boolean counts() {
    return hasTargets() && !kind.onRequest();
  }

  /** Where the expression stands. */
  public enum Kind {
    IF,
    WHILE,
    DO,
    FOR,
    CONDITIONAL_OPERATOR,
    EXPRESSION,

    /** A comparison or negation that steers nothing: its value is kept or passed on. */
    VALUE,

    /** A statement: its one condition is true when it begins. */
    STATEMENT,
    /** The entry of a function: its one condition is true when the body begins. */
    ENTRY,
    /** An exceptional exit: its one condition is true when it is taken. */
    EXCEPTION,
    /** A {@link Probe}: the operands of a comparison are at or next to its boundary. */
    BOUNDARY,
    /** A probe: a definition reaches any use. */
    DEFINITION,
    /** A probe: a definition reaches one use. */
    DEF_USE,
    /** A probe: it does so along one path, with at most one iteration of each loop. */
    DU_PATH_1,
    /** The same with two iterations. */
    DU_PATH_2,
    /** The same with three iterations. */
    DU_PATH_3,
    /** A probe: the unit violates its postcondition. */
    POSTCONDITION,
    /** A probe: a {@link Mutant} may behave differently from the program. */
    MUTANT;

    /** The kinds of du-paths, by their number of iterations. */
    public static final List<Kind> DU_PATHS = List.of(DU_PATH_1, DU_PATH_2, DU_PATH_3);

    /** The number of iterations of a du-path; 0 for other kinds. */
    public int iterations() {
      return DU_PATHS.indexOf(this) + 1;
    }

    /** Whether it is a probe of a data-flow criterion. */
    public boolean dataFlow() {
      return this == DEFINITION || this == DEF_USE || iterations() > 0;
    }

    /** Whether the outcome steers control flow by itself. */
    public boolean controlling() {
      return this != EXPRESSION && !onRequest();
    }

    /** Whether it is no decision proper: marked only for the criterion that asks for it. */
    public boolean onRequest() {
      return compareTo(EXPRESSION) > 0;
    }
  }
}
