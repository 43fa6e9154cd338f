package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Data that a test reads from a file of the project, and then changes in a few places.
 *
 * @param path from the project's root
 * @param edits in the order in which they apply
 */
@NullMarked
public record SampleData(String path, List<Edit> edits) {
  private static final String FORM = "farkas_read_sample($0)";
  private static final int PARTS_OF_EDIT = 3;

  /** Replaces some bytes by a text with one byte in each char. */
  public record Edit(long at, long removed, String added) {}

  /** Empty if the value is no sample. */
  public static Optional<SampleData> of(@Nullable ScenarioValue value) {
    if (!(value instanceof ScenarioValue.Composed it)
        || !it.form().equals(FORM)
        || it.parts().isEmpty()) {
      return Optional.empty();
    }
    List<ScenarioValue> parts = List.copyOf(it.parts().values());
    List<Edit> edits = new ArrayList<>();
    for (int i = 1; i + PARTS_OF_EDIT <= parts.size(); i += PARTS_OF_EDIT) {
      edits.add(
          new Edit(
              number(parts.get(i)),
              number(parts.get(i + 1)),
              LibraryCalls.contents(parts.get(i + 2))));
    }
    return Optional.of(new SampleData(LibraryCalls.contents(parts.getFirst()), edits));
  }

  private static long number(ScenarioValue value) {
    return value instanceof ScenarioValue.Scalar(String text) && text.matches("\\d{1,9}")
        ? Long.parseLong(text)
        : 0;
  }

  public ScenarioValue value() {
    List<ScenarioValue> all = new ArrayList<>(List.of(new ScenarioValue.Text(path, 0)));
    for (Edit each : edits) {
      all.add(new ScenarioValue.Scalar(Long.toString(each.at)));
      all.add(new ScenarioValue.Scalar(Long.toString(each.removed)));
      all.add(new ScenarioValue.Text(each.added, 0));
    }
    SortedMap<Long, ScenarioValue> parts = new TreeMap<>();
    all.forEach(it -> parts.put((long) parts.size(), it));
    return new ScenarioValue.Composed(FORM, parts);
  }

  /** The statements that put it into a new variable. */
  List<String> statements(String variable) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "struct farkas_data %s = farkas_read_sample(%s);"
            .formatted(variable, ValueText.string(LibraryCalls.asBytes(path))));
    edits.forEach(
        it ->
            lines.add(
                "farkas_replace(%s, %d, %d, %s);"
                    .formatted(variable, it.at, it.removed, ValueText.string(it.added))));
    return lines;
  }

  /** The same in C++, where the variable is a string. */
  List<String> cppStatements(String variable) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "std::string %s = farkas_sample(%s);"
            .formatted(variable, ValueText.string(LibraryCalls.asBytes(path))));
    edits.forEach(
        it ->
            lines.add(
                "%s.replace(%d, %d, %s, %d);"
                    .formatted(
                        variable,
                        it.at,
                        it.removed,
                        ValueText.string(it.added),
                        it.added.length())));
    return lines;
  }
}
