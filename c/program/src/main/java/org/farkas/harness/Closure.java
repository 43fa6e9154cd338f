package org.farkas.harness;

import java.util.ArrayList;
import java.util.List;
import org.farkas.harness.script.Operand;
import org.farkas.harness.script.Passing;
import org.farkas.harness.script.Script;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A routine or thunk that is being written. What it uses of its caller becomes a parameter. Slots
 * and ids count from their first use, so the same code is equal in every script.
 */
@NullMarked
final class Closure {
  final List<Passing> parameters = new ArrayList<>();
  final List<Operand> arguments = new ArrayList<>();

  /** Null for the script itself. */
  private final @Nullable Closure caller;

  private int firstId = -1;
  private int firstSlot = -1;

  Closure(@Nullable Closure caller) {
    this.caller = caller;
  }

  /** Its own operand for a parameter of the script. */
  Operand.Parameter use(Operand.Parameter ofScript, Passing passing) {
    return caller == null ? ofScript : capture(caller.use(ofScript, passing), passing);
  }

  /** The id of a call or an instance. */
  Operand id(int id) {
    if (caller == null) {
      return new Operand.Constant(id);
    }
    firstId = firstId < 0 ? id : firstId;
    return capture(caller.id(firstId), Passing.INT).shifted(id - firstId);
  }

  Operand.Slot slot(int index) {
    if (caller == null) {
      return new Operand.Slot(Script.SLOTS.shifted(Operand.Slot.BYTES * index));
    }
    firstSlot = firstSlot < 0 ? index : firstSlot;
    Operand.Parameter first = capture(caller.slot(firstSlot).address(), Passing.ADDRESS);
    return new Operand.Slot(first.shifted(Operand.Slot.BYTES * (index - firstSlot)));
  }

  /** Its own operand for one of its caller. */
  Operand.Parameter capture(Operand argument, Passing passing) {
    int index = arguments.indexOf(argument);
    if (index < 0) {
      index = arguments.size();
      arguments.add(argument);
      parameters.add(passing);
    }
    return new Operand.Parameter(index, 0);
  }
}
