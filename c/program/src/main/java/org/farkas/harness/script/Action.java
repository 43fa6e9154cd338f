package org.farkas.harness.script;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A step of a {@link Script}. */
@NullMarked
public sealed interface Action {
  /** Calls a thunk, and keeps the address that it gives. */
  record Call(Thunk thunk, List<Operand> arguments, Optional<Operand.Slot> result)
      implements Action {}

  /** Runs the routine of this name. */
  record Run(String routine, List<Operand> arguments) implements Action {}

  record Copy(Operand.Slot from, Operand.Slot to) implements Action {}

  /** Takes the first case with the selector's value. A null pointer has the value 0. */
  record Choose(Operand selector, List<Case> cases, List<Action> otherwise) implements Action {}

  record Case(List<Integer> values, List<Action> actions) {}

  /**
   * Stands for all inputs that the script cannot build. Every prover meets it before the unit's
   * targets, so a limit on the inputs is never taken for a proof. A native run ends here.
   */
  record Bound(String reason) implements Action {}

  /** Notes the {@link org.farkas.source.CppEntry#STEP} of the call that follows. */
  record Begin(Operand step, Operand id) implements Action {}

  /** Runs actions in the {@code try} block of a thunk, where that calls {@link Script#GUARDED}. */
  record Guard(Call handlers, List<Action> actions) implements Action {}

  /** Only recordings run it. */
  record Observe(Call call) implements Action {}

  /** Assignments that emitted tests leave out. A recording may skip them too. */
  record Idle(List<Action> actions) implements Action {}
}
