package org.farkas.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
      case OutOfBudget _, NoTime _ -> Kind.BUDGET;
      case InputBound _, LoopBound _, RecursionBound _, EndlessRun _, OtherBound _ -> Kind.BOUND;
      case SolverUnknown _ -> Kind.SOLVER_UNKNOWN;
      case Unsupported _ -> Kind.UNSUPPORTED;
      case NativeMismatch _ -> Kind.REPLAY_MISMATCH;
      case UndefinedBehaviour _ -> Kind.UNDEFINED_BEHAVIOUR;
      case Approximation _ -> Kind.APPROXIMATION;
      case Conditional _ -> Kind.ASSUMPTION;
      case Unconfirmed _ -> Kind.UNCONFIRMED;
      case NotTried _, Uncounted _ -> Kind.NOT_TRIED;
      case Survived _ -> Kind.SURVIVED;
      case NotReached _ -> Kind.NOT_REACHED;
      case Reworded reworded -> reworded.cause().kind();
      case Stored stored -> stored.kind();
    };
  }

  /** What may cover the target. */
  default Remedy remedy() {
    return Remedy.of(Remedy.Kind.GENERAL);
  }

  default OpenReason withRemedy(Remedy remedy) {
    Reworded old = reworded();
    return new Reworded(old.cause(), old.sentence(), old.options(), old.context(), remedy);
  }

  default OpenReason withRemedy(Remedy.Kind kind) {
    return withRemedy(Remedy.of(kind));
  }

  /** The same with one more option to try, before the others. */
  default OpenReason withOption(String option) {
    Reworded old = reworded();
    List<String> all = Stream.concat(Stream.of(option), old.options().stream()).distinct().toList();
    return new Reworded(old.cause(), old.sentence(), all, old.context(), remedy());
  }

  /** The same about a part of the target or of its search: {@code row TF: ...}. */
  default OpenReason about(String part) {
    Reworded old = reworded();
    String sentence = part + (text().isEmpty() ? "" : ": " + old.sentence());
    return new Reworded(old.cause(), sentence, old.options(), old.context(), remedy());
  }

  /** The same with a remark in parentheses at its end, such as {@code within 3 calls}. */
  default OpenReason withContext(String remark) {
    Reworded old = reworded();
    String end = " (" + remark + ")";
    return old.options().isEmpty()
        ? new Reworded(old.cause(), (text() + end).strip(), List.of(), "", remedy())
        : new Reworded(old.cause(), old.sentence(), old.options(), old.context() + end, remedy());
  }

  private Reworded reworded() {
    return this instanceof Reworded reworded ? reworded : Reworded.of(this, text());
  }

  /** The budget ended while there was something left to try. */
  record OutOfBudget(String text) implements OpenReason {}

  /** The budget ended before its first search. */
  record NoTime() implements OpenReason {
    @Override
    public String text() {
      return "no time was left for its function";
    }
  }

  /** An assumption about the inputs blocks it: a capacity, a depth, no aliasing. */
  record InputBound(Assumption assumption) implements OpenReason {
    @Override
    public String text() {
      return assumption.toString();
    }

    @Override
    public Remedy remedy() {
      return Remedy.of(
          switch (assumption.kind()) {
            case CAPACITY, STRING_CAPACITY -> Remedy.Kind.LARGER_INPUT;
            case NO_SHARING, SHARING, STUB_EFFECTS -> Remedy.Kind.ALIAS;
            case INITIAL_STATE -> Remedy.Kind.CALLS;
            default -> Remedy.Kind.GENERAL;
          });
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

  /**
   * It is proved dead, but only under assumptions that the user has not accepted.
   *
   * @param excluded what they would exclude at its place
   */
  record Conditional(List<NamedAssumption> needed, List<String> excluded) implements OpenReason {
    @Override
    public String text() {
      List<String> sentences = needed.stream().map(NamedAssumption::sentence).toList();
      return "dead only if %s%s (assume: %s)"
          .formatted(
              needed.size() > 2
                  ? needed.size() + " assumptions hold"
                  : String.join(", and ", sentences),
              excluded.isEmpty() ? "" : "; here that excludes " + String.join(", and ", excluded),
              String.join(", ", needed.stream().map(NamedAssumption::key).toList()));
    }
  }

  /** A prover calls it infeasible, but the certificate checker does not confirm that. */
  record Unconfirmed(String text) implements OpenReason {}

  static OpenReason unconfirmed(String why) {
    return new Unconfirmed("a prover calls it infeasible, but the check fails: " + why);
  }

  /** No strategy searched for it. */
  record NotTried(String text) implements OpenReason {}

  /**
   * Its test earns no coverage.
   *
   * @param lost whether the test is new and has failed
   */
  record Uncounted(String text, boolean lost) implements OpenReason {}

  /** The reason of every open target of {@code farkas measure}. */
  static OpenReason onlyMeasured() {
    return new NotTried("no existing test covers it").withRemedy(Remedy.Kind.GENERATE);
  }

  /** The reason of a target that {@code farkas check} can neither cover nor prove. */
  static OpenReason onlyChecked() {
    return new NotTried("no committed test covers it, and a check adds none");
  }

  /** All tests of the suite pass on a mutant. */
  record Survived(String text) implements OpenReason {}

  /** No test of the suite executes a mutant's code. */
  record NotReached(String text) implements OpenReason {}

  /** A reason that an earlier run found. */
  record Stored(Kind kind, String text, Remedy remedy) implements OpenReason {}

  /** A reason with other words, options to try, or a context that follows those options. */
  record Reworded(
      OpenReason cause, String sentence, List<String> options, String context, Remedy remedy)
      implements OpenReason {
    public static Reworded of(OpenReason cause, String sentence) {
      return new Reworded(cause, sentence, List.of(), "", cause.remedy());
    }

    @Override
    public String text() {
      return sentence
          + (options.isEmpty() ? "" : ": try " + String.join(" or ", options))
          + context;
    }
  }

  /** Categories of reasons. Their labels are the values of {@code reasonKind} in results. */
  enum Kind {
    BUDGET("budget"),
    BOUND("bound"),
    SOLVER_UNKNOWN("solver unknown"),
    UNSUPPORTED("unsupported"),
    REPLAY_MISMATCH("replay mismatch"),
    UNDEFINED_BEHAVIOUR("undefined behaviour"),
    APPROXIMATION("approximation"),
    ASSUMPTION("assumption"),
    UNCONFIRMED("unconfirmed proof"),
    NOT_TRIED("not tried"),
    SURVIVED("survived"),
    NOT_REACHED("not reached");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    public static Optional<Kind> labelled(String label) {
      return Stream.of(values()).filter(each -> each.label.equals(label)).findFirst();
    }

    /** As results and summaries write it. */
    public String label() {
      return label;
    }
  }
}
