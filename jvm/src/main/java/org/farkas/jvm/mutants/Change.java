package org.farkas.jvm.mutants;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** What a mutant does to one instruction. */
@NullMarked
sealed interface Change {
  /** The comparison of a jump includes its boundary if it did not, and the other way round. */
  record Boundary() implements Change {}

  /** A conditional jump is always taken, or never. */
  record FixedJump(boolean taken) implements Change {}

  /** Another binary operator. Both opcodes are those for int. */
  record Operator(Type type, int opcode, int other) implements Change {}

  /** A local variable is decremented instead of incremented, or the other way round. */
  record Increment() implements Change {}

  /** A unary minus is left out. */
  record Sign(Type type) implements Change {}

  /** Another constant is pushed. */
  record Constant(Type type, Object value) implements Change {}

  /** Another value is returned: a constant, null, or the result of a static method's handle. */
  record Returned(Type type, @Nullable Object value) implements Change {}

  /** A call's argument at this position and the next one change places. */
  record Swap(int position) implements Change {}

  /** A call gets an empty value for the argument at this position. */
  record Dropped(int position, @Nullable Object value) implements Change {}

  /** A primitive local variable keeps its value. */
  record KeptLocal(Type type) implements Change {}

  /** A call or a store is skipped. Its operands are still evaluated. */
  record Skip(List<Type> operands, Type result) implements Change {}
}
