package org.farkas.library.text;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Data that a body gets from its rows. Scenarios that are stored never have it.
 *
 * @param text the expression for its start
 * @param size the expression for its number of bytes
 */
@NullMarked
record DataParameter(String text, String size) {
  private static final String FORM = "parameter($0, $1)";

  static Optional<DataParameter> of(@Nullable ScenarioValue value) {
    return value instanceof ScenarioValue.Composed it
            && it.form().equals(FORM)
            && it.parts().get(0L) instanceof ScenarioValue.Scalar(String text)
            && it.parts().get(1L) instanceof ScenarioValue.Scalar(String size)
        ? Optional.of(new DataParameter(text, size))
        : Optional.empty();
  }

  ScenarioValue value() {
    return new ScenarioValue.Composed(
        FORM,
        new TreeMap<>(
            Map.of(0L, new ScenarioValue.Scalar(text), 1L, new ScenarioValue.Scalar(size))));
  }

  /** Whether its rows give the size too, because their data has zeros. */
  boolean isSized() {
    return !size.endsWith(")");
  }

  String copy() {
    return "row_copy(%s, %s)".formatted(text, size);
  }
}
