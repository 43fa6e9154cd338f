package org.farkas.jvm.source;

import java.util.Optional;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.run.JUnit;
import org.jspecify.annotations.NullMarked;

/** Replaces the assertions of Jupiter that the project's JUnit 4 lacks. */
@NullMarked
public final class MissingAssertions {

  private static final String THROWS =
      """
      private interface ThrowingCall {
        void run() throws Throwable;
      }

      private static <T extends Throwable> T assertThrows(Class<T> expected, ThrowingCall call) {
        try {
          call.run();
        } catch (Throwable thrown) {
          if (expected.isInstance(thrown)) {
            return expected.cast(thrown);
          }
          throw new AssertionError("expected " + expected.getName() + " but was " + thrown, thrown);
        }
        throw new AssertionError("expected " + expected.getName() + ", but nothing was thrown");
      }
      """;

  private MissingAssertions() {}

  /** The members that define an assertion in the test class, if the framework lacks it. */
  public static Optional<String> definition(String assertion, SourceContext context) {
    if (context.junit() != JUnit.JUNIT4) {
      return Optional.empty();
    }
    ClassPath path = context.catalog().unit().classPath();
    TypeNames types = context.types();
    return switch (assertion) {
      case "assertThrows" ->
          Optional.of(THROWS)
              .filter(_ -> path.bytes("org.junit.Assert").isPresent())
              .filter(_ -> path.bytes("org.junit.function.ThrowingRunnable").isEmpty());
      case "assertIterableEquals" ->
          Optional.of(
              """
              private static void assertIterableEquals(%1$s<?> expected, Iterable<?> actual) {
                %1$s<Object> elements = new %2$s<>();
                %3$s
                assertEquals(expected, elements);
              }
              """
                  .formatted(
                      types.of("java.util.List"),
                      types.of("java.util.ArrayList"),
                      context.lambdas()
                          ? "actual.forEach(elements::add);"
                          : "for (Object each : actual) elements.add(each);"));
      default -> Optional.empty();
    };
  }
}
