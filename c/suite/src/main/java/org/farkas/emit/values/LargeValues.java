package org.farkas.emit.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** Tells which large values are written by their few parts that differ from the rest. */
@NullMarked
public final class LargeValues {
  /** Smaller values are always written as a whole. */
  private static final int MIN_BYTES = 4_097;

  private static final int MAX_PARTS = 64;

  /** A small value with more parts is shorter as an initialiser. */
  private static final int MAX_ASSIGNMENTS = 3;

  /** An initialiser is laid out on several lines, and a statement is not. */
  private static final int MAX_STATEMENT_LENGTH = 100;

  private LargeValues() {}

  /** Whether a range is large, and at most a few of its bytes are not zero. */
  static boolean mostlyZero(ObjectValue value, long offset, long sizeBytes) {
    return sizeBytes >= MIN_BYTES
        && LongStream.range(offset, offset + sizeBytes)
                .filter(at -> value.byteAt((int) at) != 0)
                .count()
            <= MAX_PARTS;
  }

  /** Whether an array is large, and consists of a few runs of equal elements. */
  static boolean hasFewRuns(ObjectValue value, long offset, long sizeBytes, long elementBytes) {
    return sizeBytes >= MIN_BYTES
        && LongStream.range(offset + elementBytes, offset + sizeBytes)
                .filter(at -> value.byteAt((int) at) != value.byteAt((int) (at - elementBytes)))
                .count()
            <= MAX_PARTS;
  }

  /** The assignments that give a cleared variable its value; empty if it is set as a whole. */
  public static Optional<List<String>> assignments(
      Place place, ObjectValue value, Addresses addresses) {
    boolean sparse = mostlyZero(value, 0, value.sizeBytes());
    if ((!sparse && value.sizeBytes() >= MIN_BYTES) || Lvalue.hasConstMember(place.element())) {
      return Optional.empty();
    }
    ObjectInitialisers writer = new ObjectInitialisers(addresses, _ -> true, false, value);
    List<String> statements = new ArrayList<>();
    ObjectDeclaration.assign(place.name(), writer.of(place), statements);
    statements.addAll(writer.late());
    boolean wide = statements.stream().anyMatch(each -> each.length() > MAX_STATEMENT_LENGTH);
    boolean fits = !wide || value.sizeBytes() >= MIN_BYTES;
    return fits && (sparse || statements.size() <= MAX_ASSIGNMENTS)
        ? Optional.of(statements)
        : Optional.empty();
  }
}
