package org.farkas.ir;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * A fence, or assembly that only keeps the compiler from moving accesses. It is a call that does
 * nothing in a single thread, but other code may have changed memory when it returns.
 */
@NullMarked
public final class Barrier {
  public static final String NAME = "llvm.sideeffect";

  /** A barrier as an expression of C. The dialect headers spell it the same way. */
  public static final String IN_C = "__atomic_signal_fence(5)";

  /** The text that stands for it in the hashes of certificates. */
  public static final String HASHED = "(void)0";

  /** A module has it if one of its functions has a barrier. */
  public static final Function DECLARATION =
      new Function(
          NAME,
          new Type.Void(),
          List.of(),
          List.of(),
          false,
          false,
          false,
          Set.of(),
          0,
          List.of(),
          SourceSpan.UNKNOWN);

  private Barrier() {}

  public static boolean occursIn(Function function) {
    return function.calls(NAME::equals);
  }

  public static Instruction at(SourceSpan where) {
    return new Instruction.Call(
        Optional.empty(), new Value.FunctionAddress(NAME), List.of(), List.of(), false, where);
  }
}
