package org.farkas.jvm.run;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;

/** The framework of a suite. The suites for JUnit 5 and 6 have the same text. */
@NullMarked
public enum JUnit {
  JUNIT4,
  JUNIT5,
  JUNIT6;

  public static final String PARAMETERIZED_TEST = "org.junit.jupiter.params.ParameterizedTest";
  public static final String CSV_SOURCE = "org.junit.jupiter.params.provider.CsvSource";

  private static final String JUPITER = "org.junit.jupiter.api.";
  private static final Pattern JUNIT4_TEST =
      Pattern.compile("(?m)\\x00\\x10Lorg/junit/Test;|^(import | *@)org\\.junit\\.Test\\b");

  /** Its value of {@code --framework}. */
  public String flag() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<JUnit> named(String flag) {
    return Stream.of(values()).filter(each -> each.flag().equals(flag)).findFirst();
  }

  /** The newest JUnit on a class path. One before 4.11 does not count. */
  public static Optional<JUnit> on(ClassPath path) {
    if (!JUNIT5.isOn(path)) {
      return Optional.of(JUNIT4).filter(each -> each.isOn(path));
    }
    // JUnit 6 is the first that is compiled for Java 17.
    return Optional.of(ClassPath.release(path.read(JUPITER + "Test")) >= 17 ? JUNIT6 : JUNIT5);
  }

  /** Whether a class path has all that a suite needs of this framework. */
  public boolean isOn(ClassPath path) {
    return (this == JUNIT4
            ? Stream.of("org.junit.FixMethodOrder", "org.hamcrest.SelfDescribing")
            : Stream.of(
                JUPITER + "Test",
                "org.junit.platform.commons.JUnitException",
                "org.opentest4j.AssertionFailedError"))
        .allMatch(each -> path.bytes(each).isPresent());
  }

  /** The framework of a test class, from its source or the text of its class file. */
  public static JUnit usedIn(String text) {
    return JUNIT4_TEST.matcher(text).find() ? JUNIT4 : JUNIT5;
  }

  /** The qualified name of the class that Jupiter calls {@code simpleName}. */
  public String type(String simpleName) {
    if (this != JUNIT4) {
      return JUPITER + simpleName;
    }
    return "org.junit."
        + switch (simpleName) {
          case "BeforeEach" -> "Before";
          case "AfterEach" -> "After";
          case "Disabled" -> "Ignore";
          case "Assertions" -> "Assert";
          case "Assumptions" -> "Assume";
          default -> simpleName;
        };
  }

  /** The modifier, with its space, of a test class and of the methods that the framework calls. */
  public String modifier() {
    return this == JUNIT4 ? "public " : "";
  }
}
