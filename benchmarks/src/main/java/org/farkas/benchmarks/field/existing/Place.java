package org.farkas.benchmarks.field.existing;

import java.util.Comparator;
import org.farkas.benchmarks.field.SourceText;
import org.jspecify.annotations.NullMarked;

/**
 * Where a tool reports outcomes. The tools disagree on whether a condition includes its parentheses
 * and negations, so the offset is that of the first character after them.
 */
@NullMarked
record Place(int offset, Kind kind) implements Comparable<Place> {
  /**
   * A condition has two outcomes, a switch label has one, and a decision one for each condition.
   */
  enum Kind {
    CONDITION,
    LABEL,
    DECISION
  }

  static Place at(SourceText source, int start, Kind kind) {
    int offset = start;
    while (offset < source.text().length()
        && "(! \t\r\n".contains("" + source.text().charAt(offset))) {
      offset++;
    }
    return new Place(offset, kind);
  }

  /** Whether the text from an earlier offset negates the condition at this place. */
  boolean isNegatedFrom(SourceText source, int start) {
    return start < offset
        && source.text().substring(start, offset).chars().filter(each -> each == '!').count() % 2
            == 1;
  }

  @Override
  public int compareTo(Place other) {
    return Comparator.comparingInt(Place::offset).thenComparing(Place::kind).compare(this, other);
  }
}
