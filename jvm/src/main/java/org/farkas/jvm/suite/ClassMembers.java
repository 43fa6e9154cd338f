package org.farkas.jvm.suite;

import java.util.List;
import java.util.Map;
import org.farkas.jvm.source.SourceContext;
import org.jspecify.annotations.NullMarked;

/**
 * What the tests of one class need outside their methods, as source text without indentation.
 *
 * @param annotations of the class
 * @param setUp statements that run before each test, and before the shared object is created
 * @param tearDown statements that run after each test
 * @param helpers methods and nested classes
 */
@NullMarked
record ClassMembers(
    List<String> annotations,
    List<String> fields,
    List<String> setUp,
    List<String> tearDown,
    List<String> helpers) {
  /** By name, the owners of the static methods that a test may call without a qualifier. */
  static final Map<String, String> STATIC_IMPORTS = Map.of();

  static ClassMembers of(SourceContext context, List<TestCase> tests, SharedSetUp shared) {
    return new ClassMembers(List.of(), List.of(), List.of(), List.of(), List.of());
  }
}
