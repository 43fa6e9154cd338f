package org.farkas.criteria.names;

import java.util.List;
import java.util.function.Function;
import org.farkas.model.Condition;
import org.jspecify.annotations.NullMarked;

/**
 * What a language knows of a test beside its trace.
 *
 * @param function the unit, as decisions name it
 * @param shownName the unit's name for readers
 * @param behaviour what the unit does, such as {@code returns -EINVAL}; may be empty
 * @param inputs the inputs as conditions, such as {@code len == 3}
 * @param wording gives the text by which a name refers to a condition
 */
@NullMarked
public record TestedCall(
    String function,
    String shownName,
    String behaviour,
    List<String> inputs,
    Function<Condition, String> wording) {
  public TestedCall(String function, String shownName, String behaviour, List<String> inputs) {
    this(function, shownName, behaviour, inputs, Condition::text);
  }
}
