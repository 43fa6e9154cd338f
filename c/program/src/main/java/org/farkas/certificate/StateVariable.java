package org.farkas.certificate;

import java.util.List;
import org.farkas.ir.CodePoint;

/**
 * What a variable of a {@linkplain Certificate.Invariant certificate's invariant} stands for. An
 * activation is given by its {@code callers}: the points behind the calls that lead to it,
 * outermost first; none for the unit itself.
 */
public sealed interface StateVariable {

  /** A region of memory; an object is given by its address. */
  sealed interface Area {}

  /** The regions that are no single object. */
  enum Unnamed implements Area {
    INPUTS,
    ANYWHERE
  }

  /** The inputs of one type within another area; types are numbered as the source leads to them. */
  record Typed(Area within, int type) implements Area {}

  /** A register of an activation. */
  record Register(List<CodePoint> callers, int index) implements StateVariable, Area {
    public Register {
      callers = List.copyOf(callers);
    }
  }

  /** The address of a function, or of a variable with static storage duration. */
  record Address(String symbol) implements StateVariable, Area {}

  /** What a condition gave in the evaluation under way: 0 nothing yet, 2 false, 3 true. */
  record Condition(List<CodePoint> callers, int id) implements StateVariable {
    public Condition {
      callers = List.copyOf(callers);
    }
  }

  /**
   * As many bytes of memory as the variable has, the first one lowest.
   *
   * @param address a term over variables that are listed before this one
   */
  record Cell(Area area, String address) implements StateVariable {}
}
