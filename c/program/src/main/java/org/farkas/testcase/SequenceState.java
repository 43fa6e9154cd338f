package org.farkas.testcase;

import java.util.Collection;
import java.util.Optional;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.source.EntryKind;
import org.farkas.source.VariableInfo;

/**
 * What a sequence of calls begins with. Its calls are the first ones, so static locals hold what
 * their initialisers say, and so do all variables where the user says that globals keep their
 * initial values. For a single call that is only a guess: it may be a later one.
 */
public final class SequenceState {
  private SequenceState() {}

  /**
   * Whether a variable that is no input holds its initialiser's value when a function is called.
   *
   * @param function that is run: a sequence of calls, or the unit itself
   * @param variables of the program
   */
  public static boolean startsAsInitialised(
      String function, Collection<VariableInfo> variables, String irName, ShapeOptions options) {
    if (EntryKind.of(function).sequence().isEmpty() && !EntryKind.of(function).isPrepared()) {
      return false;
    }
    Optional<VariableInfo> variable =
        variables.stream().filter(v -> v.irName().equals(irName)).findFirst();
    return variable
        .filter(v -> v.defined() && !v.fromSystemHeader())
        .filter(v -> v.enclosingFunction().isPresent() || !options.globalsAreInputs())
        .isPresent();
  }

  /**
   * What verdicts about a sequence take for granted: nobody else writes to memory between its
   * calls, and no argument is what an earlier call has made, since a test has all arguments at its
   * start.
   */
  public static Optional<Assumption> assumption(String function, ShapeOptions options) {
    String state =
        "static locals" + (options.globalsAreInputs() ? "" : " and file-scope variables");
    return EntryKind.of(function)
        .sequence()
        .map(
            each ->
                AssumptionTemplate.CALLS.of(String.valueOf(each.calls()), each.function(), state));
  }
}
