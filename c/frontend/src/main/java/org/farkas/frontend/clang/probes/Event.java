package org.farkas.frontend.clang.probes;

import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** Something that a function does to variables. */
@NullMarked
sealed interface Event {
  Stretch stretch();

  /**
   * A read, a write or both, as in {@code x++}.
   *
   * @param decision the decision or switch that the value steers, if it is a p-use
   */
  record Access(
      Variable variable,
      Stretch stretch,
      SourceSpan where,
      boolean reads,
      boolean writes,
      Optional<Branch> decision)
      implements Event {
    /** Accesses are looked up often, and their other components are large. */
    @Override
    public int hashCode() {
      return stretch.hashCode();
    }
  }

  /**
   * The declaration of a local variable.
   *
   * @param inferred whether the stretch is the initialiser of an {@code __auto_type} variable
   */
  record Declaration(
      Variable variable, Stretch stretch, SourceSpan where, boolean initialised, boolean inferred)
      implements Event {}

  /**
   * A write through a pointer.
   *
   * @param sizeBytes of what is written; 0 if its address cannot be compared
   * @param parameter the parameter that holds the pointer, if one does
   */
  record PointerWrite(Stretch stretch, Stretch lvalue, int sizeBytes, Optional<Variable> parameter)
      implements Event {}

  /**
   * A call.
   *
   * @param callee empty for a call through a pointer
   * @param library whether the compiler or a system header declares the callee
   * @param writablePointers whether it passes pointers through which the callee may write
   * @param callbacks whether it passes functions
   */
  record Call(
      Stretch stretch, String callee, boolean library, boolean writablePointers, boolean callbacks)
      implements Event {}
}
