package org.farkas.jvm.suite;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;

/**
 * What a committed suite asks of the tests that are built for it.
 *
 * @param again by the name of a test, the inputs that get new assertions
 * @param deleted whether the team has deleted the test with some inputs
 * @param apart whether the tests must do without a shared set-up, because they join another class
 */
@NullMarked
public record Additions(Map<String, Sequence> again, Predicate<Sequence> deleted, boolean apart) {
  public static final Additions NONE = new Additions(Map.of(), _ -> false, false);

  /**
   * The inputs of a test that was built.
   *
   * @param replaces its key in {@link #again}
   */
  public record Origin(List<Sequence> rows, Optional<String> replaces) {
    /** Those of its first row. All rows make the same calls. */
    public Sequence inputs() {
      return rows.getFirst();
    }
  }
}
