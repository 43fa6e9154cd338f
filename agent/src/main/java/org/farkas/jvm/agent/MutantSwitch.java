package org.farkas.jvm.agent;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * Hooks in the mutated build of the classes under test. At most one mutant is active.
 *
 * <p>While none is, the hooks report each mutant that the run reaches to {@link Distances}, as the
 * edge with its number. The distance is 0 if the run <em>infects</em> it: the mutant would compute
 * something else at that place. Only such a run can kill it.
 */
@NullMarked
public final class MutantSwitch {
  private static int active = Messages.Mutated.ORIGINAL;

  private MutantSwitch() {}

  static void activate(int mutant) {
    active = mutant;
  }

  /** What an initialiser computes outlives the run, so it always runs the original code. */
  private static boolean isOn(int mutant, boolean infected) {
    if (isObserved(mutant)) {
      Distances.record(mutant, infected ? 0 : 1, null, null);
    }
    return mutant == active && !StaticState.initialising();
  }

  private static boolean isObserved(int mutant) {
    return active == Messages.Mutated.ORIGINAL
        && Distances.lacks(mutant)
        && !StaticState.initialising();
  }

  /** Whether a statement is deleted. */
  public static boolean skips(int mutant) {
    return isOn(mutant, true);
  }

  public static int pick(int original, int mutated, int mutant) {
    return isOn(mutant, original != mutated) ? mutated : original;
  }

  public static long pick(long original, long mutated, int mutant) {
    return isOn(mutant, original != mutated) ? mutated : original;
  }

  public static float pick(float original, float mutated, int mutant) {
    return isOn(mutant, Float.compare(original, mutated) != 0) ? mutated : original;
  }

  public static double pick(double original, double mutated, int mutant) {
    return isOn(mutant, Double.compare(original, mutated) != 0) ? mutated : original;
  }

  @SuppressWarnings("ReferenceEquality") // equals() may be code of the subject
  public static @Nullable Object pick(
      @Nullable Object original, @Nullable Object mutated, int mutant) {
    boolean same = original instanceof String text ? text.equals(mutated) : original == mutated;
    return isOn(mutant, !same) ? mutated : original;
  }

  /** Replaces the instruction {@code opcode}; the mutant has {@code other} in its place. */
  public static int compute(int left, int right, int opcode, int other, int mutant) {
    // Shifts of an int use five bits of the distance.
    boolean shift = opcode >= Opcodes.ISHL && opcode <= Opcodes.IUSHR;
    long second = shift ? right & 31 : right;
    long first = opcode == Opcodes.IUSHR ? Integer.toUnsignedLong(left) : left;
    return (int) compute(first, second, opcode, other, mutant);
  }

  public static long compute(long left, long right, int opcode, int other, int mutant) {
    boolean infected =
        isObserved(mutant)
            && ((right == 0 && (divides(opcode) || divides(other)))
                || apply(opcode, left, right) != apply(other, left, right));
    return apply(isOn(mutant, infected) ? other : opcode, left, right);
  }

  /** A double has enough digits to give the correctly rounded float. */
  public static float compute(float left, float right, int opcode, int other, int mutant) {
    return (float) compute((double) left, (double) right, opcode, other, mutant);
  }

  public static double compute(double left, double right, int opcode, int other, int mutant) {
    return pick(apply(opcode, left, right), apply(other, left, right), mutant);
  }

  private static boolean divides(int opcode) {
    return opcode == Opcodes.IDIV || opcode == Opcodes.IREM;
  }

  /** All opcodes are those for int. */
  private static long apply(int opcode, long left, long right) {
    return switch (opcode) {
      case Opcodes.IADD -> left + right;
      case Opcodes.ISUB -> left - right;
      case Opcodes.IMUL -> left * right;
      case Opcodes.IDIV -> left / right;
      case Opcodes.IREM -> left % right;
      case Opcodes.ISHL -> left << right;
      case Opcodes.ISHR -> left >> right;
      case Opcodes.IUSHR -> left >>> right;
      case Opcodes.IAND -> left & right;
      case Opcodes.IOR -> left | right;
      default -> left ^ right;
    };
  }

  private static double apply(int opcode, double left, double right) {
    return switch (opcode) {
      case Opcodes.IADD -> left + right;
      case Opcodes.ISUB -> left - right;
      case Opcodes.IMUL -> left * right;
      case Opcodes.IDIV -> left / right;
      default -> left % right;
    };
  }

  /**
   * Replaces an ordering comparison. The result is -1, 0 or 1, as that of {@code lcmp}.
   *
   * @param equal the result for equal operands with which the mutant takes the other branch
   */
  public static int order(int left, int right, int equal, int mutant) {
    return order((long) left, (long) right, equal, mutant);
  }

  public static int order(long left, long right, int equal, int mutant) {
    if (isObserved(mutant)) {
      double gap = Math.abs((double) left - (double) right);
      Distances.record(mutant, left == right ? 0 : 1 + gap, left, right);
    }
    return left == right && isOn(mutant, true) ? equal : Long.compare(left, right);
  }

  public static int order(float left, float right, int unordered, int equal, int mutant) {
    return order((double) left, (double) right, unordered, equal, mutant);
  }

  public static int order(double left, double right, int unordered, int equal, int mutant) {
    if (isObserved(mutant)) {
      double gap = Math.abs(left - right);
      double distance = Double.isFinite(gap) ? 1 + gap : Double.MAX_VALUE;
      Distances.record(mutant, left == right ? 0 : distance, left, right);
    }
    if (left == right) {
      return isOn(mutant, true) ? equal : 0;
    }
    return left < right ? -1 : left > right ? 1 : unordered;
  }

  /** 0 for the same object, else 1. */
  @SuppressWarnings("ReferenceEquality") // as the jump compares them
  public static int differ(@Nullable Object left, @Nullable Object right) {
    return left == right ? 0 : 1;
  }

  /** Whether the instruction {@code opcode}, from {@code ifeq} to {@code ifle}, jumps. */
  public static boolean jumps(int value, int opcode) {
    return switch (opcode) {
      case Opcodes.IFEQ -> value == 0;
      case Opcodes.IFNE -> value != 0;
      case Opcodes.IFLT -> value < 0;
      case Opcodes.IFGE -> value >= 0;
      case Opcodes.IFGT -> value > 0;
      default -> value <= 0;
    };
  }
}
