package org.farkas.jvm.suite;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.fakes.Holders;
import org.farkas.jvm.source.LineBreaks;
import org.farkas.jvm.source.SourceContext;
import org.jspecify.annotations.NullMarked;

/**
 * What the tests of one class need outside their methods, as source text without indentation.
 *
 * @param setUp statements that run before each test, and before the shared object is created
 * @param tearDown statements that run after each test
 */
@NullMarked
record ClassMembers(List<String> fields, List<String> setUp, List<String> tearDown) {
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

  static ClassMembers of(SourceContext context, List<TestCase> tests, SharedSetUp shared) {
    return new ClassMembers(
        shared.mocks().declarations(context.types()),
        shared.mocks().setUp(context).stream().map(LineBreaks::wrapped).toList(),
        tests.stream()
            .flatMap(each -> each.written().steps().stream())
            .flatMap(each -> Holders.resetOf(each.operation().member()).stream())
            .map(
                each -> context.types().of(each.getDeclaringClass()) + "." + each.getName() + "();")
            .distinct()
            .toList());
  }
}
