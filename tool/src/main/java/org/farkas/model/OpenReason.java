package org.farkas.model;

/**
 * Why a target is neither covered nor known to be infeasible. Code decides by the record and its
 * components; {@link #text} is only for display.
 */
public sealed interface OpenReason {
  /** One sentence for the user; may be empty. */
  String text();

  /** The category that results and summaries show. */
  default Kind kind() {
    return switch (this) {
      case OutOfBudget _ -> Kind.BUDGET;
      case InputBound _, LoopBound _, RecursionBound _, EndlessRun _, OtherBound _ -> Kind.BOUND;
      case SolverUnknown _ -> Kind.SOLVER_UNKNOWN;
      case Unsupported _ -> Kind.UNSUPPORTED;
      case NativeMismatch _ -> Kind.REPLAY_MISMATCH;
      case UndefinedBehaviour _ -> Kind.UNDEFINED_BEHAVIOUR;
      case Approximation _ -> Kind.APPROXIMATION;
      case NotTried _ -> Kind.NOT_TRIED;
      case Reworded reworded -> reworded.cause().kind();
    };
  }

  /** The same reason with another sentence for the user. */
  default OpenReason withText(String other) {
    return new Reworded(this instanceof Reworded reworded ? reworded.cause() : this, other);
  }

  /** The budget ended while there was something left to try. */
  record OutOfBudget(String text) implements OpenReason {}

  /** An assumption about the inputs blocks it: a capacity, a depth, no aliasing. */
  record InputBound(Assumption assumption) implements OpenReason {
    @Override
    public String text() {
      return assumption.toString();
    }
  }

  /** A loop was unrolled only this often. */
  record LoopBound(int iterations) implements OpenReason {
    @Override
    public String text() {
      return "a loop was explored for " + iterations + " iterations";
    }
  }

  /** Recursion was followed only to this depth. */
  record RecursionBound(int calls) implements OpenReason {
    @Override
    public String text() {
      return "recursion was explored to a depth of " + calls + " calls";
    }
  }

  /** A run returns to a state that it had before. */
  record EndlessRun() implements OpenReason {
    @Override
    public String text() {
      return "the run repeats an earlier state";
    }
  }

  /** Another limit blocks it, such as the length of a path or the number of calls in a test. */
  record OtherBound(String text) implements OpenReason {}

  /** The solver gave no answer. */
  record SolverUnknown(String text) implements OpenReason {}

  /** Every remaining path contains an unsupported construct. */
  record Unsupported(String text) implements OpenReason {}

  /** The native run took another path than predicted. */
  record NativeMismatch(String text) implements OpenReason {}

  /** Only runs with earlier undefined behaviour reached it. */
  record UndefinedBehaviour(String text) implements OpenReason {}

  /** A value on the path is only known approximately. */
  record Approximation(String text) implements OpenReason {}

  /** No strategy searched for it. */
  record NotTried(String text) implements OpenReason {}

  /** A reason whose sentence has advice or context added; see {@link #withText}. */
  record Reworded(OpenReason cause, String text) implements OpenReason {}

  /** Categories of reasons. Their labels are the values of {@code reasonKind} in results. */
  enum Kind {
    BUDGET("budget"),
    BOUND("bound"),
    SOLVER_UNKNOWN("solver unknown"),
    UNSUPPORTED("unsupported"),
    REPLAY_MISMATCH("replay mismatch"),
    UNDEFINED_BEHAVIOUR("undefined behaviour"),
    APPROXIMATION("approximation"),
    NOT_TRIED("not tried");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    /** As results and summaries write it. */
    public String label() {
      return label;
    }
  }
}
