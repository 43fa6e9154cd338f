package org.farkas.source.cpp;

import org.jspecify.annotations.NullMarked;

/** The variables that hold what a C++ unit reads from {@code std::cin} and from the clocks. */
@NullMarked
public final class ConsoleInput {
  /** The namespace of the model's functions. */
  public static final String NAMESPACE = "__farkas_cin";

  /** The value of each extraction. */
  public static final String VALUES = "__farkas_cin_value";

  /** The kind and the outcome of each extraction, and then their number. */
  public static final String FORMS = "__farkas_cin_form";

  /** The milliseconds before each reading of a clock, and then their number; see threads.cpp. */
  public static final String CLOCK = "__farkas_clock";

  private ConsoleInput() {}

  public static boolean owns(String irName) {
    return irName.equals(VALUES) || irName.equals(FORMS) || irName.equals(CLOCK);
  }
}
