package org.farkas.source.constants;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Where a program keeps or passes integers. An array or a pointer is one slot with its elements.
 * Functions and variables have their names in the source, qualified in C++.
 */
@NullMarked
public record ValueSlot(Kind kind, String owner, String name) {
  /** The slot of values of which nothing is known. */
  public static final ValueSlot NONE = variable("");

  /** What holds the values. */
  public enum Kind {
    RESULT,
    PARAMETER,
    ARGUMENT,
    VARIABLE,
    MEMBER
  }

  /** What a function returns. */
  public static ValueSlot result(String function) {
    return new ValueSlot(Kind.RESULT, function, "");
  }

  /** A parameter, as the body of its function sees it. */
  public static ValueSlot parameter(String function, int index) {
    return new ValueSlot(Kind.PARAMETER, function, Integer.toString(index));
  }

  /** What callers pass for a parameter, and what they get back through it. */
  public static ValueSlot argument(String function, int index) {
    return new ValueSlot(Kind.ARGUMENT, function, Integer.toString(index));
  }

  /** A variable at file scope. */
  public static ValueSlot variable(String name) {
    return new ValueSlot(Kind.VARIABLE, "", name);
  }

  /** A member of the record that has these named members. Records need not have a name. */
  public static ValueSlot member(List<String> members, String name) {
    return new ValueSlot(Kind.MEMBER, String.join(",", members), name);
  }
}
