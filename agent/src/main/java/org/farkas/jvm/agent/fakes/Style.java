package org.farkas.jvm.agent.fakes;

import org.jspecify.annotations.NullMarked;

/** How a test writes a fake, which decides what its methods do without an answer. */
@NullMarked
public enum Style {
  /** A lambda or an anonymous class. The methods that it overrides return null or zero. */
  SUBCLASS,
  /** A dynamic proxy. All methods return null or zero. */
  PROXY,
  /** A mock of Mockito. No constructor runs, and all methods return empty values. */
  MOCK,
  /** Mockito's {@code mockStatic}: the static methods of a class are those of a mock. */
  STATIC,
  /** Mockito's {@code mockConstruction}: each new object of a class is a mock. */
  CONSTRUCTION;

  /** Whether it takes effect without being passed to anything. */
  public boolean isOfClass() {
    return this == STATIC || this == CONSTRUCTION;
  }

  public boolean isMockito() {
    return this == MOCK || isOfClass();
  }
}
