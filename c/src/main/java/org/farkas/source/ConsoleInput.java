package org.farkas.source;

import org.jspecify.annotations.NullMarked;

/**
 * The variables that hold what a C++ unit extracts from {@code std::cin}; see {@code input.cpp}.
 */
@NullMarked
public final class ConsoleInput {
  /** The namespace of the model's functions. */
  public static final String NAMESPACE = "__farkas_cin";

  /** The value of each extraction. */
  public static final String VALUES = "__farkas_cin_value";

  /** The kind and the outcome of each extraction, and then their number. */
  public static final String FORMS = "__farkas_cin_form";

  private ConsoleInput() {}

  public static boolean owns(String irName) {
    return irName.equals(VALUES) || irName.equals(FORMS);
  }
}
