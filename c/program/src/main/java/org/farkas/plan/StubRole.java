package org.farkas.plan;

/** How a test checks the calls of a stub. */
public enum StubRole {
  /** The test counts the calls, and checks their arguments in order. */
  COMMAND,
  /** The stub only returns a value, so the code may call it as often as it likes. */
  QUERY,
  /** The calls are incidental, such as those that write debug output. */
  UNCHECKED
}
