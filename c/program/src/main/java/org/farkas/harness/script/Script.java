package org.farkas.harness.script;

import java.util.List;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * All scenarios of one C++ function, as data. The inputs of a test select one of them.
 *
 * <p>The parameters of its actions are the address of the outcome, that of the slots, the inputs,
 * and the addresses of the storage.
 */
@NullMarked
public record Script(
    FunctionInfo function, int slots, List<Storage> storage, List<Action> actions) {
  public static final Operand.Parameter OUTCOME = new Operand.Parameter(0, 0);
  public static final Operand.Parameter SLOTS = new Operand.Parameter(1, 0);
  public static final int FIRST_INPUT = 2;

  /** The function of the native run-time that runs the actions of a {@link Action.Guard}. */
  public static final String GUARDED = "__farkas_guarded";

  /**
   * The memory for one object, with its own bounds.
   *
   * @param name for findings
   * @param layout the name of a constant array with its size and alignment
   */
  public record Storage(String name, String layout) {}
}
