package org.farkas.library.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/**
 * A scenario with what a caller sees after each step.
 *
 * @param key the index of the step that the test is about
 * @param succeeds whether that is an ordinary call that succeeds, and a check shows its effect
 * @param keepsBlocks whether the library's variables hold memory at the end
 * @param keepsState whether it changes these variables, or those of the C library
 * @param usesFolder whether it touches files
 * @param tolerated the faults that it passes, as {@code --tolerate} names them
 */
@NullMarked
public record LibraryTest(
    Scenario scenario,
    List<Expectation> checks,
    int key,
    boolean succeeds,
    boolean keepsBlocks,
    boolean keepsState,
    boolean usesFolder,
    List<String> tolerated) {
  /** The forms of the composed values of its scenario. */
  public static final String ITEM = "farkas_item($0)";

  public static final String FILE = "farkas_file_with($0)";

  public static final String DESCRIPTOR = "farkas_open_descriptor($0)";
  public static final String WRITABLE = "(char[]){$0}";
  public static final String COUNTED = "$0 + i";

  /** It follows the statement that reads an {@linkplain Kind#IGNORED ignored} value. */
  static final String IGNORED_COMMENT = "/* This value varies between builds or runs. */";

  /** {@code observations.h} has the same names. */
  public enum Kind {
    NUMBER,
    REAL,
    NULL,
    NOT_NULL,
    SAME,
    ITEM,
    TEXT,
    BYTES,
    CHECKSUM,
    CALLS,
    DEVICE,
    THROWS,
    PRINTS,
    FILE,
    LONG_FILE,
    /** A variable or the log of calls is read, but not compared. The search does not have it. */
    IGNORED
  }

  /**
   * One check.
   *
   * @param variable empty for the result of the step, and for the surroundings
   * @param member empty for the whole; of an exception, its class; of printed text, its stream; of
   *     a file, its name
   * @param value a number, the name of a variable, or data with one byte in each char
   * @param sizeBytes of data; of printed text, 0 unless the value is only its start
   */
  public record Expectation(
      int step, String variable, String member, Kind kind, String value, int sizeBytes) {}

  public String function() {
    return scenario.operations().get(key).name();
  }

  /** The contents of a text or an array, with one byte in each char. */
  public static String contents(ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Text it -> it.text();
      case ScenarioValue.Bytes it ->
          new String(HexFormat.of().parseHex(it.hexadecimal()), StandardCharsets.ISO_8859_1);
      default -> "";
    };
  }

  /** Its number of elements if zeros follow the contents; else 0. */
  public static long capacity(ScenarioValue value, long elementBytes) {
    return switch (value) {
      case ScenarioValue.Text it -> it.length();
      case ScenarioValue.Bytes it ->
          it.length() > it.hexadecimal().length() / 2 ? it.length() / elementBytes : 0;
      default -> 0;
    };
  }

  /** A text in UTF-8, with one byte in each char. */
  public static String asBytes(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  public boolean givesFiles() {
    return scenario.operations().stream()
        .flatMap(it -> it.arguments().values().stream())
        .anyMatch(
            it ->
                it instanceof ScenarioValue.Composed each
                    && Set.of(FILE, DESCRIPTOR).contains(each.form()));
  }

  public boolean checksSomething() {
    return !checks.isEmpty();
  }

  /**
   * The test without the checks that the predicate accepts. An exception is still expected, but
   * with any message.
   */
  public LibraryTest without(Predicate<Object> hidden) {
    List<Expectation> left = new ArrayList<>();
    for (Expectation it : checks) {
      if ((it.kind == Kind.THROWS && it.value.isEmpty()) || !hidden.test(it)) {
        left.add(it);
      } else if (it.kind == Kind.THROWS) {
        left.add(new Expectation(it.step, it.variable, it.member, it.kind, "", 0));
      } else if (it.kind == Kind.CALLS || !it.variable.isEmpty()) {
        left.add(new Expectation(it.step, it.variable, it.member, Kind.IGNORED, "", 0));
      }
    }
    return new LibraryTest(
        scenario, List.copyOf(left), key, succeeds, keepsBlocks, keepsState, usesFolder, tolerated);
  }

  /** Calls without checks; the last one is the key. */
  public static LibraryTest unchecked(Scenario scenario) {
    return unchecked(scenario, false);
  }

  public static LibraryTest unchecked(Scenario scenario, boolean usesFolder) {
    return new LibraryTest(
        scenario,
        List.of(),
        scenario.operations().size() - 1,
        false,
        true,
        true,
        usesFolder,
        List.of());
  }

  /**
   * The test of one of its functions. It checks no members before that is called, so that one
   * change fails few tests.
   */
  public LibraryTest about(String name) {
    int first =
        Math.max(
            0, scenario.operations().stream().map(Scenario.Operation::name).toList().indexOf(name));
    return new LibraryTest(
        scenario,
        checks.stream()
            .filter(it -> it.member.isEmpty() || it.kind == Kind.THROWS || it.step >= first)
            .toList(),
        name.equals(function()) ? key : first,
        succeeds && name.equals(function()),
        keepsBlocks,
        keepsState,
        usesFolder,
        tolerated);
  }
}
