package org.farkas.report.json;

import java.util.List;
import java.util.Optional;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/**
 * A {@code result.json} of any format, as {@link ResultReader} read it. What a file without {@code
 * format} does not say, and what cannot be derived from it, is empty.
 *
 * @param format 0 for a file without that member
 * @param function the unit
 */
@NullMarked
public record StoredResult(
    int format,
    String language,
    Optional<String> sourceHash,
    Optional<String> function,
    List<Item> items) {
  public StoredResult {
    items = List.copyOf(items);
  }

  /**
   * A target with its verdict.
   *
   * @param function whose body holds it
   * @param tests names of the tests that cover it
   * @param assumptions of an infeasible target, as they were written
   * @param reasonKind of an open target
   */
  public record Item(
      String id,
      Optional<String> key,
      Optional<String> function,
      String text,
      String outcome,
      boolean infeasible,
      List<String> tests,
      boolean byExistingTests,
      List<String> assumptions,
      Optional<OpenReason.Kind> reasonKind) {
    public Item {
      tests = List.copyOf(tests);
      assumptions = List.copyOf(assumptions);
    }
  }
}
