package org.farkas.cfg.regions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Value;

/**
 * A function's activation, identified by the calls that led to it. Made by a {@link CallTree}.
 *
 * @param number unique within the tree
 * @param caller absent for a root
 * @param behind where the caller goes on
 */
public record Activation(
    int number, Function function, Optional<Activation> caller, Optional<CodePoint> behind) {

  /** The number of callers above it. */
  public int depth() {
    return caller.map(each -> each.depth() + 1).orElse(0);
  }

  /** Whether this or a caller is an activation of the function. */
  public boolean active(String name) {
    return function.name().equals(name) || caller.map(each -> each.active(name)).orElse(false);
  }

  /** The call that made it; absent for a root. */
  public Optional<Instruction.Call> call() {
    return behind.map(
        at ->
            (Instruction.Call)
                caller
                    .orElseThrow()
                    .function
                    .blocks()
                    .get(at.block())
                    .instructions()
                    .get(at.instruction() - 1));
  }

  /**
   * The size of the copy that a register points to if it is a structure passed by value, else 0.
   */
  public long copiedBytes(int register) {
    return call()
        .map(Instruction.Call::byValueBytes)
        .filter(sizes -> register < sizes.size())
        .map(sizes -> sizes.get(register))
        .orElse(0L);
  }

  /** The caller's value that a register holds, if it is a parameter and no copy was made. */
  public Optional<Value> argument(int register) {
    return call()
        .filter(_ -> register < function.parameters().size() && copiedBytes(register) == 0)
        .map(call -> call.arguments().get(register));
  }

  /** Where the callers go on, outermost first. */
  public List<CodePoint> callers() {
    return caller.map(each -> each.stack(behind.orElseThrow())).orElse(List.of());
  }

  /** The frames of a run that stands here, outermost first. */
  public List<CodePoint> stack(CodePoint innermost) {
    List<CodePoint> points = new ArrayList<>(callers());
    points.add(innermost);
    return points;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Activation that && number == that.number;
  }

  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public String toString() {
    return function.name() + "#" + number;
  }
}
