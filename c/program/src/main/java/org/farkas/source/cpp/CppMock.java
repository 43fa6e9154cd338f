package org.farkas.source.cpp;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The class that a suite with gMock declares in place of a fake.
 *
 * @param methods by the symbols of the fake's stubs
 */
@NullMarked
public record CppMock(String name, String declaration, Map<String, Method> methods) {
  /**
   * A mocked method.
   *
   * @param parameters their types
   * @param overloaded whether matchers need those types
   */
  public record Method(String name, List<String> parameters, boolean overloaded) {}
}
