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
  MOCK
}
