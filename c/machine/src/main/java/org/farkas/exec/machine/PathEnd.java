package org.farkas.exec.machine;

import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;

/** How a path ends, with the reason. */
public sealed interface PathEnd {
  /** The unit returned. */
  record Returned() implements PathEnd {}

  /** The unit called {@code exit} or one of its relatives. */
  record Exited(int code) implements PathEnd {}

  /**
   * The unit called {@code abort}, or an assertion failed.
   *
   * @param message the assertion's text, or empty
   */
  record Aborted(SourceSpan where, String message, AbortCause cause) implements PathEnd {
    public boolean failedAssertion() {
      return cause == AbortCause.ASSERTION;
    }
  }

  /** What aborted the unit. */
  enum AbortCause {
    CALL,
    ASSERTION,
    TRAP_INSTRUCTION
  }

  /**
   * Undefined behaviour.
   *
   * @param message what happened, with names
   * @param guessedSubject empty for a finding; else the path of the input whose guessed shape alone
   *     makes it possible, so that it is only a required precondition
   */
  record Undefined(
      UndefinedKind kind, SourceSpan where, String message, Optional<String> guessedSubject)
      implements PathEnd {
    /** The message for two input pointers that the unit relates. */
    public static final String SAME_OBJECT =
        "must point into the same object as the pointer that it is compared with or subtracted"
            + " from";

    /** The message for an input pointer that is NULL. */
    public static String nullMessage(String path) {
      return path + " is NULL";
    }
  }

  /**
   * A construct that Farkas does not support.
   *
   * @param runsNatively whether it is only a computation or jump, which sanitizers can check
   */
  record Unsupported(String reason, SourceSpan where, boolean runsNatively) implements PathEnd {
    public Unsupported(String reason, SourceSpan where) {
      this(reason, where, false);
    }

    static final String UNWRITTEN_OUTPUT = "a read of memory that the stub of ";

    static final String MISSING_ARGUMENT = "the types of the variable arguments are unknown";

    /** Whether the run reads a variable argument that the test does not pass. */
    public boolean readsMissingArgument() {
      return reason.startsWith(MISSING_ARGUMENT);
    }

    /** Whether the run reads an output that its stub left uninitialised. */
    public boolean readsUnwrittenOutput() {
      return reason.startsWith(UNWRITTEN_OUTPUT);
    }
  }

  /** The path leaves what an assumption about the inputs allows. */
  record Bound(Assumption assumption, SourceSpan where) implements PathEnd {}

  /** The path depends on a value that Farkas does not compute exactly. */
  record Approximate(String reason, SourceSpan where) implements PathEnd {
    /** The reason of a run on given inputs in which an address decides a branch or an access. */
    public static final String ADDRESS = "the run depends on the numeric address of an object";

    /** Why targets after this place stay open. */
    public OpenReason openReason() {
      return new OpenReason.Approximation(reason).withRemedy(Remedy.Kind.NONE);
    }
  }

  /** A limit of the machine's own was reached. */
  record Cut(Limit limit, String reason, SourceSpan where) implements PathEnd {
    /** Whether the run ends here because its inputs say so. */
    public boolean stopped() {
      return limit == Limit.STOPPED || limit == Limit.STOPPED_IN_ENDLESS_LOOP;
    }

    /** Why targets after this place stay open. */
    public OpenReason openReason() {
      return limit == Limit.REPEATED_STATE
          ? new OpenReason.EndlessRun()
          : new OpenReason.OtherBound(reason);
    }
  }

  /** The limits at which the machine cuts a path. */
  enum Limit {
    /** A loop runs more often than a mark of the program allows. */
    LOOP_ITERATIONS,
    /** The path returns to an earlier state, so it never ends. */
    REPEATED_STATE,
    /** The inputs stop the run at a place from which it could still return. */
    STOPPED,
    /** The inputs stop the run in a loop that has no exit. */
    STOPPED_IN_ENDLESS_LOOP,
    /** Calls are nested too deeply. */
    CALL_DEPTH,
    /** The run executes too many instructions. */
    INSTRUCTIONS
  }
}
