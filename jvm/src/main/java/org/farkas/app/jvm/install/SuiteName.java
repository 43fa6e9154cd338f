package org.farkas.app.jvm.install;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.farkas.jvm.run.TestSettings;
import org.jspecify.annotations.NullMarked;

/** The forms of the name of an installed suite, the usual one first. */
@NullMarked
enum SuiteName {
  TEST("", "FarkasTest"),
  TESTS("", "FarkasTests"),
  TEST_CASE("", "FarkasTestCase"),
  UNIT_TEST("", "FarkasUnitTest"),
  SPEC("", "FarkasSpec"),
  PREFIXED("Test", "Farkas");

  private final String prefix;
  private final String suffix;

  SuiteName(String prefix, String suffix) {
    this.prefix = prefix;
    this.suffix = suffix;
  }

  /** The qualified name of the suite of a class. */
  String of(String className) {
    int simple = className.lastIndexOf('.') + 1;
    return className.substring(0, simple) + prefix + className.substring(simple) + suffix;
  }

  /** The class whose suite has this name, in any form. */
  static Optional<String> classOf(String suite) {
    return Stream.of(values())
        .map(
            it ->
                Pattern.compile("(.*\\.|)%s([^.]+)%s".formatted(it.prefix, it.suffix))
                    .matcher(suite))
        .filter(Matcher::matches)
        .map(it -> it.group(1) + it.group(2))
        .findFirst();
  }

  /** Whether the patterns of a build choose a test class. */
  static boolean isRun(String suite, TestSettings settings) {
    List<String> wanted = settings.includes().stream().filter(it -> !it.startsWith("!")).toList();
    Stream<String> negated =
        settings.includes().stream().filter(it -> it.startsWith("!")).map(it -> it.substring(1));
    return (wanted.isEmpty()
            ? suite.matches("(.*\\.)?Test[^.]*|.*Test(s|Case)?")
            : wanted.stream().anyMatch(it -> matches(it, suite)))
        && Stream.concat(settings.excludes().stream(), negated).noneMatch(it -> matches(it, suite));
  }

  private static boolean matches(String pattern, String suite) {
    String path = suite.replace('.', '/');
    if (pattern.matches("%regex\\[.*]")) {
      try {
        return (path + ".class")
            .matches(pattern.substring("%regex[".length(), pattern.length() - 1));
      } catch (PatternSyntaxException _) {
        return false;
      }
    }
    String glob = pattern.replaceFirst("\\.(java|class|\\*)$", "").replace('.', '/');
    return path.matches(
        "(.*/)?"
            + Pattern.compile("\\*\\*/?|\\W")
                .matcher(glob)
                .replaceAll(
                    it ->
                        switch (it.group()) {
                          case "**/" -> "(.*/)?";
                          case "**" -> ".*";
                          case "*" -> "[^/]*";
                          case "?" -> "[^/]";
                          default -> "\\\\$0";
                        }));
  }
}
