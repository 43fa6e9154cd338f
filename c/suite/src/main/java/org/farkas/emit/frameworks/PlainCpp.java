package org.farkas.emit.frameworks;

import org.jspecify.annotations.NullMarked;

/** A C++ suite without a framework. Unlike in C, that is not the default. */
@NullMarked
public record PlainCpp() implements SuiteFormat {
  @Override
  public String name() {
    return "plain";
  }
}
