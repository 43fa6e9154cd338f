package org.farkas.app.run;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.TapVerdict;
import org.jspecify.annotations.NullMarked;

/** How the test programs of this machine print results. */
@NullMarked
enum ResultSyntax {
  /** Its verdicts are read by {@link TapVerdict}. */
  TAP("# (.*)", "(?!)", "(?!)", "(?!)"),
  /** Check's TAP has the file, the test case, the function and a message. */
  CHECK(
      "(?!)(.*)",
      "SKIP (?<title>.*): (?<cause>.*)",
      ".*?\\bok \\d+ - [^:]*:(?<title>.*):\\w+: Passed",
      ".*?not ok \\d+ - [^:]*:(?<title>.*?):test_\\w+: (?<cause>.*)"),
  /** GoogleTest and cmocka. */
  BRACKETS(
      "(?:\\[ +(?:ERROR|LINE) +] --- |\\[  DEATH   ] |(?!\\[|Running main\\(\\)|Note: Google Test"
          + " filter))(.*)",
      ".*\\[  SKIPPED ] (?<title>.*?)(?: \\(\\d+ ms\\))?",
      ".*\\[       OK ] (?<title>.*?)(?: \\(\\d+ ms\\))?",
      ".*\\[  FAILED  ] (?<title>.*?)(?: \\(\\d+ ms\\))?"),
  /** Catch2 and doctest print the time of a test after its failures. */
  DURATIONS(
      "(?![-=.~]{9}|test_\\w+$|TEST CASE:|\\[doctest]|Run with|Filters: |.* is a"
          + " Catch|\\S+:\\d+:?$)(.+)",
      "(?!)", ".*?\\d+\\.\\d+ s: (?<title>.*)", "(?!)"),

  UNITY(
      "(?!)(.*)",
      ".*?:\\d+:(?<title>test_\\w+):IGNORE:? ?(?<cause>.*)",
      ".*?:\\d+:(?<title>test_\\w+):PASS.*",
      ".*?:\\d+:(?<title>test_\\w+):FAIL:? ?(?<cause>.*)"),
  /** With {@code -oteamcity}, CppUTest ends a failed test like any other; see {@link #failure}. */
  CPPUTEST(
      "##teamcity\\[testFailed .*details='(.*)']",
      "(?!)",
      ".*##teamcity\\[testFinished name='(?<title>.*?)'.*",
      "(?!)");

  /** Linux refuses an argument of 128 KiB. */
  private static final int MAX_ARGUMENT = 130_000;

  final Pattern message;
  final Pattern skipped;
  final Pattern passed;
  final Pattern failed;

  ResultSyntax(String message, String skipped, String passed, String failed) {
    this.message = Pattern.compile(message);
    this.skipped = Pattern.compile(skipped);
    this.passed = Pattern.compile(passed);
    this.failed = Pattern.compile(failed);
  }

  static ResultSyntax of(SuiteBuild build) {
    if (build.catchStyle().isPresent()) {
      return DURATIONS;
    }
    if (build.needsUnity()) {
      return UNITY;
    }
    return switch (build.pkgConfig()) {
      case "" -> build.libraries().contains("-lgtest") ? BRACKETS : TAP;
      case "check" -> CHECK;
      case "cpputest" -> CPPUTEST;
      default -> BRACKETS;
    };
  }

  List<String> arguments(SuiteBuild build) {
    return this == CPPUTEST
        ? List.of("-oteamcity")
        : build.catchStyle().map(CatchStyle::arguments).orElse(List.of());
  }

  /**
   * The arguments with which a C++ framework leaves out some tests. They are empty for the other
   * programs, and for titles that such arguments cannot hold.
   */
  static List<String> skipping(SuiteBuild build, List<String> titles) {
    if (!titles.stream().allMatch(it -> it.matches("[\\w.]+"))
        || String.join(":", titles).length() > MAX_ARGUMENT) {
      return List.of();
    } else if (build.libraries().contains("-lgtest")) {
      return List.of("--gtest_filter=-" + String.join(":", titles));
    }
    return build.catchStyle().map(it -> it.skipping(titles)).orElse(List.of());
  }

  /** The variables that choose this syntax, and make every test run once. */
  static Map<String, String> environment() {
    return Map.of(
        "CK_TAP_LOG_FILE_NAME", "-",
        "CMOCKA_MESSAGE_OUTPUT", "stdout",
        "GTEST_BRIEF", "0",
        "GTEST_COLOR", "no",
        "GTEST_REPEAT", "1");
  }

  /** Whether a line says that the running test has failed, before the line that ends it. */
  boolean failure(String line) {
    return this == DURATIONS
        ? line.matches(".*:\\d+: (FAILED|(FATAL )?ERROR):.*")
        : this == CPPUTEST && line.contains("##teamcity[testFailed ");
  }
}
