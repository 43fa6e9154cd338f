package org.farkas.jvm.agent.fakes;

import org.jspecify.annotations.NullMarked;

/** What a step adds to the object that it makes: a property, or an answer of a fake. */
@NullMarked
public enum PartKind {
  FIELD,
  SETTER,
  /** A setter that returns the builder to go on with. */
  CHAINED,
  RETURN,
  THROW,
  /** The method returns one of its arguments. */
  ECHO,
  /** The method returns the fake. */
  SELF,
  /** The method calls a function that it is given, and returns its result. */
  CALL_BACK;

  public boolean isAnswer() {
    return this != FIELD && this != SETTER && this != CHAINED;
  }
}
