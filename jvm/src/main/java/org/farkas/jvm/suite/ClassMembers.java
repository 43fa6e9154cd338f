package org.farkas.jvm.suite;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.source.LineBreaks;
import org.farkas.jvm.source.SourceContext;
import org.jspecify.annotations.NullMarked;

/**
 * What the tests of one class need outside their methods, as source text without indentation.
 *
 * @param setUp statements that run before each test, and before the shared object is created
 */
@NullMarked
record ClassMembers(List<String> fields, List<String> setUp) {
  /** By name, the owners of the static methods that a test may call without a qualifier. */
  static final Map<String, String> STATIC_IMPORTS =
      Map.of(
              "org.mockito.Mockito",
              "mock when verify never times atLeastOnce clearInvocations doReturn doThrow doAnswer",
              "org.mockito.ArgumentMatchers",
              "eq isNull nullable any anyBoolean anyByte anyChar anyShort anyInt anyLong anyFloat"
                  + " anyDouble")
          .entrySet()
          .stream()
          .flatMap(
              each ->
                  Stream.of(each.getValue().split(" ")).map(name -> Map.entry(name, each.getKey())))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  static ClassMembers of(SourceContext context, SharedSetUp shared) {
    return new ClassMembers(
        shared.mocks().declarations(context.types()),
        shared.mocks().setUp(context).stream().map(LineBreaks::wrapped).toList());
  }
}
