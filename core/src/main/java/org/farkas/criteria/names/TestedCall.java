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
 * @param setUp such as {@code after push}, for a name without a cause; empty if no calls precede it
 * @param wording gives the text by which a name refers to a condition
 */
@NullMarked
public record TestedCall(
    String function,
    String shownName,
    String behaviour,
    List<String> inputs,
    String setUp,
    Function<Condition, Words> wording) {

  /** Ends the words for a call that reports no error. */
  public static final String SUCCEEDS = " succeeds";

  public static final String FAILS = " fails";

  /**
   * A condition in a name.
   *
   * @param relayed whether it only tests the result of a callee whose own conditions say more
   */
  public record Words(String text, boolean relayed) {}

  public TestedCall(String function, String shownName, String behaviour, List<String> inputs) {
    this(function, shownName, behaviour, inputs, "", it -> new Words(it.text(), false));
  }
}
