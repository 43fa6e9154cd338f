package org.farkas.library.text;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.rows.Argument;
import org.farkas.testcase.Stop;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/**
 * Calls of a library whose results are not shown, as those of a finding.
 *
 * @param usesFolder whether they touch files
 */
@NullMarked
public record LibraryCalls(Scenario scenario, boolean usesFolder) {
  /** The forms of the composed values of its scenario. */
  public static final String ITEM = "farkas_item($0)";

  public static final String FILE = "farkas_file_with($0)";
  public static final String DESCRIPTOR = "farkas_open_descriptor($0)";
  public static final String WRITABLE = "(char[]){$0}";
  public static final String COUNTED = "$0 + i";

  public static LibraryCalls of(Scenario scenario) {
    return new LibraryCalls(scenario, false);
  }

  public static Scenario scenario(
      List<Scenario.Operation> steps, SequencedMap<String, ScenarioValue> objects) {
    return new Scenario(
        steps,
        new LinkedHashMap<>(),
        new LinkedHashMap<>(),
        objects,
        List.of(),
        List.of(),
        Stop.NONE);
  }

  /** That of its last call. */
  public String function() {
    return scenario.operations().getLast().name();
  }

  /** The contents of a text or an array, with one byte in each char. */
  public static String contents(ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Text it -> it.text();
      case ScenarioValue.Bytes it -> Argument.decoded(it.hexadecimal());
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

  /** A stored scenario does not say whether it touches files, so its library must tell. */
  public LibraryCalls inFolderIf(boolean opensFiles) {
    return new LibraryCalls(scenario, opensFiles || usesFolder || givesFiles());
  }

  private boolean givesFiles() {
    return scenario.operations().stream()
        .flatMap(it -> it.arguments().values().stream())
        .anyMatch(
            it ->
                it instanceof ScenarioValue.Composed each
                    && Set.of(FILE, DESCRIPTOR).contains(each.form()));
  }
}
