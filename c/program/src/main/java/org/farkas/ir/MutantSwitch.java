package org.farkas.ir;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;

/**
 * Turns a program with boundary probes into a mutant. Each instrumented comparison subtracts the
 * number of its first probe from the constant {@link #OFF}. With a probe's number in place of that
 * constant, the comparison gives the opposite result whenever its operands have that probe's
 * relation, as it would with a wrong operator or a constant that is off by one.
 */
@NullMarked
public final class MutantSwitch {
  /** A number that no probe has. */
  public static final int OFF = 0x7a5c_3e19;

  /** In the text with all mutants: tells whether the mutant of a number is to run. */
  public static final String FUNCTION = "__farkas_mutant";

  /** An entry passes this to {@link #FUNCTION} before code whose calls no test asserts. */
  public static final int SET_UP = -2;

  /** It passes this before the call of the unit. */
  public static final int UNIT = -3;

  /** The variable to which a C++ entry copies the members that tests compare. */
  public static final String OBJECT_STATE = "__farkas_object_state";

  private MutantSwitch() {}

  /** The mutant for a probe in a function, by the probe's condition number. */
  public static Module mutant(Module module, String function, int probe) {
    SequencedMap<String, Function> functions = new LinkedHashMap<>(module.functions());
    functions.computeIfPresent(
        function,
        (_, old) ->
            old.withBlocks(
                old.blocks().stream().map(block -> mutant(block, probe)).toList(),
                old.registerCount()));
    return new Module(functions, module.globals(), module.pointerBytes(), module.littleEndian());
  }

  private static Block mutant(Block block, int probe) {
    return block.withInstructions(
        block.instructions().stream().map(each -> mutant(each, probe)).toList());
  }

  private static Instruction mutant(Instruction instruction, int probe) {
    if (instruction instanceof Instruction.Binary old
        && old.left() instanceof Value.IntConstant constant
        && constant.bits() == OFF) {
      Value number = new Value.IntConstant(constant.type(), BigInteger.valueOf(probe));
      return new Instruction.Binary(
          old.result(), old.operator(), number, old.right(), false, false, false, old.where());
    }
    return instruction;
  }
}
